package io.agentsync.internal.barrier;

import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.PhaseCount;
import io.agentsync.internal.syncpoint.PhaseCount.OpenAttempt;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Team;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Phrases;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member running when another one has arrived first with a list that replaces a name, and
 * so has opened a generation that refuses the team's own list (SP-25). A typo looks just like the
 * first step of a planned replacement, so the member waits to see which it is.
 *
 * <p>An instance serves one call of {@code advance}.
 */
final class RivalList {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.PHASES);

  /** How many polls it may take until the rival has repeated an attempt that has failed. */
  private static final long POLLS_TO_RETRY =
      PhaseAttempt.LONGEST_INTERVAL.dividedBy(Ticker.TICK) + 2;

  private final PhaseWaits waits;
  private final TeamFinder finder;
  private final Optional<Set<String>> lastTeam;
  private final Set<String> guests;

  /** The last generation that has refused the member; 0 if none has. */
  private long refusedBy;

  /**
   * Prepares for a refusal.
   *
   * @param lastTeam the named members that have completed the previous phase, if that is known
   */
  RivalList(
      PhaseWaits waits, TeamFinder finder, Optional<Set<String>> lastTeam, Set<String> guests) {
    this.guests = guests;
    this.waits = waits;
    this.finder = finder;
    this.lastTeam = lastTeam;
  }

  /** Waits until another arrival could succeed. Returns false if the failure is final. */
  boolean outlast(SyncResult failure) throws InterruptedException {
    Set<String> rival = new TreeSet<>(failure.required());
    rival.removeAll(guests);
    if (failure.outcome() != SyncOutcome.MISMATCH
        || failure.generation() == refusedBy
        || !Team.replacesSome(rival, team())) {
      return false;
    }
    if (refusedBy == 0) {
      if (!waits.retrying(() -> isEstablished(failure.syncId()))) {
        return false;
      }
      if (waits.claim(List.of(failure.syncId(), rival, finder.list()))) {
        LOG.warn(
            "Agent {} keeps waiting at {}, where another member has arrived with the list {}. Its own list is {}. Restart the members whose list is wrong.",
            waits.agent(),
            waits.context.scope().inLog(failure.syncId()),
            shown(rival),
            shown(finder.list()));
      }
    }
    refusedBy = failure.generation();
    awaitDecision(failure.syncId());
    return true;
  }

  /** Warns a member that is joining if its own list is such a rival. */
  void warnOfOwnList() {
    if (Team.replacesSome(finder.list(), team()) && waits.claim(List.of(finder.list(), team()))) {
      LOG.warn(
          "Agent {} has the list {}, but its team has been {} so far. If that is a typo, restart it with the right list. Otherwise, restart the other members with the new one.",
          waits.agent(),
          shown(finder.list()),
          shown(team()));
    }
  }

  private static String shown(Set<String> list) {
    return "{" + Phrases.list(list) + "}";
  }

  private Set<String> team() {
    return lastTeam.orElse(finder.list());
  }

  /** Before a team has completed a phase, the member that was running first has the say. */
  private boolean isEstablished(String phase) {
    if (lastTeam.isPresent()) {
      return lastTeam.get().containsAll(finder.list());
    }
    Registration own = finder.running(waits.agent()).orElse(null);
    return own != null
        && finder.list().stream().allMatch(it -> finder.running(it).isPresent())
        && finder.count(phase).open().stream()
            .flatMap(open -> open.arrivals().stream())
            .flatMap(arrival -> finder.running(arrival.agent()).stream())
            .allMatch(rival -> rival.since().wall().isAfter(own.since().wall()));
  }

  private void awaitDecision(String phase) throws InterruptedException {
    long pollsSinceEnd = 0;
    while (true) {
      PhaseCount count = waits.retrying(() -> finder.count(phase));
      OpenAttempt open = count.open().orElse(null);
      if (open == null) {
        // Arriving between two attempts would end the members of a planned replacement.
        if (count.status().waitingSince().isEmpty() || ++pollsSinceEnd > POLLS_TO_RETRY) {
          return;
        }
      } else if (open.number() != refusedBy || open.arrivals().isEmpty() || isConfirmed(open)) {
        return;
      } else if (waits.retrying(() -> finder.hasOnlyDeadArrivals(open))) {
        waits.retrying(() -> finder.abort(phase, open, "every member with this list has died"));
        return;
      }
      Threads.pauseInterruptibly(Ticker.TICK);
      waits.requireOwnName();
    }
  }

  /** A list is not a typo once an old member and every new one have arrived with it. */
  private boolean isConfirmed(OpenAttempt open) {
    List<String> arrived = open.arrivals().stream().map(Arrive::agent).toList();
    return !Collections.disjoint(arrived, team())
        && open.required().stream()
            .filter(it -> !guests.contains(it))
            .allMatch(it -> team().contains(it) || arrived.contains(it));
  }
}
