package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.TeamRegistry;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.GuestOperation;
import io.agentsync.internal.syncpoint.NameSets;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.PhaseState;
import io.agentsync.internal.syncpoint.PhaseState.Excused;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote.Intent;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Durations;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.GuestEnds;
import io.agentsync.model.report.GuestPlace;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.TeamStanding;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the registry for the members that are waiting at a phase with guests or applicants (SP-27).
 * It only decides when they write a record, and the journal decides who is a member.
 *
 * <p>This class is not thread-safe.
 */
final class GuestMonitor {

  private static final Duration GRACE = Team.GRACE;

  /** Spares the short waits of a healthy team any check. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

  /** After a longer pause between two checks, the store or this process has not been working. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);

  /** Bounds the size of one append. The next check excuses the rest. */
  private static final int MOST_EXCUSES = 500;

  private final SessionContext context;
  private final JournalName name;
  private final Scope scope;

  /** For how long each check of this round, in all attempts together, has found a condition. */
  private Map<Condition, Duration> durations = Map.of();

  private Map<Condition, Duration> found = new HashMap<>();
  private Duration sinceLastCheck = Duration.ZERO;
  private long round;
  private long generation;
  private @Nullable Check lastCheck;

  private record Check(Moment at, long nanos, boolean succeeded) {}

  /** Something that has an effect only if it lasts. */
  private sealed interface Condition {}

  private record Gone(String guest) implements Condition {}

  /** A restart or an arrival in an earlier attempt makes this another condition. */
  private record Awaited(String guest, Duration limit, int restarts, Optional<String> arrival)
      implements Condition {}

  private record Stopped(String named) implements Condition {}

  private record TeamFinished() implements Condition {}

  GuestMonitor(SessionContext context, JournalName name) {
    this.context = context;
    this.name = name;
    this.scope = SyncSpaces.scopeOf(name.space());
  }

  /** Returns a note for each applicant that has died, or has stopped applying. */
  List<SyncRecord> lapsedApplications(SyncPoint point) {
    PhaseState state = point.phaseState();
    Set<String> applicants = state.guestList().allApplicants();
    if (applicants.isEmpty()) {
      return List.of();
    }
    Moment now = context.time().now();
    return NameSets.without(applicants, registry().applicantsAmong(applicants, state.phases()))
        .stream()
        .<SyncRecord>map(
            it -> new GuestOperation(it, Intent.LAPSES, 0).note(point, now, context.ids().next()))
        .toList();
  }

  /**
   * Checks the missing agents, if it is time for that. Returns the guests to excuse, and ends the
   * calls of this process's guests that should stop waiting for the team.
   */
  List<Excused> check(Generation open, PhaseAttempt attempt, LocalOperations local, Moment now) {
    if (attempt.guests().isEmpty() || !isTimeToCheck(attempt, now)) {
      return List.of();
    }
    List<PhaseCall> calls = local.membersWaitingFor(open.number());
    if (calls.isEmpty()) {
      return List.of();
    }
    beginCheck(open, attempt, now);
    try {
      List<Excused> due = excuses(open, attempt, calls);
      if (calls.stream().anyMatch(it -> it.wishes().isShuttingDown())) {
        releaseIfStopped(open, attempt, local);
      }
      if (calls.stream().anyMatch(it -> it.membership().isOfGuest())
          && hasEnded(open, attempt.named())) {
        String place = "%s in round %d".formatted(scope.inLog(name.id()), attempt.round());
        local.endGuests(open.number(), GuestEnds.teamEnded(attempt.named(), place));
      }
      durations = found;
      lastCheck = new Check(now, context.ticker().nanos(), true);
      return due;
    } catch (StoreException e) {
      // The check for lost agents logs an unreadable registry.
      return List.of();
    }
  }

  private boolean isTimeToCheck(PhaseAttempt attempt, Moment now) {
    Check last = lastCheck;
    return attempt.waitingSince().ageAt(now).orElse(FIRST_PAUSE).compareTo(FIRST_PAUSE) >= 0
        && (last == null || Ticker.tickAfter(last.at().nanos()) != Ticker.tickAfter(now.nanos()));
  }

  private void beginCheck(Generation open, PhaseAttempt attempt, Moment now) {
    if (attempt.round() != round || (open.number() != generation && attempt.followsAbort())) {
      durations = Map.of();
    }
    round = attempt.round();
    generation = open.number();
    found = new HashMap<>();
    Check last = lastCheck;
    long nanos = context.ticker().nanos();
    lastCheck = new Check(now, nanos, false);
    boolean wasWorking =
        last != null && last.succeeded() && nanos - last.nanos() <= LONGEST_PAUSE.toNanos();
    Duration passed = last == null ? Duration.ZERO : last.at().elapsedUntil(now);
    // Only the second clock may show that the machine has slept.
    sinceLastCheck = wasWorking && passed.compareTo(LONGEST_PAUSE) <= 0 ? passed : Duration.ZERO;
  }

