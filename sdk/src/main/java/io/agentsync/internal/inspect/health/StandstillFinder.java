package io.agentsync.internal.inspect.health;

import io.agentsync.internal.diagnosis.rules.Present;
import io.agentsync.internal.evidence.Silence;
import io.agentsync.internal.inspect.Examination;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentActivity.Step;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Names;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncState;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.GuestApplication;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ProblemBuilder;
import io.agentsync.model.report.QuietTeam;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the running agents and the teams that make no progress while nobody is waiting for them. An
 * instance serves one report.
 */
final class StandstillFinder {

  private final Examination read;
  private final Instant now;
  private final Silence silence;
  private final Sleeps sincePhasesBegan;
  private final List<AgentEntry> running;
  private final Map<ScopedName, AgentActivity> activities;
  private final List<WaitStatus> waits;
  private final List<Team> teams;
  private final List<QuietTeam> quietTeams = new ArrayList<>();

  StandstillFinder(
      Examination read,
      Roster roster,
      Scope covered,
      List<WaitStatus> waits,
      List<Team> known,
      Instant now) {
    this.read = read;
    this.now = now;
    this.waits = waits;
    this.running =
        roster.agents().stream()
            .filter(it -> covered.run().isEmpty() || covered.equals(it.worksIn()))
            .filter(StandstillFinder::isRunning)
            .toList();
    Activities found = read.activities(running.stream().map(AgentEntry::name).toList());
    this.activities = found.byAgent();
    this.silence = new Silence(now, any -> found.sleeps());
    this.teams = new ArrayList<>(known);
    teams.addAll(teamsBeforeFirstArrival());
    this.sincePhasesBegan =
        read.sleepsSince(teams.stream().flatMap(it -> it.phaseStart().stream()).toList());
  }

  private List<Team> teamsBeforeFirstArrival() {
    record Key(Scope scope, List<String> phases) {}
    Map<Key, Map<String, Duration>> timeouts = new LinkedHashMap<>();
    for (AgentEntry agent : running) {
      Application team = read.newTeamOf(agent.name()).orElse(null);
      if (team != null
          && team.standing().isMember()
          && among(teams, agent.worksIn(), team.phases()).isEmpty()) {
        timeouts
            .computeIfAbsent(new Key(agent.worksIn(), team.phases()), any -> new HashMap<>())
            .put(agent.name().id(), team.timeout());
      }
    }
    List<Team> found = new ArrayList<>();
    timeouts.forEach((key, members) ->
        found.add(
            Team.beforeFirstArrival(
                key.scope(), key.phases(), members.keySet(), Collections.max(members.values()))));
    return found;
  }

  private static boolean isRunning(AgentEntry agent) {
    return !agent.canceled()
        && agent.info().liveness() != Liveness.DEAD
        && agent.info().status() != AgentStatus.INACTIVE;
  }

  /** Lists the most informative problems first: deadlocks, then silences, then overdue steps. */
  List<HealthProblem> problems(List<HealthProblem> quietPrograms) {
    List<HealthProblem> stuck = new ArrayList<>();
    for (AgentEntry agent : running) {
      AgentActivity activity = activities.get(agent.name());
      if (activity != null) {
        deadlocked(agent, activity).or(() -> overdue(agent, activity)).ifPresent(stuck::add);
      }
    }
    Set<ScopedName> described =
        stuck.stream().map(HealthProblem::scopedName).collect(Collectors.toSet());
    return Stream.of(
            stuck.stream().filter(it -> it.type() == HealthProblem.Type.DEADLOCKED),
            quietPrograms.stream(),
            teams(described).stream(),
            stuck.stream().filter(it -> it.type() == HealthProblem.Type.OVERDUE),
            applicants().stream())
        .flatMap(it -> it)
        .toList();
  }

  /** Returns the teams that {@link #problems} has found to be quiet. */
  List<QuietTeam> quietTeams() {
    return quietTeams;
  }

