package io.agentsync.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A soak test of the program in the guide "Long-lived teams". Five processes go through three
 * phases, while a supervisor kills them, suspends them and replaces all of them in turn, cleanups
 * run, and the server stops for longer than the timeout. A ledger outside the store shows that:
 *
 * <ul>
 *   <li>No member begins a phase before all have finished the previous one.
 *   <li>No member works on a phase that has completed.
 *   <li>A restart repeats at most that member's current phase.
 *   <li>No member exits by itself, and the team always continues without an operator.
 * </ul>
 *
 * <p>The store must also stay level. By default, each disturbance happens once, which takes about
 * 25 seconds. The system properties {@code agentsync.torture} and {@code agentsync.seed} work as in
 * {@link TortureContract}. A longer test also kills the whole team.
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
    Random random = new Random(seed);
    long end = System.nanoTime() + TortureLength.or(Duration.ZERO).toNanos();
    try (SoakTeam team = new SoakTeam(location(), logs);
        SoakCleanups cleanups = new SoakCleanups(location(), seed)) {
      for (String member : SoakTeam.MEMBERS) {
        team.start(member);
      }
      team.awaitProgress(30);
      while (true) {
        disturb(team, random);
        team.note(cleanups.requireLevel());
        if (System.nanoTime() - end > 0) {
          break;
        }
        killAndRestart(team, SoakTeam.MEMBERS, random);
        team.awaitProgress(30);
      }
    } catch (AssertionError | Exception e) {
      throw new AssertionError(
          "%s (seed %d, store %s, logs %s)".formatted(e.getMessage(), seed, location(), logs), e);
    }
  }

  /** Applies each kind of disturbance once, in a random order. */
  private void disturb(SoakTeam team, Random random) throws Exception {
    List<String> members = new ArrayList<>(SoakTeam.MEMBERS);
    Collections.shuffle(members, random);
    int timeout = (int) SoakTeam.TIMEOUT.toMillis();
    List<Integer> kinds = new ArrayList<>(List.of(0, 1, 2, 3, 4));
    Collections.shuffle(kinds, random);
    for (int kind : kinds) {
      Thread.sleep(random.nextInt(200));
      switch (kind) {
        case 0 -> killAndRestart(team, members.subList(0, 1), random);
        case 1 -> killAndRestart(team, members.subList(1, 3), random);
        case 2 -> team.suspend(members.get(3), timeout / 2 + random.nextInt(3 * timeout));
        case 3 -> {
          for (String member : members) {
            team.replace(member, random.nextBoolean());
            team.awaitProgress(0);
          }
        }
        default -> {
          team.note("stops the server, if there is one");
          stopServerFor(Duration.ofMillis(2L * timeout + random.nextInt(2 * timeout)));
        }
      }
      team.awaitProgress(2 * SoakLedger.PHASES.size());
    }
  }

  private static void killAndRestart(SoakTeam team, List<String> members, Random random)
      throws Exception {
    for (String member : members) {
      team.kill(member);
      Thread.sleep(random.nextInt(50));
    }
    Thread.sleep(random.nextInt(700));
    for (String member : members) {
      team.start(member);
    }
  }
}
