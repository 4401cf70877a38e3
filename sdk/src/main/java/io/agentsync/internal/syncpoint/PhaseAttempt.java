package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.PhaseState.Excused;
import io.agentsync.internal.syncpoint.PhaseState.FailedAttempts;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.GuestNote;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.report.PhaseStatus;
import io.agentsync.model.report.PhaseStatus.Takeover;
import io.agentsync.model.report.Team;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Barrier}, seen as one attempt to complete a round of a phase (SP-23). Members retry
 * after a timeout, so one wait of a team can consist of many generations. This class connects them.
 *
 * <p>Every barrier has one, because the first arrival that shows the sync point to be a phase may
 * come in the middle of such a wait.
 */
public final class PhaseAttempt {

  /** The longest time between the beginnings of two attempts that fail immediately. */
  public static final Duration LONGEST_INTERVAL = Duration.ofSeconds(5);

  /**
   * After a longer time in which nobody was waiting, as while a team is down, a new wait begins.
   */
  private static final Duration LONGEST_GAP = Duration.ofMinutes(10);

  /**
   * With this, a day of waiting takes fewer than 40 attempts, each of which stores the payloads.
   */
  private static final Duration LONGEST_OVERTIME = Duration.ofHours(1);

  /** Keeps a member that crashes again and again from ending an attempt each time. */
  private static final int ATTEMPTS_WITH_LOSSES = 5;

  private final Barrier barrier;
  private final long round;
  private final PhaseGuests guests;
  private PhaseState before;

  /** The state after the end, with the applications since; null until it is needed. */
  private @Nullable PhaseState after;

  /** Whether the previous generation has timed out or lost an agent, as far as that is known. */
  private final boolean followsFailure;

  /**
   * The members at the end of the previous round, or at the start of the journal if that is later.
   */
  private final Set<String> formerMembers;

  /** The arrivals in the earlier attempts that still show finished work, by agent. */
  private final Map<String, Arrive> finishedBefore;

  /** The lists that lack some of the required agents, by the operation ID of their arrivals. */
  private final Map<String, Set<String>> shorterLists = new HashMap<>();

  /** The arrivals of the members that drop a late guest, by their operation IDs. */
  private final Map<String, Arrive> limits = new HashMap<>();

  private PhaseAttempt(
      Barrier barrier,
      long round,
      PhaseState before,
      boolean followsFailure,
      Set<String> formerMembers,
      Map<String, Arrive> finishedBefore) {
    this.barrier = barrier;
    this.round = round;
    this.guests = new PhaseGuests(barrier);
    this.before = before;
    this.followsFailure = followsFailure;
    this.formerMembers = formerMembers;
    this.finishedBefore = finishedBefore;
  }

  /** Returns the attempt of the first generation in a journal. */
  static PhaseAttempt first(SyncPoint point, Barrier first) {
    PhaseState before = point.phaseState();
    return new PhaseAttempt(
        first,
        point.completed() + 1,
        before,
        before.failed().isPresent(),
        before.members(),
        Map.of());
  }

  /** Returns the attempt of the generation after this one, which has ended. */
  PhaseAttempt followedBy(Barrier next) {
    if (barrier.completed()) {
      return new PhaseAttempt(next, round + 1, state(), false, members(), Map.of());
    }
    Map<String, Arrive> finished = new HashMap<>();
    for (String agent : barrier.spec().required()) {
      finishedWork(agent).ifPresent(arrival -> finished.put(agent, arrival));
    }
    return new PhaseAttempt(next, round, state(), !isOver(), formerMembers, finished);
  }

  /** Returns whether the members of a team wait again after an outcome. */
  public static boolean isRepeatedAfter(SyncOutcome outcome) {
    return outcome == SyncOutcome.TIMED_OUT || outcome == SyncOutcome.AGENT_LOST;
  }

