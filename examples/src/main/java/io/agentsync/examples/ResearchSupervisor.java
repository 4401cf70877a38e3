package io.agentsync.examples;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.Gathered;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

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
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args));
        SyncJob job = sync.job()) {
      System.out.println("Waiting up to 10 seconds for " + TOPICS.size() + " researchers.");
      Gathered<Finding> found =
          job.fanOut("findings", TOPICS, Finding.class, ResearchSupervisor::research)
              .atLeast(3)
              .within(Duration.ofSeconds(10))
              .await();

      System.out.println("Results:");
      found.list().forEach(finding -> System.out.println("  " + finding.topic() + ": " + finding));
      System.out.println("Failures:");
      for (int i = 0; i < TOPICS.size(); i++) {
        String topic = TOPICS.get(i);
        found.failure(i).ifPresent(why -> System.out.println("  " + topic + ": " + why));
      }
    }
  }

  private static Finding research(Agent me, String topic) throws IOException {
    me.doing("researching " + topic, Duration.ofSeconds(2));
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
