package io.agentsync.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A soak test of a long-lived team. Five processes go through three phases and pass payloads, and
 * two of them also meet inside one phase. A supervisor kills them, suspends them, replaces all of
 * them in turn, replaces frozen ones that later thaw, and restarts the team with fewer and with
 * more members. Meanwhile, cleanups run, and the server stops for longer than the timeout. A ledger
 * outside the store shows that:
 *
 * <ul>
 *   <li>No member begins a phase before all have finished the previous one.
 *   <li>No member works on a phase that has completed.
 *   <li>A restart repeats at most that member's current phase.
 *   <li>All members see the same payloads for a phase and round, also after a restart. No payload
 *       is missing, and each was produced by its member for that phase and round.
 *   <li>The two members meet exactly once in each round.
 *   <li>A replaced process begins no further phase, and exits by itself.
 *   <li>No other process exits by itself, and the team always continues without a repair.
 * </ul>
 *
 * <p>The store must also stay level. By default, each disturbance happens once, which takes less
 * than a minute. The system properties {@code agentsync.torture} and {@code agentsync.seed} work as
 * in {@link TortureContract}. A longer test also kills the whole team at random moments.
 */
public interface SoakContract {

  /** Returns the location of the current test's store. */
  String location();

  /**
   * Stops the store's server, and starts it again after this time. The default does nothing, for an
   * engine without a server.
   */
  default void stopServerFor(Duration outage) throws Exception {}

  /** The team keeps its phases in order, whatever happens to its members. */
  @Test
  default void sp23_aTeamKeepsItsPhasesInOrder_andNeverNeedsAnOperator(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path logs) throws Exception {
    assumeTrue(ClientProcess.hasSignals(), "this platform lacks the signals STOP, CONT and TERM");
    long seed = Long.getLong("agentsync.seed", System.nanoTime());
    long end = System.nanoTime() + TortureLength.or(Duration.ZERO).toNanos();
    try (SoakTeam team = new SoakTeam(location(), logs);
        SoakCleanups cleanups = new SoakCleanups(location(), seed);
        SoakDisturbances disturbances = new SoakDisturbances(this, team, seed)) {
      while (true) {
        disturbances.startAndResize();
        disturbances.disturb();
        team.note(cleanups.requireLevel());
        if (System.nanoTime() - end > 0) {
          break;
        }
        disturbances.killAll();
      }
    } catch (AssertionError | Exception e) {
      throw new AssertionError(
          "%s (seed %d, store %s, logs %s)".formatted(e.getMessage(), seed, location(), logs), e);
    }
  }

  /**
   * Guests join and leave a team, while guests, applicants and named members are killed, and
   * cleanups run. A ledger shows that all agree on the members and the results of each phase, and
   * that only a killed guest's work is ever absent, with an excuse. A longer test has at least a
   * thousand guests.
   */
  @Test
  default void sp27_guestsComeAndGo_andAllAgreeOnTheMembers(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path logs) throws Exception {
    long seed = Long.getLong("agentsync.seed", System.nanoTime());
    try (SoakCleanups cleanups = new SoakCleanups(location(), seed);
        GuestSoak soak = new GuestSoak(this, cleanups, logs, seed)) {
      String counts = soak.run(TortureLength.or(Duration.ZERO).isZero() ? 0 : 1000);
      System.out.println("Guests: " + counts + ", " + cleanups.requireLevel());
    } catch (AssertionError | Exception e) {
      throw new AssertionError(
          "%s (seed %d, store %s, logs %s)".formatted(e.getMessage(), seed, location(), logs), e);
    }
  }
}