  /** Notes an arrival that counts. */
  void note(Arrive arrival, Spec view, Membership said) {
    if (said.isPresent()) {
      before = before.withPhases(said.phases());
    }
    guests.note(arrival.agent(), said);
    if (said.dropAfter().isPresent()) {
      limits.put(arrival.op(), arrival);
    }
    Set<String> list = said.team().isEmpty() ? view.required() : said.team();
    if (list.size() < barrier.spec().required().size()) {
      shorterLists.put(arrival.op(), list);
    }
  }

  /** Applies a note of an applicant or a guest, while this is the newest attempt (SP-27). */
  void note(GuestNote note) {
    String agent = note.agent();
    GuestList guestList = state().guestList();
    switch (note.intent()) {
      case APPLIES -> {
        if (takesApplication(agent, note.round()) && hasRoom()) {
          amend(guestList.withApplicant(agent));
        }
      }
      case ASKS_FOR_ACKNOWLEDGMENT -> {
        if (takesApplication(agent, note.round())) {
          amend(guestList.withUnacknowledged(agent));
        }
      }
      case RETRACTS, LAPSES -> {
        if (isPhase()) {
          amend(guestList.withoutApplicant(agent));
        }
      }
      case LEAVES -> {
        if (isStayingAfterArrival(agent, note.round())) {
          guests.noteLeaving(agent, true);
        }
      }
    }
  }

  /** Returns whether the team can take another applicant. */
  boolean hasRoom() {
    return state().guestList().hasRoom(named(), guests());
  }

  private void amend(GuestList guestList) {
    if (barrier.open()) {
      before = before.with(guestList);
    } else {
      after = state().with(guestList);
    }
  }

  /**
   * Returns false if the agent has been admitted since it decided to apply. Its application would
   * otherwise bring it back after it has left.
   *
   * @param seen the round that the agent has seen this phase to be in
   */
  boolean takesApplication(String agent, long seen) {
    long completed = barrier.completed() ? round : round - 1;
    return isPhase() && (seen > completed || !state().guestList().guests().contains(agent));
  }

  /** Returns whether a guest is waiting here in a round, and has not said that it is leaving. */
  boolean isStayingAfterArrival(String agent, long inRound) {
    return barrier.open()
        && inRound == round
        && barrier.claims.agents().contains(agent)
        && !guests.isLeaving(agent);
  }

  /** Returns the required agents that are guests, sorted. */
  public Set<String> guests() {
    return guests.all();
  }

  /** Returns the other required agents, sorted. */
  public Set<String> named() {
    return guests.named();
  }

  /** Returns the guests without which it has completed, except those that had left cleanly. */
  public Set<String> dropped() {
    if (guests().isEmpty() || !barrier.completed()) {
      return Set.of();
    }
    Set<String> dropped = new TreeSet<>(NameSets.without(guests(), barrier.arrived()));
    barrier.excuses().stream()
        .filter(it -> Excused.DEPARTURES.contains(it.reason().orElse("")))
        .forEach(it -> dropped.remove(it.agent()));
    return dropped;
  }

  /** Returns whether the team itself has excused a guest, as opposed to an operator. */
  public boolean hasExcused(String guest) {
    return barrier.excuses().stream()
        .anyMatch(it -> it.agent().equals(guest) && it.actor().equals(End.BY_LIBRARY));
  }

  boolean isPhase() {
    return before.isPhase();
  }

  /** Returns the round that it is an attempt at, starting at 1. */
  public long round() {
    return round;
  }

  /** Returns the number of the generation that was the first attempt at this round. */
  public long firstAttempt() {
    return before.failed().map(FailedAttempts::first).orElse(barrier.number());
  }

  /** Returns whether it continues the wait of the generation before it. */
  public boolean isRetry() {
    return earlierInThisWait().isPresent();
  }

  /** Returns whether the members have had to do the phase again since the attempt before. */
  public boolean followsAbort() {
    return isRetry() && !followsFailure;
  }

  /** Returns whether an earlier attempt has already recorded that this wait is failing. */
  public boolean repeatsFailedWait() {
    return isPhase() && ((followsFailure && isRetry()) || hasTimedOutBefore());
  }

  /** Returns whether its members end it if a missing agent is lost. */
  public boolean recordsLosses() {
    return !repeatsFailedWait() || barrier.number() - firstAttempt() < ATTEMPTS_WITH_LOSSES;
  }

