package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.Gathered;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Any three agents meet without knowing each other's names. Each one delivers, and then gathers
 * three results.
 *
 * <p>{@code AnyAgentsPattern [STORE]}
 */
public final class AnyAgentsPattern {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int SIZE = 3;

  private AnyAgentsPattern() {}

  /** Runs three agents with generated names, which agree on a shard for each of them. */
  public static void main(String[] args) throws Exception {
    Set<String> names =
        Stream.generate(() -> "pod-" + UUID.randomUUID()).limit(SIZE).collect(Collectors.toSet());
    try (AgentSynchronizer sync = AgentSynchronizer.open(ExampleStore.of(args));
        SyncJob job = sync.job()) {
      Crew.run(
          job,
          names,
          agent -> {
            agent.deliver("ready", "hello");
            Gathered<String> team =
                agent.gather("ready", String.class).expect(SIZE).within(TIMEOUT).await();
            // Every agent gets the same names in the same order.
            int shard = team.values().keySet().stream().toList().indexOf(agent.name());
            System.out.println("%s takes shard %d of %d".formatted(agent.name(), shard + 1, SIZE));
          });
    }
  }
}
