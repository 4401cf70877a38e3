package io.agentsync.admin;

import static io.agentsync.admin.ProblemPlaces.place;
import static io.agentsync.admin.ProblemPlaces.subject;

import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells the problems that a check no longer finds, but that may only have paused, from those that
 * are over.
 */
final class UndecidedProblems {
  private final Map<String, KnownProblem> before;
  private final HealthCheck check;

  /** All sync points and agents that can be read. */
  private final Set<String> readable = new HashSet<>();

  /** The places whose problems may only have paused. */
  private final Set<String> undecided = new HashSet<>();

  /** The sync points that have failed, which does not resolve their findings. */
  private final Set<String> failed = new HashSet<>();

  /** The jobs and runs in which they have. */
  private final Set<Scope> failedScopes = new HashSet<>();

  /** The jobs and runs whose failures have all stopped counting. */
  private final Set<Scope> recovered = new HashSet<>();

  UndecidedProblems(
      Map<String, KnownProblem> before,
      HealthCheck check,
      Survey found,
      List<AgentEntry> agents,
      Health verdict) {
    this.before = before;
    this.check = check;
    verdict.forgotten().forEach(it -> recovered.add(it.run()));
    verdict.incidents().forEach(it -> recovered.remove(it.run()));
    agents.stream()
        .filter(it -> !it.stopped())
        .forEach(it -> readable.add(place(Kind.AGENT, it.name().label())));
    found.points().forEach(this::noteWait);
    found.agents().forEach(this::noteAgent);
    found.teams().forEach(this::noteTeam);
    for (Incident each : verdict.muted()) {
      Current problem = ProblemPlaces.current(each, ShownNames.STORED);
      undecided.addAll(problem.places());
      problem.culprits().forEach(it -> undecided.add(it.place()));
    }
    verdict
        .forgotten()
        .forEach(it -> readable.addAll(ProblemPlaces.current(it, ShownNames.STORED).places()));
  }

  /**
   * Returns whether the problem at a place may still be there.
   *
   * @param complete whether the check could read the whole store
   */
  boolean contains(String place, boolean complete) {
    return undecided.contains(place)
        || failed.contains(subject(place))
        || (!complete && mayBeHidden(place));
  }

  private void noteWait(WaitStatus wait) {
    String place = place(Kind.SYNC_POINT, wait.name().label());
    readable.add(place);
    if (wait.scope().isJob()) {
      // The program of a job is registered only while it is running or has failed.
      readable.add(place(Kind.AGENT, new ScopedName(Programs.AGENT, wait.scope()).label()));
    }
    if (recovered.contains(wait.scope()) || hasMovedOn(wait, place)) {
      return;
    }
    boolean collected = wait.gather().map(GatherStatus::collected).orElse(true);
    if ((wait.status().state() != SyncState.COMPLETED || !collected) && !wait.calledOff()) {
      // Agents may meet there again, but have not yet.
      undecided.add(place);
    }
    if (wait.countsAs(SyncState.ERROR)) {
      failed.add(place);
      failedScopes.add(wait.scope());
    }
  }

  /** The trouble of an agent is not resolved just because a wait is now reported instead. */
  private void noteAgent(AgentTrouble agent) {
    if (agent.worksIn().isJob()) {
      // An exception deregisters an agent, but its job still knows it.
      readable.add(place(Kind.AGENT, agent.name().label()));
    }
    if (!recovered.contains(agent.worksIn())
        && !check.hasForgotten(agent)
        && (agent.concern() != AgentTrouble.Concern.NONE
            || failedScopes.contains(agent.worksIn()))) {
      String place = place(Kind.AGENT, agent.name().label());
      undecided.add(place);
      undecided.add(ProblemPlaces.quiet(place));
      undecided.add(place + ProblemPlaces.TOPIC + HealthProblem.Type.STUCK.key());
    }
  }

  /** A restart interrupts the silence of a team, but only a completed phase ends it. */
  private void noteTeam(Team team) {
    String phase = new ScopedName(team.phase(), team.scope()).label();
    String place = ProblemPlaces.quiet(place(Kind.SYNC_POINT, phase));
    KnownProblem earlier = before.get(place);
    if (earlier != null
        && team.running()
        && team.phaseBegan().filter(earlier.told()::isBefore).isEmpty()) {
      undecided.add(place);
    }
  }

  /** Busy agents may be waiting at the same barrier in every check, but in another round. */
  private boolean hasMovedOn(WaitStatus wait, String place) {
    KnownProblem earlier = before.get(place);
    if (earlier == null || wait.gather().isPresent()) {
      return false;
    }
    if (wait.phase().isPresent()) {
      return wait.phase().get().completedAt().filter(earlier.told()::isBefore).isPresent();
    }
    SyncStatus now = wait.status();
    return now.open()
        && now.startedAt().filter(earlier.told()::isBefore).isPresent()
        && wait.setbacks().stream()
            .noneMatch(
                it -> it.generation() == now.generation() - 1 && it.state() == SyncState.ERROR);
  }

  /** One damaged file must not keep the problems of all later runs in the state for good. */
  private boolean mayBeHidden(String place) {
    KnownProblem earlier = before.get(place);
    return isGone(place)
        && earlier != null
        && earlier.told().plus(ReportedReasons.LONGEST_DOUBT).isAfter(check.now());
  }

  /** Returns whether a sync point or an agent is no longer in the store. */
  boolean isGone(String place) {
    return Stream.of(Kind.SYNC_POINT, Kind.AGENT)
            .anyMatch(kind -> place.startsWith(place(kind, "")))
        && !readable.contains(subject(place));
  }
}
