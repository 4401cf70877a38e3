package io.agentsync.internal.history;

import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Member;
import io.agentsync.model.report.JobStory.Span;
import io.agentsync.model.report.JobStory.Stay;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.MemberChange;
import io.agentsync.model.report.PhasePosition;
import io.agentsync.model.report.PhaseStatus;
import io.agentsync.model.report.Round;
import io.agentsync.model.report.Round.Phase;
import io.agentsync.model.report.Round.State;
import io.agentsync.model.report.Round.Turn;
import io.agentsync.model.report.WaitStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Folds the attempts at a job's phases into rounds, and finds each member's part in them. An
 * instance serves one call.
 */
public final class TeamRounds {
  private final Map<List<String>, NavigableMap<PhasePosition, List<Wait>>> teams =
      new LinkedHashMap<>();
  private final Map<String, NavigableMap<Instant, Span>> work = new HashMap<>();
  private final Map<String, List<Fault>> untold = new HashMap<>();
  private final Set<String> waiting = new HashSet<>();
  private final JobOutcome outcome;
  private final Instant from;
  private final Instant to;

  public TeamRounds(
      List<Member> agents, List<Wait> waits, JobOutcome outcome, Instant from, Instant to) {
    this.outcome = outcome;
    this.from = from;
    this.to = to;
    Set<String> barriers = new HashSet<>();
    for (Wait wait : waits) {
      PhaseStatus phase = wait.point().phase().orElse(null);
      if (phase != null && phase.phases().contains(wait.id())) {
        teams
            .computeIfAbsent(phase.phases(), any -> new TreeMap<>())
            .computeIfAbsent(
                new PhasePosition(phase.round(), phase.phases().indexOf(wait.id())),
                any -> new ArrayList<>())
            .add(wait);
      }
      if (wait.point().gather().isEmpty()) {
        barriers.add(wait.id());
      }
      if (wait.point().countsAs(SyncState.SYNCING)) {
        waiting.addAll(wait.point().waiting());
      }
    }
    // The clocks of two machines may put a later attempt first.
    teams.values().stream()
        .flatMap(it -> it.values().stream())
        .forEach(attempts ->
            attempts.sort(Comparator.comparingLong(it -> it.point().status().generation())));
    for (Member agent : agents) {
      untold.put(agent.name(), new ArrayList<>(agent.faults()));
      for (Span span : agent.spans()) {
        // Waiting for its own steps and workers is part of a member's work.
        if (!span.took().isZero()
            && (span.kind() == Span.Kind.WORK || !barriers.contains(span.label().orElse("")))) {
          work.computeIfAbsent(agent.name(), any -> new TreeMap<>()).put(span.to(), span);
        }
      }
    }
  }

  /** Returns the rounds in the order in which they began. */
  public List<Round> rounds() {
    Map<List<String>, List<Phase>> whole = new LinkedHashMap<>();
    Map<List<String>, List<String>> subsets = new LinkedHashMap<>();
    for (List<String> team : teams.keySet()) {
      List<String> host =
          teams.keySet().stream()
              .filter(it -> isSubset(team, it))
              .max(Comparator.comparingInt(it -> everyone(it).size()))
              .orElse(null);
      if (host == null) {
        whole.put(team, phases(team, false, ends(whole.values(), everyone(team))));
      } else {
        subsets.put(team, host);
      }
    }
    List<Round> rounds = new ArrayList<>();
    whole.forEach((team, own) -> {
      List<Phase> inner = new ArrayList<>();
      subsets.forEach((subset, host) -> {
        if (host.equals(team)) {
          inner.addAll(phases(subset, true, ends(List.of(own), everyone(subset))));
        }
      });
      inner.sort(Comparator.comparing(Phase::from));
      rounds.addAll(roundsOf(team, own, new ArrayDeque<>(inner)));
    });
    if (whole.size() > 1) {
      rounds.sort(Comparator.comparing(it -> it.phases().get(0).from()));
    }
    return rounds;
  }