  private static ProblemBuilder stuck(
      HealthProblem.Type type, AgentEntry agent, Severity severity, Text message, String remedy) {
    return new ProblemBuilder(type, agent.name(), severity, message)
        .remedy(Text.of(remedy))
        .run(agent.worksIn())
        .stuck(List.of(agent.name()));
  }

  private static Optional<HealthProblem> deadlocked(AgentEntry agent, AgentActivity activity) {
    String remedy =
        agent.together()
            ? "Fix the order in which its threads take their locks, stop the process, and run the program again."
            : "Restart it, and fix the order in which its threads take their locks.";
    return activity
        .thread()
        .filter(it -> it.state() == ThreadEvidence.State.DEADLOCKED)
        .map(it ->
            stuck(
                    HealthProblem.Type.DEADLOCKED,
                    agent,
                    Severity.ERROR,
                    Text.quote(it.describe(), "its thread is deadlocked"),
                    remedy)
                .build());
  }

  private Optional<HealthProblem> overdue(AgentEntry agent, AgentActivity activity) {
    Instant end = silence.announcedEnd(activity).orElse(now);
    if (!end.isBefore(now) || Silence.isWaiting(agent.info())) {
      return Optional.empty();
    }
    Step step = activity.step().orElseThrow();
    if (hasArrivedSince(step.since(), agent)) {
      return Optional.empty();
    }
    String message =
        "has overrun the %s that it announced for \"%s\" by %s%s"
            .formatted(
                Phrases.time(step.expected().orElseThrow()),
                CauseFacts.line(step.action()),
                Phrases.since(end, now),
                Silence.evidence(activity).map("; "::concat).orElse(""));
    String summary =
        "has overrun the %s that it announced for a step by %s"
            .formatted(Phrases.time(step.expected().orElseThrow()), Phrases.since(end, now));
    // Any other agent may be a service that has finished its request, and is idle.
    boolean hasToFinish = agent.worksIn().isJob() || Team.ofMember(agent.name(), teams).isPresent();
    boolean hung =
        hasToFinish
            && !hasLedSince(step.since(), agent)
            && silence.isHang(activity, read.sample(agent.name()));
    String remedy =
        "If it is stuck, remove what is blocking it, or "
            + (agent.together() ? "stop the process and run the program again." : "restart it.");
    return Optional.of(
        stuck(
                HealthProblem.Type.OVERDUE,
                agent,
                Severity.INFO,
                Text.quote(message, summary),
                remedy)
            .since(Optional.of(end))
            .hung(hung)
            .build());
  }

  /** An arrival ends a step, but a busy agent records it only at the sync point. */
  private boolean hasArrivedSince(Instant time, AgentEntry agent) {
    String id = agent.info().agentId();
    return waits.stream()
            .filter(it -> ScopedName.ofAgent(id, it.scope()).equals(agent.name()))
            .map(WaitStatus::status)
            .filter(it -> it.arrived().contains(id))
            .anyMatch(it -> it.endedAt().orElse(now).isAfter(time))
        || Team.ofMember(agent.name(), teams)
            .filter(it -> !it.leftOut().contains(id))
            .flatMap(Team::phaseBegan)
            .filter(time::isBefore)
            .isPresent();
  }

  /** An agent that has led a gather, or a program that has run a stage, has probably moved on. */
  private boolean hasLedSince(Instant time, AgentEntry agent) {
    String id = agent.info().agentId();
    return waits.stream()
        .filter(it -> ScopedName.ofAgent(id, it.scope()).equals(agent.name()))
        .filter(it ->
            Programs.standsForProgram(id)
                || it.gather().filter(gather -> gather.leads().contains(id)).isPresent())
        .map(WaitStatus::status)
        .flatMap(it -> Stream.concat(it.startedAt().stream(), it.endedAt().stream()))
        .anyMatch(time::isBefore);
  }

