package io.agentsync.internal.alert;

import io.agentsync.internal.alert.Memory.Alarm;
import io.agentsync.internal.alert.Memory.Entry;
import io.agentsync.internal.alert.Observation.Absent;
import io.agentsync.internal.alert.ProblemKey.Kind;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.Culprit.Condition;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Says what has become of the keys that a check no longer finds. An instance serves one check. */
final class Fates {
  /** How long an unreadable part of the store may be what hides a problem. */
  static final Duration LONGEST_HIDDEN = Duration.ofDays(30);

  /** How a wait, an agent or a team is now. */
  private enum Fate {
    /** It has not got through yet, such as a wait that is being retried. */
    PENDING,
    /** It is still failed or down, although the verdict shows that under another key, if at all. */
    BROKEN,
    FINE,
    GONE
  }

  private final Instant now;
  private final Set<Problem> unreadable;
  private final Map<ScopedName, WaitStatus> waits = new HashMap<>();
  private final Map<ScopedName, Team> teams = new HashMap<>();
  private final Set<ScopedName> agents = new HashSet<>();
  private final Set<ScopedName> brokenAgents = new HashSet<>();
  private final Set<ProblemKey> muted = new HashSet<>();
  private final Map<ScopedName, Instant> succeeded;

  /** The jobs and runs whose failures have all stopped counting. */
  private final Set<Scope> recovered = new HashSet<>();

  /**
   * Prepares the answers for some keys and alarms.
   *
   * @param unreadable the parts of the store that the check could not read
   */
  Fates(CheckResult check, List<Entry> absent, List<Alarm> alarms, Set<Problem> unreadable) {
    this.now = check.now();
    this.unreadable = unreadable;
    check.report().problems(HealthProblem.Status.FORGOTTEN).forEach(it -> recovered.add(it.run()));
    check.report().counting().forEach(it -> recovered.remove(it.run()));
    for (HealthProblem each : check.report().problems(HealthProblem.Status.MUTED)) {
      each.ids().forEach(id -> muted.add(ProblemKey.subjectOf(each, id)));
      each.culprits().forEach(it -> muted.add(ProblemKey.of(Kind.AGENT, it.name())));
    }
    // The outage of a guest lasts until it completes a round, however far apart its drops are.
    check.report().problems().stream()
        .filter(
            it -> it.type() == HealthProblem.Type.DROPPED_GUEST && !recovered.contains(it.run()))
        .forEach(it -> brokenAgents.add(it.scopedName()));
    check.report().teams().forEach(it -> teams.put(new ScopedName(it.phase(), it.scope()), it));
    check.report().roster().agents().stream()
        .filter(it -> !it.stopped())
        .forEach(it -> agents.add(it.name()));
    Set<Scope> failed = new HashSet<>();
    for (WaitStatus wait : check.report().points()) {
      waits.put(wait.name(), wait);
      // The program of a job is registered only while it is running or has failed.
      agents.add(new ScopedName(Programs.AGENT, wait.scope()));
      if (wait.countsAs(SyncState.ERROR)) {
        failed.add(wait.scope());
      }
    }
    check.troubled().forEach(it -> noteAgent(it, failed.contains(it.worksIn())));
    Set<ProblemKey> asked = new HashSet<>();
    alarms.forEach(it -> asked.add(it.subject()));
    absent.stream()
        .filter(it -> it.state().open())
        .forEach(it -> asked.addAll(List.of(it.key(), it.alarm().subject())));
    succeeded =
        check
            .succeeded()
            .apply(
                asked.stream()
                    .filter(it -> it.kind() == Kind.AGENT && !agents.contains(registered(it)))
                    .map(Fates::registered)
                    .collect(Collectors.toSet()));
  }

  private void noteAgent(AgentTrouble agent, boolean besideFailedWait) {
    ScopedName there = new ScopedName(agent.id(), agent.worksIn());
    if (agent.worksIn().run().isPresent()) {
      // An exception deregisters an agent, but its job or run still knows it.
      agents.add(there);
    }
    if (!recovered.contains(agent.worksIn())
        && (agent.concern() != Concern.NONE || besideFailedWait)) {
      brokenAgents.add(agent.concern() == Concern.UNHEALTHY ? agent.name() : there);
    }
  }

  private static ScopedName registered(ProblemKey agent) {
    return ScopedName.ofAgent(agent.name().id(), agent.name().scope());
  }