  /**
   * Returns how long it may stay open after its deadline. That grows only gradually, because no
   * record says when a team was killed, so all of it may count as waiting time.
   */
  public Duration overtime() {
    if (!repeatsFailedWait() || !barrier.extensions().isEmpty()) {
      return Duration.ZERO;
    }
    Duration waited = waitingSince().elapsedUntil(barrier.openedAt());
    Duration wanted = Collections.max(List.of(barrier.spec().timeout(), waited.multipliedBy(2)));
    return Collections.min(List.of(wanted, LONGEST_OVERTIME));
  }

  private boolean hasEndedInOvertime(End end) {
    return !overtime().isZero()
        && barrier.openedAt().elapsedUntil(end.at()).compareTo(barrier.spec().timeout()) >= 0;
  }

  /** Returns when the wait began, which may be in an earlier attempt. */
  public Moment waitingSince() {
    return earlierInThisWait().map(FailedAttempts::since).orElse(barrier.openedAt());
  }

  /**
   * Returns roughly how long the others have waited for an agent in the earlier attempts, all
   * together.
   */
  Duration waitedBeforeFor(String agent) {
    return finishedBefore.containsKey(agent)
        ? Duration.ZERO
        : waitingSince().elapsedUntil(barrier.openedAt()).multipliedBy(finishedBefore.size());
  }

  /** Returns whether the wait has timed out before, and no operator has given it more time. */
  public boolean isLate() {
    return hasTimedOutBefore() && barrier.extensions().isEmpty();
  }

  private boolean hasTimedOutBefore() {
    return earlierInThisWait().filter(FailedAttempts::timedOut).isPresent();
  }

  private Optional<FailedAttempts> earlierInThisWait() {
    return before
        .failed()
        .filter(it -> it.until().plus(LONGEST_GAP).isAfter(barrier.openedAt().wall()));
  }

  /**
   * Returns the arrival by which an agent has finished its work for a round that has yet to
   * complete. An arrival outlasts a timeout or a loss, but not an abort or a withdrawal.
   */
  public Optional<Arrive> finishedWork(String agent) {
    if (isOver()) {
      return Optional.empty();
    }
    Optional<Arrive> here = barrier.claims.latestOf(agent);
    return here.isPresent() || barrier.left(agent).isPresent()
        ? here
        : Optional.ofNullable(finishedBefore.get(agent));
  }

  private boolean isOver() {
    return barrier.end().filter(end -> !isRepeatedAfter(end.outcome())).isPresent();
  }

  /** Returns whether the round will complete without waiting for an agent's work. */
  boolean continuesWithout(String agent) {
    return finishedWork(agent).isEmpty()
        && lastingExcuses().stream().anyMatch(it -> it.agent().equals(agent));
  }

  /** Returns the excuses from earlier attempts that this one has yet to be given. */
  public List<Excused> excusesToRepeat() {
    return earlierInThisWait().stream()
        .flatMap(it -> it.excused().stream())
        .filter(it -> barrier.missing().contains(it.agent()))
        .toList();
  }

  /**
   * Returns the named members that a shorter list omits, once every agent on that list has arrived
   * with it. Until then, the set is empty.
   */
  public Set<String> omitted() {
    for (Set<String> list : shorterLists.values()) {
      if (!list.equals(named())
          && list.stream().allMatch(agent -> list.equals(shorterListOf(agent)))) {
        Set<String> others = new TreeSet<>(named());
        others.removeAll(list);
        return others;
      }
    }
    return Set.of();
  }

  /** Returns the former members in whose place this attempt requires other agents. */
  public Set<String> replaced() {
    Set<String> required = named();
    if (!Team.replacesSome(required, formerMembers)) {
      return Set.of();
    }
    Set<String> replaced = new TreeSet<>(formerMembers);
    replaced.removeAll(required);
    return replaced;
  }

  private Set<String> shorterListOf(String agent) {
    return barrier.claims.latestOf(agent).map(it -> shorterLists.get(it.op())).orElse(Set.of());
  }