  /** Returns the applicants whose teams are not running. That is a warning after their timeouts. */
  private List<HealthProblem> applicants() {
    Map<Scope, List<Team>> cleanedUp = new HashMap<>();
    List<HealthProblem> stranded = new ArrayList<>();
    for (AgentEntry agent : running) {
      GuestApplication application = agent.application().orElse(null);
      if (application == null) {
        continue;
      }
      Instant since =
          read.sleepsSince(List.of(application.since())).skipSince(application.since().wall());

      Scope scope = agent.worksIn();
      List<String> phases = application.phases();
      Set<String> members =
          among(teams, scope, phases)
              .or(() ->
                  among(
                      cleanedUp.computeIfAbsent(scope, it -> read.cleanedUpTeams(it, waits)),
                      scope,
                      phases))
              .map(Team::everyone)
              .orElse(Set.of());
      if (!mayBeRunning(members, scope, phases)) {
        stranded.add(
            stranded(
                agent,
                since,
                Team.beforeFirstArrival(scope, phases, members, application.timeout())));
      }
    }
    return stranded;
  }

  private HealthProblem stranded(AgentEntry agent, Instant since, Team team) {
    boolean isNew = team.members().isEmpty();
    String message =
        "has been waiting for %s to join the phases %s as a guest, but %s"
            .formatted(
                Phrases.since(since, now),
                Phrases.some(team.phases()),
                isNew
                    ? "no team has arrived at those phases"
                    : "no member of the team of " + Phrases.some(team.members()) + " is running");
    String remedy =
        isNew
            ? "Start the team's named members. If they are running, restart the guest with the team's phases, job and store."
            : "Start the team. If it has finished, stop the guest.";
    Severity severity =
        Duration.between(since, now).compareTo(team.timeout()) < 0
            ? Severity.INFO
            : Severity.WARNING;
    return stuck(
            HealthProblem.Type.APPLICANT, agent, severity, Text.quote(message, message), remedy)
        .team(team)
        .stoppedAt(lastSign(team.members(), team.scope()))
        .build();
  }

  private static Optional<Team> among(List<Team> teams, Scope scope, List<String> phases) {
    return teams.stream()
        .filter(it -> it.scope().equals(scope) && it.phases().equals(phases))
        .findFirst();
  }

  /** Until a team's first arrival, the store knows its phases, but not who its members are. */
  private boolean mayBeRunning(Set<String> members, Scope scope, List<String> phases) {
    Stream<AgentEntry> here = running.stream().filter(it -> it.worksIn().equals(scope));
    return members.isEmpty()
        ? here.anyMatch(it -> it.application().isEmpty()) && read.isPhase(scope, phases.get(0))
        : here.anyMatch(it -> members.contains(it.name().id()));
  }

  private Optional<Instant> lastSign(Set<String> members, Scope scope) {
    return read
        .withHistories(members.stream().map(it -> ScopedName.ofAgent(it, scope)).toList())
        .stream()
        .map(Biography::lastSign)
        .max(Comparator.naturalOrder());
  }

  /** A member that is also in a subset counts for its whole team only. */
  private List<HealthProblem> teams(Set<ScopedName> described) {
    Map<Team, List<AgentEntry>> members = new LinkedHashMap<>();
    for (AgentEntry agent : running) {
      Team.ofMember(agent.name(), teams)
          .filter(it -> it.scope().equals(agent.worksIn()) && it.waitingSince().isEmpty())
          .ifPresent(it -> members.computeIfAbsent(it, any -> new ArrayList<>()).add(agent));
    }
    List<HealthProblem> quiet = new ArrayList<>();
    members.forEach((team, its) -> quiet(team, its, described).ifPresent(quiet::add));
    return quiet;
  }

