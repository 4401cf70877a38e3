package io.agentsync.agents;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.SynchronizerBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * A process that executes agent {@code a}, which meets {@code b}, for {@link AgentProcessesTest}:
 * says when it waits, when the JVM begins to exit, and what the agent is told.
 */
final class ServiceMain {

  private ServiceMain() {}

  /** Takes the store and, optionally, the shutdown grace. */
  public static void main(String[] args) throws Exception {
    SynchronizerBuilder builder = AgentSynchronizer.builder().store(Path.of(args[0]));
    if (args.length > 1) {
      builder.shutdownGrace(Duration.parse(args[1]));
    }
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("exiting")));
    try (AgentSynchronizer synchronizer = builder.build()) {
      new Service(synchronizer).execute();
    }
  }

  private static final class Service extends SynchronizedAgent {
    Service(AgentSynchronizer synchronizer) {
      super("a", synchronizer);
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws Exception {
      var meeting = syncWithAgents("p", Set.of("a", "b"), Duration.ofMinutes(1));
      System.out.println("waiting");
      System.out.println(meeting.get().outcome());
      return Map.of();
    }
  }
}
