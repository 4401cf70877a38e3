package io.agentsync.cli.command;

import static io.agentsync.admin.ProblemPlaces.TOPIC;
import static io.agentsync.admin.ProblemPlaces.current;
import static io.agentsync.admin.ProblemPlaces.place;

import io.agentsync.admin.KnownProblems;
import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.admin.KnownProblems.Known;
import io.agentsync.admin.ProblemPlaces;
import io.agentsync.admin.ReportedReasons;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.PhaseStatus;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which of the problems that {@code stats --changes} no longer finds are really over, and
 * words their ends. An instance serves one check.
 */
final class ProblemEnds {

  private final Map<String, Known> before;
  private final Instant now;
  private final ShownNames names;

  /** All sync points and agents that can be read, with what became of them. */
  private final Map<String, String> fates = new HashMap<>();

  /** What people call the agents among them. */
  private final Map<String, Text> agentNames = new HashMap<>();

  /** The places whose problems may only have paused. */
  private final Set<String> undecided = new HashSet<>();

  /** The sync points that have failed, which does not resolve their findings. */
  private final Set<String> failed = new HashSet<>();

  /** The jobs and runs in which they have. */
  private final Set<Scope> failedScopes = new HashSet<>();

  /** The jobs and runs whose failures have all stopped counting. */
  private final Set<Scope> recovered = new HashSet<>();

  ProblemEnds(Map<String, Known> before, Diagnoses found, Health verdict, Instant now) {
    this.before = before;
    this.now = now;
    this.names = ShownNames.of(found.waits());
    verdict.forgotten().forEach(it -> recovered.add(it.run()));
    verdict.incidents().forEach(it -> recovered.remove(it.run()));
    for (AgentEntry agent : found.roster().agents()) {
      String place = place(Kind.AGENT, agent.name().label());
      fates.put(place, agent.canceled() ? " (canceled)" : "");
      agentNames.put(place, agent.name().asAgent());
    }
    found.waits().forEach(this::noteWait);
    found.agents().forEach(this::noteAgent);
    Team.among(found.waits()).forEach(this::noteTeam);
    for (Incident each : verdict.muted()) {
      Current problem = current(each, names);
      undecided.addAll(problem.places());
      problem.culprits().forEach(it -> undecided.add(it.place()));
    }
    for (Incident each : verdict.forgotten()) {
      current(each, names).places().forEach(it -> fates.put(it, " (a later run has succeeded)"));
    }
  }

  private void noteWait(WaitStatus wait) {
    String place = place(Kind.SYNC_POINT, wait.name().label());
    fates.put(place, fate(wait));
    if (wait.scope().isJob()) {
      // The program of a job is registered only while it is running or has failed.
      fates.putIfAbsent(
          place(Kind.AGENT, new ScopedName(Programs.AGENT, wait.scope()).label()), "");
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
    if (!recovered.contains(agent.worksIn())
        && (agent.concern() != AgentTrouble.Concern.NONE
            || failedScopes.contains(agent.worksIn()))) {
      String place = place(Kind.AGENT, agent.name().label());
      undecided.add(place);
      undecided.add(ProblemPlaces.quiet(place));
    }
  }

  /** A restart interrupts the silence of a team, but only a completed phase ends it. */
  private void noteTeam(Team team) {
    String phase = new ScopedName(team.phase(), team.scope()).label();
    String place = ProblemPlaces.quiet(place(Kind.SYNC_POINT, phase));
    Known earlier = before.get(place);
    if (earlier != null
        && team.running()
        && team.phaseBegan().filter(earlier.told()::isBefore).isEmpty()) {
      undecided.add(place);
    }
  }

  /**
   * Finishes the check, and returns a line for each reported problem that has ended.
   *
   * @param complete whether the check could read the whole store
   */
  List<String> finish(KnownProblems known, boolean complete) {
    known.keep(
        place ->
            undecided.contains(place)
                || failed.contains(subject(place))
                || (!complete && mayBeHidden(place)),
        now);
    return known.finish(now).entrySet().stream()
        .filter(it -> !it.getValue().message().isEmpty())
        .map(it -> line(it.getKey(), it.getValue()))
        .toList();
  }

  /** What has been removed from the store has not been resolved, but is over too. */
  private String line(String place, Known problem) {
    String what = shownSubject(place) + TOPIC + problem.message();
    // A program that was running has not been cleaned up, but has ended.
    if (ProblemPlaces.isQuiet(place) || !isGone(place)) {
      return "Resolved: " + what + fates.getOrDefault(place, "");
    }
    boolean agent = place.startsWith(place(Kind.AGENT, ""));
    return "No longer counts: " + what + (agent ? " (no longer registered)" : " (cleaned up)");
  }

  /** A busy team may be waiting at the same phase in every check, but in another round. */
  private boolean hasMovedOn(WaitStatus wait, String place) {
    Known earlier = before.get(place);
    return earlier != null
        && wait.phase()
            .flatMap(PhaseStatus::completedAt)
            .filter(earlier.told()::isBefore)
            .isPresent();
  }

  /** One damaged file must not keep the problems of all later runs in the state for good. */
  private boolean mayBeHidden(String place) {
    Known earlier = before.get(place);
    return isGone(place)
        && earlier != null
        && earlier.told().plus(ReportedReasons.LONGEST_DOUBT).isAfter(now);
  }

  /** Returns whether a sync point or an agent is no longer in the store. */
  private boolean isGone(String place) {
    return Stream.of(Kind.SYNC_POINT, Kind.AGENT)
            .anyMatch(kind -> place.startsWith(place(kind, "")))
        && !fates.containsKey(subject(place));
  }

  private String fate(WaitStatus wait) {
    if (wait.calledOff()) {
      return " (" + wait.standing().name().toLowerCase(Locale.ROOT) + ")";
    }
    SyncStatus point = wait.status();
    String when = point.endedAt().map(end -> " " + TimeText.ago(end, now)).orElse("");
    return point.outcome().map(outcome -> " (%s%s)".formatted(wait.word(), when)).orElse("");
  }

  /** The program of a job may be gone by now, so only its place says whose it was. */
  private String shownSubject(String place) {
    String subject = subject(place);
    String program = place(Kind.AGENT, Programs.AGENT + " ");
    if (subject.startsWith(program)) {
      return ShownNames.PROGRAM + " " + subject.substring(program.length());
    }
    Text agent = agentNames.get(subject);
    return agent == null ? subject : place(Kind.AGENT, names.show(agent).toString());
  }

  private static String subject(String place) {
    int topic = place.indexOf(TOPIC);
    return topic < 0 ? place : place.substring(0, topic);
  }
}
