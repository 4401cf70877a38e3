package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation;
import io.agentsync.internal.syncpoint.JoinOperation.AwaitOutcome;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Killed;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Returned;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.util.HashSet;
import java.util.Set;

/** What has to hold in each {@link DeadWaiterWorld}. None of it asks {@code DeadWaiters}. */
final class DeadWaiterInvariants {

  static final String NO_DEAD_ARRIVAL = "no success counts an arrival that was provably dead";
  static final String NO_OLD_PAYLOAD = "a restarted team never gets a killed start's payload";
  static final String LIVE_ARRIVAL = "no live arrival is lost or failed";
  static final String ONE_NAMESAKE = "only the namesake whose payload the others got succeeds";
  static final String WAITS_END = "every wait ends";

  private DeadWaiterInvariants() {}

  static void require(String invariant, boolean holds, DeadWaiterWorld world) {
    if (!holds) {
      throw new AssertionError("Violated: " + invariant + System.lineSeparator() + world);
    }
  }

  /**
   * Returns the arrivals that a process must not count if it reads the journal now: their processes
   * are provably dead, and they are older than a second, or than the reader.
   */
  static Set<String> overdueForWithdrawal(DeadWaiterWorld world, DeadWaiterProcess reader) {
    Set<String> dead = new HashSet<>();
    for (Generation open : world.journal().fold().open().stream().toList()) {
      for (Arrive arrival : open.claims()) {
        long at = arrival.at().wall().toEpochMilli();
        if (arrival.session().isPresent()
            && world.writerOf(arrival).state() instanceof Killed killed
            && killed.expired()
            && (at < reader.began() || world.now() - at >= 1000)) {
          dead.add(arrival.op());
        }
      }
    }
    return dead;
  }

  static void afterAppend(DeadWaiterWorld before, DeadWaiterWorld after, Set<String> dead) {
    for (Generation was : before.journal().fold().open().stream().toList()) {
      Generation is = after.journal().fold().generation(was.number()).orElseThrow();
      boolean countsDead = is.claims().stream().anyMatch(it -> dead.contains(it.op()));
      require(NO_DEAD_ARRIVAL, !(is.completed() && countsDead), after);
      boolean losesLasting =
          was.claims().stream().anyMatch(it -> it.session().isEmpty() && !is.counts(it));
      require(LIVE_ARRIVAL, !losesLasting, after);
    }
  }

  /** Checks a state in which only a deadline is left to pass. */
  static void atRest(DeadWaiterWorld world) {
    Generation open = world.journal().fold().open().orElse(null);
    for (DeadWaiterProcess process : world.processes()) {
      // Without a deadline, the waiter is stuck, which is another invariant.
      if (process.call() instanceof AwaitOutcome wait
          && open != null
          && !open.deadlines().isEmpty()) {
        require(LIVE_ARRIVAL, open.counts(wait.arrival()), world);
      }
    }
  }

  static void always(DeadWaiterWorld world) {
    for (DeadWaiterProcess process : world.processes()) {
      if (process.state() instanceof Returned returned && returned.result().isPresent()) {
        SyncResult result = returned.result().get();
        require(LIVE_ARRIVAL, result.outcome() != SyncOutcome.ABORTED, world);
        if (result.success()) {
          for (Object payload : result.payloads().values()) {
            checkPayload(world, process, returned, world.named((String) payload));
          }
        }
      }
    }
  }

  private static void checkPayload(
      DeadWaiterWorld world, DeadWaiterProcess caller, Returned returned, DeadWaiterProcess giver) {
    if (((JoinOperation) giver.first()).request().session().isEmpty()) {
      return;
    }
    if (giver.state() instanceof Killed) {
      boolean wholeTeam =
          giver.began() < caller.began()
              && world.processes().stream()
                  .filter(it -> it.began() < caller.began())
                  .allMatch(it -> it.state() instanceof Killed end && end.at() < caller.began());
      require(NO_OLD_PAYLOAD, !wholeTeam, world);
    } else if (giver.agent().equals(caller.agent()) && returned.hasRaced()) {
      require(ONE_NAMESAKE, giver.name().equals(caller.name()), world);
    }
  }
}