  private static List<Round> roundsOf(List<String> team, List<Phase> own, Deque<Phase> ofSubsets) {
    Map<Long, List<Phase>> byRound = new TreeMap<>();
    for (int i = 0; i < own.size(); i++) {
      Phase phase = own.get(i);
      List<Phase> round = byRound.computeIfAbsent(phase.round(), any -> new ArrayList<>());
      while (!ofSubsets.isEmpty() && ofSubsets.element().from().isBefore(phase.to())) {
        round.add(ofSubsets.remove());
      }
      round.add(phase);
      if (i == own.size() - 1) {
        round.addAll(ofSubsets);
      }
    }
    Map<Long, List<MemberChange>> changes = changes(own);
    return byRound.entrySet().stream()
        .map(it ->
            new Round(
                team, it.getKey(), it.getValue(), changes.getOrDefault(it.getKey(), List.of())))
        .toList();
  }

  /** Returns the changes of a team's members by round. */
  private static Map<Long, List<MemberChange>> changes(List<Phase> phases) {
    MemberChanges members = new MemberChanges();
    Map<Long, List<MemberChange>> byRound = new HashMap<>();
    for (Phase phase : phases) {
      if (!phase.attempts().isEmpty()) {
        WaitStatus point = phase.attempts().getLast().point();
        members
            .next(point.phase().orElseThrow(), point.status().required(), point.status().arrived())
            .stream()
            // The next round says that these guests have joined.
            .filter(it -> it.kind() != MemberChange.Kind.ADMITTED)
            .forEach(
                it -> byRound.computeIfAbsent(phase.round(), any -> new ArrayList<>()).add(it));
      }
    }
    return byRound;
  }

  private NavigableMap<PhasePosition, List<Wait>> attemptsOf(List<String> team) {
    return Objects.requireNonNull(teams.get(team));
  }

  /** Returns everyone who has been a named member. Guests do not make another team a subset. */
  private Set<String> everyone(List<String> team) {
    Set<String> members = new HashSet<>();
    attemptsOf(team)
        .values()
        .forEach(it -> members.addAll(it.getLast().point().phase().orElseThrow().members()));
    return members;
  }

  private boolean isSubset(List<String> team, List<String> other) {
    return everyone(other).containsAll(everyone(team)) && !everyone(team).equals(everyone(other));
  }