  /** An agent is removed once the others have completed a phase without it, and do not list it. */
  private Set<String> members() {
    Set<String> omitted = barrier.completed() ? omitted() : Set.of();
    if (omitted.isEmpty()) {
      return named();
    }
    Set<String> members = new TreeSet<>(named());
    members.removeIf(it -> omitted.contains(it) && !barrier.arrived().contains(it));
    return members;
  }

  private Set<String> leftOut() {
    return NameSets.without(members(), barrier.arrived());
  }

  private Optional<Takeover> takeover() {
    return !before.members().isEmpty() && Collections.disjoint(before.members(), named())
        ? Optional.of(new Takeover(before.members(), round))
        : before.takeover();
  }

  /** Returns the state after all generations that have ended, which may include this one. */
  public PhaseState state() {
    End end = barrier.end;
    if (end == null) {
      return before;
    }
    if (after == null) {
      after = stateAfter(end);
    }
    return after;
  }

  private PhaseState stateAfter(End end) {
    if (barrier.completed()) {
      return isPhase()
          ? new PhaseState(
              before.phases(),
              members(),
              Optional.of(end.at()),
              takeover(),
              Optional.empty(),
              guests.after(before.guestList()))
          : PhaseState.NONE;
    }

    boolean timedOut =
        hasTimedOutBefore() || end.outcome() == SyncOutcome.TIMED_OUT || hasEndedInOvertime(end);
    return new PhaseState(
        before.phases(),
        members(),
        before.completedAt(),
        takeover(),
        Optional.of(
            new FailedAttempts(
                firstAttempt(), waitingSince(), end.due(), timedOut, lastingExcuses())),
        before.guestList());
  }

  /** After an abort or a withdrawal, every member does the phase again, so no excuse lasts. */
  private List<Excused> lastingExcuses() {
    if (isOver()) {
      return List.of();
    }
    List<Excused> excused = new ArrayList<>(excusesToRepeat());
    barrier.excuses().forEach(it -> excused.add(new Excused(it.agent(), it.actor(), it.reason())));
    return excused;
  }

  /** Returns about when the first waiting member with a limit excuses the missing guests. */
  private Optional<Instant> dropsGuestsAt() {
    return limits.values().stream()
        .filter(it -> barrier.open() && barrier.counts(it))
        .map(it -> waitingSince(it).wall().plus(it.membership().dropAfter().orElseThrow()))
        .min(Comparator.naturalOrder());
  }

  /** A member that repeats its call after a timeout has been waiting since the attempt before. */
  private Moment waitingSince(Arrive arrival) {
    Arrive earlier = finishedBefore.get(arrival.agent());
    return earlier != null && earlier.session().equals(arrival.session())
        ? earlier.at()
        : arrival.at();
  }

  /** Returns what this attempt says about the team. */
  public PhaseStatus status() {
    boolean completed = barrier.completed();
    return new PhaseStatus(
        before.phases(),
        members(),
        completed ? round : round - 1,
        completed ? barrier.end().map(End::at) : before.completedAt(),
        !completed,
        firstAttempt(),
        isOver() ? Optional.empty() : Optional.of(waitingSince().wall()),
        isOver() ? Set.of() : barrier.missing(),
        completed ? leftOut() : Set.of(),
        takeover(),
        guests(),
        state().guestList().guests(),
        dropsGuestsAt(),
        barrier.spec().timeout());
  }

  /** Returns what a journal without generations says about the team. */
  public static PhaseStatus statusAt(Head head) {
    PhaseState state = head.phase();
    return new PhaseStatus(
        state.phases(),
        state.isPhase() ? state.members() : head.spec().map(Spec::required).orElse(Set.of()),
        head.completed(),
        state.completedAt(),
        state.failed().isPresent(),
        state.failed().map(FailedAttempts::first).orElse(head.after()),
        Optional.empty(),
        Set.of(),
        Set.of(),
        state.takeover(),
        Set.of(),
        state.guestList().guests(),
        Optional.empty(),
        head.spec().map(Spec::timeout).orElse(Duration.ZERO));
  }
}