  /** Notes that a condition holds now, and returns whether it has done so for some time. */
  private boolean hasLasted(Condition condition, Duration time) {
    Duration before = durations.get(condition);
    Duration total = before == null ? Duration.ZERO : before.plus(sinceLastCheck);
    found.put(condition, total);
    return total.compareTo(time) >= 0;
  }

  private List<Excused> excuses(Generation open, PhaseAttempt attempt, List<PhaseCall> calls) {
    Set<String> missing = NameSets.common(attempt.guests(), open.missing());
    Set<Duration> limits =
        calls.stream()
            .flatMap(it -> it.wishes().dropAfter().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    // A member that is between two attempts keeps its count.
    durations.forEach((condition, time) -> {
      if (condition instanceof Awaited it && !limits.contains(it.limit())) {
        found.put(it, time);
      }
    });
    PhaseCall call = calls.getFirst();
    TeamRegistry registry = registry().prefetching(missing);
    List<Excused> due = new ArrayList<>();
    for (String guest : missing) {
      Biography life = registry.read(guest).orElse(null);
      Moment began = call.phaseStart().orElse(attempt.waitingSince());
      int restarts = life == null ? 0 : life.restartsAfter(began.wall());
      Optional<String> late = reasonIfLate(guest, attempt, restarts, limits);
      reasonIfGone(guest, life, restarts, call.membership().phases())
          .or(() -> late)
          .filter(any -> due.size() < MOST_EXCUSES)
          .ifPresent(why -> due.add(new Excused(guest, End.BY_LIBRARY, Optional.of(why))));
    }
    return due;
  }

  private Optional<String> reasonIfGone(
      String guest, @Nullable Biography life, int restarts, List<String> phases) {
    if (life == null) {
      return Optional.of(Excused.NOT_REGISTERED);
    }
    if (life.ending().isClean()) {
      return Optional.of(Excused.ENDED);
    }
    GuestPlace place = life.registration().flatMap(Registration::guestPlace).orElse(null);
    if (place != null && place.standing() == TeamStanding.OUT && place.phases().equals(phases)) {
      return Optional.of(Excused.OUT);
    }
    boolean isRunning = life.ending() instanceof Ending.Running;
    if (restarts + (isRunning ? 0 : 1) > 1) {
      return Optional.of("the guest has ended more than once in this phase");
    }
    return !isRunning && hasLasted(new Gone(guest), GRACE)
        ? Optional.of("the guest has not come back within " + Durations.format(GRACE))
        : Optional.empty();
  }

  private Optional<String> reasonIfLate(
      String guest, PhaseAttempt attempt, int restarts, Set<Duration> limits) {
    Optional<String> arrival = attempt.finishedWork(guest).map(Arrive::op);
    // A guest that has arrived in an earlier attempt may pause before it repeats its call.
    Duration pause = arrival.isPresent() ? PhaseAttempt.LONGEST_INTERVAL : Duration.ZERO;
    for (Duration limit : limits) {
      if (hasLasted(new Awaited(guest, limit, restarts, arrival), limit.plus(pause))) {
        return Optional.of(
            "the team has waited %s for the guest".formatted(Durations.format(limit)));
      }
    }
    return Optional.empty();
  }

  /** At a reboot, the named members are stopped too, and come back only after it. */
  private void releaseIfStopped(Generation open, PhaseAttempt attempt, LocalOperations local) {
    Set<String> missing = NameSets.common(attempt.named(), open.missing());
    TeamRegistry registry = registry().prefetching(missing);
    for (String member : missing) {
      if (registry.read(member).filter(it -> it.ending().isClean()).isPresent()
          && hasLasted(new Stopped(member), GRACE)) {
        local.releaseGuestsInShutdown(open.number(), GuestEnds.memberStopped(member));
      }
    }
  }

  private boolean hasEnded(Generation open, Set<String> named) {
    return Collections.disjoint(named, open.arrived())
        && registry().endOfTeam(named).isPresent()
        && hasLasted(new TeamFinished(), GRACE);
  }

  private TeamRegistry registry() {
    return new TeamRegistry(StoreView.of(context.store()), context.time(), scope);
  }
}
