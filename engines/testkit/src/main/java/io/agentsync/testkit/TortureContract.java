package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
 * A randomized stress test. Agents in five processes use many sync points and gathers while
 * processes are killed, suspended and shut down, agents give up, and operators repair, reopen,
 * cancel and clean up. All agents must still get the same outcomes, on time. No worker's result may
 * be lost, changed, counted twice or counted for another gather. That includes large results, if
 * the engine holds them.
 *
 * <p>If the engine has a {@linkplain JournalStore#serverClock server clock}, each process is on a
 * {@link SimulatedMachine} of its own, and reaches a server on the loopback address through a
 * {@link SlowLink} with a round trip of 20 ms. Up to 2% of the calls may throw an exception because
 * the server was too slow for them to end on time, not counting those that were short of processor
 * time.
 *
 * <p>The test runs for 12 seconds by default. To change that, set the system property {@code
 * agentsync.torture} to an ISO 8601 duration such as {@code PT20M}, or to {@code full} for 10
 * minutes. A failure reports its seed. Set {@code agentsync.seed} to that value to repeat the same
 * disturbances. Setting {@code agentsync.torture} to {@code short} explicitly also reduces the
 * counts and sizes in a few other tests.
 */
public interface TortureContract {

  /**
   * Returns the location of the current test's store, in the form that {@link Engines#open}
   * accepts.
   */
  String location();

  /** All agents get the same outcome, and none gets it late. */
  @Test
  default void sp09_whateverHappensToProcesses_allAreToldTheSameInTime(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path logs) throws Exception {
    assumeTrue(ClientProcess.hasSignals(), "this platform lacks the signals STOP, CONT and TERM");
    long seed = Long.getLong("agentsync.seed", System.nanoTime());
    Random random = new Random(seed);
    Durability durability = random.nextBoolean() ? Durability.POWER : Durability.PROCESS;
    try (JournalStore store = Engines.open(location(), durability);
        AgentSynchronizer declaring =
            AgentSynchronizer.builder().store(location()).durability(durability).build()) {
      // While this session is open, no generation number is reused.
      TortureSyncPoint.ALL.stream()
          .filter(point -> !point.inRun() && !point.hasQuorum())
          .forEach(point -> declaring.createSyncPoint(point.id(), point.agents()));
      try (TortureNetwork network = new TortureNetwork(store, location(), logs);
          TortureProcesses processes = new TortureProcesses(network, logs, random)) {
        boolean completed = processes.allComplete();
        long end = System.nanoTime() + duration().toNanos();
        while (completed && System.nanoTime() - end < 0) {
          processes.disturb(Duration.ofNanos(end - System.nanoTime()));
        }
        boolean killedInGathers = completed && processes.killLeadAndWorker();
        completed = completed && processes.allComplete();
        processes.endAll();
        List<String> violations = processes.violations(store, declaring);
        // One defect may cause thousands.
        assertThat(violations.stream().limit(20))
            .as(
                "%d violations, seed %d, store %s, logs %s",
                violations.size(), seed, location(), logs)
            .isEmpty();
        assertThat(completed).as("sync points and gathers complete; logs in %s", logs).isTrue();
        assertThat(killedInGathers)
            .as("a lead and a worker were killed; logs in %s", logs)
            .isTrue();
        if (network.hasSeveralMachines() && duration().toMinutes() >= 5) {
          assertThat(processes.waitsEndedByKills()).as("AGENT_LOST after a kill").isPositive();
        }
      }
    }
  }

  /**
   * A job is run again and again beside cleanups that trim it, and both are killed at random. No
   * result of a run that has returned is computed again.
   */
  @Test
  default void job15_aJobThatIsTrimmedAndKilledRepeatsNoFinishedCall() throws Exception {
    assumeTrue(NightlyJob.canBeTrimmedIn(location()), "The engine cannot replace journals.");
    long seed = Long.getLong("agentsync.seed", System.nanoTime());
    try (TortureNights nights = new TortureNights(location(), new Random(seed))) {
      long end = System.nanoTime() + duration().toNanos();
      do {
        nights.disturb();
      } while (System.nanoTime() - end < 0);

      assertThat(nights.finish()).as("seed %d, store %s", seed, location()).isEmpty();
    }
  }

  private static Duration duration() {
    return TortureLength.or(Duration.ofSeconds(12));
  }
}