  private Optional<HealthProblem> quiet(
      Team team, List<AgentEntry> members, Set<ScopedName> described) {
    Function<String, Optional<AgentActivity>> activity =
        id -> Optional.ofNullable(activities.get(ScopedName.ofAgent(id, team.scope())));
    List<AgentInfo> infos = members.stream().map(AgentEntry::info).toList();
    Set<String> names = Names.sorted(infos.stream().map(AgentInfo::agentId).toList());
    Instant since =
        silence
            .since(
                infos,
                activity,
                team.phaseBegan().map(sincePhasesBegan::skipSince).stream().toList())
            .orElse(null);
    if (since == null) {
      return Optional.empty();
    }
    List<Biography> down = downMembers(team, names);
    QuietTeam quiet =
        new QuietTeam(team, Names.sorted(down.stream().map(Biography::name).toList()));
    quietTeams.add(quiet);
    // A member that has started since another went down may only be looking for that member.
    List<String> mayBeStuck =
        members.stream()
            .filter(it -> !described.contains(it.name()))
            .map(AgentEntry::info)
            .filter(
                it -> down.stream().noneMatch(gone -> Present.hasStartedSince(gone.lastSign(), it)))
            .map(AgentInfo::agentId)
            .toList();
    String first = names.iterator().next();
    String message =
        "the team of %s has been quiet for %s in round %d, and no member is waiting%s"
            .formatted(
                Phrases.some(team.members()),
                Phrases.since(since, now),
                team.round(),
                activity
                    .apply(first)
                    .flatMap(Silence::evidence)
                    .map(("; " + first + ": ")::concat)
                    .orElse(""));
    boolean hung =
        silence.isHang(since, team.timeout(), members.stream().map(it -> read.sample(it.name())));
    return Optional.of(
        new ProblemBuilder(
                HealthProblem.Type.QUIET_TEAM,
                new ScopedName(team.phase(), team.scope()),
                Severity.INFO,
                Text.quote(message))
            .remedy(Text.of(remedy(quiet, mayBeStuck, hung)))
            .since(Optional.of(since))
            .hung(hung)
            .stuck(names.stream().map(it -> ScopedName.ofAgent(it, team.scope())).toList())
            .build());
  }

  private static String remedy(QuietTeam quiet, List<String> mayBeStuck, boolean hung) {
    String onDown = quiet.advice().orElse(null);
    if (onDown == null) {
      return "If the members are stuck, remove what is blocking them, or restart them."
          + (hung ? " If they are idle, let them announce their pause, or close them." : "");
    }
    return mayBeStuck.isEmpty()
        ? onDown
        : onDown
            + " If "
            + Phrases.some(NameOrder.sorted(mayBeStuck))
            + (mayBeStuck.size() == 1
                ? " is stuck, remove what is blocking it, or restart it."
                : " are stuck, remove what is blocking them, or restart them.");
  }

  /**
   * Returns the named members whose stop or death is on record, and that their team may still need.
   * It can do without a guest.
   */
  private List<Biography> downMembers(Team team, Set<String> present) {
    List<ScopedName> absent =
        team.members().stream()
            .filter(it -> !present.contains(it))
            .map(it -> ScopedName.ofAgent(it, team.scope()))
            .toList();
    if (absent.isEmpty()) {
      return List.of();
    }
    // All runs share their agents, so an agent of that name may have moved on to another run.
    List<Biography> members =
        read.withHistories(absent).stream()
            .filter(it -> it.latest().run().equals(team.scope().run()))
            .toList();
    // Only a member's return shows that a team has finished. The others may be closing down.
    if (members.stream().anyMatch(it -> it.latest().hasReturned())) {
      return List.of();
    }
    return members.stream()
        .filter(it -> isDown(it) && !haveContinuedWithout(it, team, present))
        .toList();
  }

  private static boolean isDown(Biography member) {
    return switch (member.ending()) {
      case Ending.Stopped _, Ending.Failed _, Ending.PassedOn _ -> true;
      case Ending.Exited it -> it.inRun();
      case Ending.Died it -> !it.idle();
      case Ending.Running _, Ending.Finished _, Ending.Removed _, Ending.Replaced _ -> false;
    };
  }

  /** The others may have excused the member, or formed a smaller team with other phases. */
  private boolean haveContinuedWithout(Biography member, Team team, Set<String> present) {
    Instant ended = member.lastSign();
    return waits.stream()
        .filter(it -> it.scope().equals(team.scope()) && it.countsAs(SyncState.COMPLETED))
        .map(WaitStatus::status)
        .filter(it -> it.arrived().containsAll(present) && !it.arrived().contains(member.name()))
        .anyMatch(it -> it.endedAt().filter(ended::isBefore).isPresent());
  }
}
