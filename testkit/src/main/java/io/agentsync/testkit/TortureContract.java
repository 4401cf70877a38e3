package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Agents of five processes use many sync points while processes are killed, suspended and ended,
 * agents give up, and operators repair and clean up. All agents get the same outcomes, in time.
 *
 * <p>Takes twelve seconds by default. The system property {@code agentsync.torture} sets another
 * duration, such as {@code PT20M}; {@code full} means ten minutes. {@code agentsync.seed} repeats
 * the disturbances of an earlier run.
 */
public interface TortureContract {

  /** Returns the location of the present test's store, for {@link Engines#open}. */
  String location();

  /** No agent gets another outcome than the others, and none gets it late. */
  @Test
  default void sp09_whateverHappensToProcesses_allAreToldTheSameInTime(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path logs) throws Exception {
    long seed = Long.getLong("agentsync.seed", System.nanoTime());
    Random random = new Random(seed);
    Durability durability = random.nextBoolean() ? Durability.POWER : Durability.PROCESS;
    try (JournalStore store = Engines.open(location(), durability);
        AgentSynchronizer declaring =
            AgentSynchronizer.builder().store(location()).durability(durability).build()) {
      // While this session lives, no number of a generation is used again.
      TortureSyncPoint.ALL.stream()
          .filter(point -> !point.inRun() && !point.hasQuorum())
          .forEach(point -> declaring.createSyncPoint(point.id(), point.agents()));
      try (TortureProcesses processes = new TortureProcesses(location(), logs, random)) {
        boolean completed = processes.allComplete();
        long end = System.nanoTime() + duration().toNanos();
        while (completed && System.nanoTime() - end < 0) {
          processes.disturb();
        }
        completed = completed && processes.allComplete();
        processes.endAll();
        List<String> violations = processes.violations(store);
        // One defect may cause thousands.
        assertThat(violations.stream().limit(20))
            .as(
                "%d violations, seed %d, store %s, logs %s",
                violations.size(), seed, location(), logs)
            .isEmpty();
        assertThat(completed).as("all sync points complete; logs in %s", logs).isTrue();
      }
    }
  }

  private static Duration duration() {
    String said = System.getProperty("agentsync.torture", "short");
    return switch (said) {
      case "short" -> Duration.ofSeconds(12);
      case "full" -> Duration.ofMinutes(10);
      default -> Duration.parse(said);
    };
  }
}