  /**
   * Returns when some agents have completed phases of other teams, whose work must not count again.
   */
  private static NavigableSet<Instant> ends(Collection<List<Phase>> teams, Set<String> agents) {
    return teams.stream()
        .flatMap(List::stream)
        .filter(it ->
            it.completed() && it.turns().stream().anyMatch(turn -> agents.contains(turn.member())))
        .map(Phase::to)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private List<Phase> phases(List<String> team, boolean subset, NavigableSet<Instant> otherEnds) {
    List<Phase> phases = new ArrayList<>();
    PhasePosition next = PhasePosition.FIRST;
    Instant start = from;
    for (Map.Entry<PhasePosition, List<Wait>> each : attemptsOf(team).entrySet()) {
      List<Wait> attempts = each.getValue();
      Instant opened = attempts.get(0).from();
      // A cleanup may have deleted the phase before, whose end is the beginning of this work.
      boolean timed = each.getKey().equals(next);
      start =
          timed
              ? Instants.later(start, Objects.requireNonNullElse(otherEnds.floor(opened), start))
              : opened;
      Phase phase =
          phase(
              team,
              each.getKey(),
              start,
              timed,
              attempts,
              attempts.getLast().point().status().required());
      phases.add(phase);
      start = attempts.getLast().to();
      next = each.getKey().next(team.size());
    }
    Phase newest = phases.getLast();
    if (!subset
        && newest.completed()
        && outcome != JobOutcome.GOOD
        && (outcome != JobOutcome.RUNNING || start.isBefore(to))
        && !hasMovedOn(team, start)) {
      PhaseStatus previous = newest.attempts().getLast().point().phase().orElseThrow();
      Set<String> members = new HashSet<>(previous.members());
      members.addAll(previous.nextGuests());
      Phase begun = phase(team, next, start, true, List.of(), members);
      // A team that has finished is at the beginning of a round too, but its members have returned.
      long atWork =
          begun.turns().stream()
              .filter(it -> previous.members().contains(it.member()))
              .filter(it -> it.state() != State.MISSING || !it.faults().isEmpty())
              .count();
      int expected = next.index() > 0 ? 1 : previous.members().size() - previous.leftOut().size();
      if (atWork >= Math.max(1, expected)) {
        phases.add(begun);
      }
    }
    return phases;
  }

  /** Returns whether the members have gone on to the phases of another team since a time. */
  private boolean hasMovedOn(List<String> team, Instant since) {
    return teams.keySet().stream()
        .anyMatch(it ->
            !it.equals(team)
                && everyone(it).containsAll(everyone(team))
                && attemptsOf(it).lastEntry().getValue().getLast().from().isAfter(since));
  }

  private Phase phase(
      List<String> team,
      PhasePosition position,
      Instant start,
      boolean timed,
      List<Wait> attempts,
      Set<String> members) {
    boolean completed =
        !attempts.isEmpty() && !attempts.getLast().point().phase().orElseThrow().attempted();
    List<Turn> turns = new ArrayList<>();
    Phase phase =
        new Phase(
            team.get(position.index()),
            position.round(),
            start,
            completed ? attempts.getLast().to() : to,
            completed,
            attempts,
            Collections.unmodifiableList(turns));
    for (String member : new TreeSet<>(members)) {
      if (!timed) {
        takeFaults(member, start);
      }
      turns.add(turn(phase, member, timed));
    }
    return phase;
  }

  private Turn turn(Phase phase, String member, boolean timed) {
    Duration worked = Duration.ZERO;
    Instant since = phase.from();
    Instant arrived = null;
    Stay latest = null;
    for (Wait attempt : phase.attempts()) {
      SyncStatus status = attempt.point().status();
      for (Stay stay : attempt.stays()) {
        if (stay.agent().equals(member)) {
          latest = stay;
          if (arrived == null) {
            worked = worked.plus(workBetween(member, since, stay.from()));
            arrived = stay.from();
          }
          if (stay.to().isBefore(attempt.to()) || !status.arrived().contains(member)) {
            arrived = null;
            since = stay.to();
          }
        }
      }
      // An arrival outlasts a timeout or a loss, but after any other failure, the work is repeated.
      if (arrived != null
          && status
              .outcome()
              .filter(it -> !it.success() && !PhaseAttempt.isRepeatedAfter(it))
              .isPresent()) {
        arrived = null;
        since = attempt.to();
      }
    }
    Instant over = phase.to();
    State state = State.ARRIVED;
    if (arrived != null && latest != null) {
      // A death is dated by the last sign of life, which may be the arrival at the phase before.
      over = latest.from();
    } else {
      worked = worked.plus(workBetween(member, since, phase.to()));
      state = absence(phase, member, latest != null);
    }
    boolean known = timed && work.containsKey(member) && (arrived != null || !worked.isZero());
    return new Turn(
        member,
        state,
        known ? Optional.of(worked) : Optional.empty(),
        Optional.ofNullable(arrived),
        latest == null ? Optional.empty() : latest.payload(),
        takeFaults(member, phase.completed() ? over : Instant.MAX));
  }

  private State absence(Phase phase, String member, boolean hadArrived) {
    if (phase
        .lastAttempt()
        .filter(it -> it.point().status().excused().contains(member))
        .isPresent()) {
      return State.EXCUSED;
    }
    if (!phase.completed() && outcome == JobOutcome.RUNNING && workOf(member).containsKey(to)) {
      return State.WORKING;
    }
    if (!phase.completed() && outcome == JobOutcome.RUNNING && waiting.contains(member)) {
      return State.ELSEWHERE;
    }
    return hadArrived ? State.UNDONE : State.MISSING;
  }

  private List<Fault> takeFaults(String member, Instant before) {
    List<Fault> all = untold.computeIfAbsent(member, any -> new ArrayList<>());
    List<Fault> taken = all.stream().filter(it -> it.at().isBefore(before)).toList();
    all.removeIf(it -> it.at().isBefore(before));
    return taken;
  }

  /** Returns the spans of a member's work by their ends. */
  private NavigableMap<Instant, Span> workOf(String member) {
    return work.getOrDefault(member, Collections.emptyNavigableMap());
  }

  private Duration workBetween(String member, Instant start, Instant end) {
    Duration sum = Duration.ZERO;
    for (Span span : workOf(member).tailMap(start, false).values()) {
      if (!span.from().isBefore(end)) {
        break;
      }
      sum =
          sum.plus(
              span.during(Instants.later(start, span.from()), Instants.earlier(end, span.to()))
                  .took());
    }
    return sum;
  }
}
