package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Gathered;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Fan-out and fan-in: a supervisor gathers the results of five researchers, one of which throws and
 * one of which hangs. It takes ten seconds, because it waits for the hung one until the deadline.
 *
 * <p>{@code ResearchSupervisor [STORE]}
 */
public final class ResearchSupervisor {

  private static final List<String> TOPICS = List.of("coal", "fusion", "solar", "tides", "wind");

  private ResearchSupervisor() {}

  /** What a researcher delivers. */
  record Finding(String topic, int sources) {}

  /** Starts a researcher for each topic, and prints what became of each one. */
  public static void main(String[] args) throws InterruptedException {
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args))) {
      // A gather's ID is used once in a run, and agent names are global to the store.
      String id = UUID.randomUUID().toString().substring(0, 8);
      AgentSynchronizer job = sync.inRun("research-" + id);

      List<String> names = new ArrayList<>();
      for (String topic : TOPICS) {
        String name = topic + "-" + id;
        names.add(name);
        Thread thread = new Thread(() -> researcher(job, name, topic), name);
        thread.setDaemon(true); // Otherwise, the hung researcher would keep the JVM running.
        thread.start();
      }

      System.out.println("Waiting up to 10 seconds for " + names.size() + " researchers.");
      Gathered<Finding> found =
          job.agent("supervisor-" + id)
              .role("supervisor")
              .call(
                  me ->
                      me.gather("findings", Finding.class)
                          .from(names)
                          .atLeast(3)
                          .within(Duration.ofSeconds(10))
                          .await());

      System.out.println("Results:");
      found.values().forEach((name, finding) -> System.out.println("  " + name + ": " + finding));
      System.out.println("Failures:");
      found.failures().forEach((name, why) -> System.out.println("  " + name + ": " + why));
    }
  }

  /** A worker knows only its own name and the ID of the gather. It could be another process. */
  private static void researcher(AgentSynchronizer job, String name, String topic) {
    try {
      job.agent(name)
          .role("researcher")
          .deliver(
              "findings",
              me -> {
                me.doing("researching " + topic, Duration.ofSeconds(2));
                return research(topic);
              });
    } catch (IOException e) {
      // The block's exception is rethrown after it has been delivered, so the supervisor has it.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Finding research(String topic) throws IOException {
    return switch (topic) {
      case "coal" -> throw new IOException("the search quota is used up");
      case "fusion" -> new Finding(topic, askModel());
      default -> new Finding(topic, topic.length());
    };
  }

  /** Reads without a timeout from a server that never responds. */
  private static int askModel() throws IOException {
    try (ServerSocket model = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket connection = new Socket(model.getInetAddress(), model.getLocalPort())) {
      return connection.getInputStream().read();
    }
  }
}