  /**
   * Returns what has become of a key. That depends on the key itself, and on the subject of its
   * alarm: an agent that was reported for holding up a wait is not fixed by a restart alone.
   *
   * @param covered whether a key that is present has an alarm about the same subject
   */
  Absent observe(Entry entry, boolean covered) {
    Instant seen = entry.state().seen();
    Fate own = of(entry.key(), seen, entry.alarm().at());
    Fate subject = of(entry.alarm().subject(), seen, entry.alarm().at());
    // A failed wait may stay for days, and must not hide the next problem of its agent.
    boolean freeToEnd = covered && entry.key().kind() == Kind.AGENT;
    if (own == Fate.PENDING
        || own == Fate.BROKEN
        || subject == Fate.PENDING
        || (subject == Fate.BROKEN && !freeToEnd)) {
      return Absent.UNKNOWN;
    }
    boolean crashed = entry.state().symptoms().conditions().contains(Condition.CRASHED);
    if (subject == Fate.FINE || (own == Fate.FINE && crashed)) {
      return Absent.FIXED;
    }
    return gone(seen);
  }

  /** Returns what has become of the subject of an alarm whose keys ended in earlier checks. */
  Absent observe(Alarm alarm) {
    return switch (of(alarm.subject(), alarm.at(), alarm.at())) {
      case PENDING, BROKEN -> Absent.UNKNOWN;
      case FINE -> Absent.FIXED;
      case GONE -> gone(alarm.at());
    };
  }

  private Absent gone(Instant seen) {
    return unreadable.isEmpty() || KeyState.hasPassed(LONGEST_HIDDEN, seen, now)
        ? Absent.REMOVED
        : Absent.UNKNOWN;
  }

  private Fate of(ProblemKey key, Instant seen, Instant reported) {
    if (muted.contains(key)) {
      return Fate.PENDING;
    }
    return switch (key.kind()) {
      case AGENT -> ofAgent(key, seen);
      case WAIT -> ofWait(key, reported);
      case QUIET_TEAM -> ofQuietTeam(key, reported);
      case BLOCK_ERROR, REASON -> Fate.GONE;
      case QUIET_PROGRAM -> agents.contains(key.name()) ? Fate.FINE : finished();
      case PATH ->
          unreadable.stream().anyMatch(it -> key.detail().startsWith(it.path()))
              ? Fate.PENDING
              : Fate.FINE;
      case CAPABILITY -> finished();
      case UNWRITABLE_STORE, UNREADABLE_STORE, MISSING_STORE -> Fate.FINE;
    };
  }

  private Fate ofAgent(ProblemKey key, Instant lastSeen) {
    if (brokenAgents.contains(key.name())) {
      return Fate.BROKEN;
    }
    // Deregistering an agent looks like a clean end too, so only a run that began later counts.
    boolean fine =
        agents.contains(key.name())
            || agents.contains(registered(key))
            || !succeeded.getOrDefault(registered(key), Instant.MIN).isBefore(lastSeen);
    return fine ? Fate.FINE : Fate.GONE;
  }

  private Fate ofWait(ProblemKey key, Instant reported) {
    WaitStatus wait = waits.get(key.name());
    if (wait == null) {
      return Fate.GONE;
    }
    if (recovered.contains(wait.scope()) || hasMovedOn(wait, reported)) {
      return Fate.FINE;
    }
    if (wait.countsAs(SyncState.ERROR)) {
      return Fate.BROKEN;
    }
    boolean done =
        wait.status().state() == SyncState.COMPLETED
            && wait.gather().map(GatherStatus::collected).orElse(true);
    boolean isFinding = !key.detail().isEmpty();
    return done || wait.calledOff() || isFinding ? Fate.FINE : Fate.PENDING;
  }

  /** Busy agents may be waiting at the same barrier in every check, but in another round. */
  private static boolean hasMovedOn(WaitStatus wait, Instant reported) {
    if (wait.gather().isPresent()) {
      return false;
    }
    if (wait.phase().isPresent()) {
      return wait.phase().get().completedAt().filter(reported::isBefore).isPresent();
    }
    SyncStatus status = wait.status();
    return status.open()
        && status.startedAt().filter(reported::isBefore).isPresent()
        && wait.setbacks().stream()
            .noneMatch(
                it -> it.generation() == status.generation() - 1 && it.state() == SyncState.ERROR);
  }

  /** A restart interrupts the silence of a team, but only a completed phase ends it. */
  private Fate ofQuietTeam(ProblemKey key, Instant reported) {
    Team team = teams.get(key.name());
    if (team == null) {
      return finished();
    }
    return team.running() && team.phaseBegan().filter(reported::isBefore).isEmpty()
        ? Fate.PENDING
        : Fate.FINE;
  }

  /** A team or program that is not found has finished, unless its records could not be read. */
  private Fate finished() {
    return unreadable.isEmpty() ? Fate.FINE : Fate.GONE;
  }
}
