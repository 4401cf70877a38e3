package io.agentsync.internal.inspect.health;

import io.agentsync.internal.evidence.Silence;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.history.GuestDrops;
import io.agentsync.internal.history.GuestDrops.Drop;
import io.agentsync.internal.inspect.Examination;
import io.agentsync.internal.inspect.Examination.Examined;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Severity;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.GuestEnds;
import io.agentsync.model.report.GuestPlace;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ProblemBuilder;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.TeamStanding;
import io.agentsync.model.text.Frames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the guests that their teams have dropped (SP-27). The journals of the phases say so, which
 * no restart can erase. They are read again only if what a report has read shows a sign of a drop,
 * so a healthy team costs nothing. An instance serves one report.
 */
final class DroppedGuests {
  /** How long a drop counts. The team has already done without the guest. */
  private static final Duration COUNTS_FOR = Duration.ofHours(1);

  /** This many drops with no whole round between them are an error. */
  private static final int REPEATED = 3;

  /** Bounds the archived journals that are read of each phase. Each has up to 128 rounds. */
  private static final int MOST_JOURNALS = 64;

  private record TeamName(Scope scope, List<String> phases) {}

  private final StoreView store;
  private final JobIndex jobs;
  private final Instant now;
  private final Set<TeamName> suspects = new LinkedHashSet<>();

  /** The guests that have lost their place, and have not left cleanly since. */
  private final Set<ScopedName> displaced = new HashSet<>();

  /** The dropped guests that have died or failed, and have not been restarted. */
  private final Map<ScopedName, AgentTrouble> down = new HashMap<>();

  DroppedGuests(StoreView store, JobIndex jobs, Instant now) {
    this.store = store;
    this.jobs = jobs;
    this.now = now;
  }

  /** Looks for signs of a drop among the waits and agents of one job or run, or outside them. */
  void add(Examined read) {
    Scope scope = SyncSpaces.scopeOf(read.space());
    for (Subject wait : read.subjects()) {
      Stream.concat(wait.past().lag().incomplete().stream(), wait.newest().stream())
          .filter(it -> it.completed() && isRecent(it.end().orElseThrow().at().wall()))
          .flatMap(it -> it.asPhase().stream())
          .filter(it -> !it.dropped().isEmpty())
          .forEach(it -> suspects.add(new TeamName(scope, it.state().phases())));
    }
    read.diagnoser().unfinishedAgents(scope).forEach(this::noteLostPlaces);
  }

  /**
   * A fast team soon rotates a drop out of its journals, but the guest's journal still hints at it.
   */
  private void noteLostPlaces(Biography agent) {
    ScopedName name = ScopedName.ofAgent(agent.name(), agent.scope());
    GuestPlace stay = null;
    for (Start start : agent.starts()) {
      for (AgentState.Change change : start.changes()) {
        Registration held = change.held();
        stay = held.guestPlace().orElse(stay);
        if (stay != null
            && (stay.standing() == TeamStanding.DROPPED
                || (stay.standing().isMember() && held.appliesTo(stay.phases())))) {
          displaced.add(name);
          if (isRecent(change.at().wall())) {
            suspects.add(new TeamName(agent.scope(), stay.phases()));
          }
        }
      }
      if (start.hasLeft()) {
        stay = null;
        displaced.remove(name);
      }
    }
  }

  /** Takes a troubled agent, and returns whether its only trouble is that it has been dropped. */
  boolean takeOver(AgentTrouble agent, List<Team> teams) {
    GuestPlace place = agent.teams().guest().orElse(null);
    if (place == null || !place.isDropped(agent.id(), agent.worksIn(), agent.died(), teams)) {
      return false;
    }
    down.put(agent.name(), agent);
    if (!place.phases().isEmpty() && isRecent(agent.endedAt().orElse(now))) {
      suspects.add(new TeamName(agent.worksIn(), place.phases()));
    }
    return true;
  }

  /**
   * Returns a problem for each guest that has been dropped. After an hour, it no longer counts
   * unless the guest is stuck, but it stays until the guest has completed a round or has gone.
   */
  List<HealthProblem> problems(Examination read, Roster roster, List<Team> teams) {
    Map<ScopedName, AgentEntry> agents = new HashMap<>();
    roster.agents().forEach(it -> agents.put(it.name(), it));
    Map<ScopedName, HealthProblem> found = new LinkedHashMap<>();
    for (TeamName team : suspects) {
      for (Drop drop : covers(team.scope) ? latestDrops(team) : List.<Drop>of()) {
        ScopedName name = ScopedName.ofAgent(drop.guest(), team.scope);
        AgentTrouble end = down.get(name);
        // An operator who excuses a guest needs no alarm about that, unless the guest stays down.
        if (isRecent(drop.at()) && (drop.byTeam() || end != null)) {
          HealthProblem problem = ofRecent(name, team.scope, drop, agents.get(name), teams);
          found.put(
              name, end != null && end.died() ? problem.toBuilder().trouble(end).build() : problem);
        }
      }
    }
    for (AgentEntry agent : roster.agents()) {
      boolean isOut = agent.isDropped(teams);
      if ((isOut || isRejoining(agent, teams)) && covers(agent.worksIn())) {
        HealthProblem known =
            found.computeIfAbsent(
                agent.name(), it -> problem(it, agent.worksIn(), Severity.INFO, "was dropped", ""));
        found.put(agent.name(), isOut ? ifStuck(agent, known, read) : known);
      }
    }
    return List.copyOf(found.values());
  }

  /** Returns whether a guest has come back after a drop, but has yet to complete a round. */
  private boolean isRejoining(AgentEntry agent, List<Team> teams) {
    if (!displaced.contains(agent.name())) {
      return false;
    }
    Team team = Team.ofMember(agent.name(), teams).orElse(null);
    return agent.application().isPresent()
        || (team != null && agent.guest().filter(it -> it.round() >= team.round()).isPresent());
  }

  private boolean covers(Scope scope) {
    return (jobs.covered().run().isEmpty() || jobs.covered().equals(scope))
        && jobs.cancellation(scope).isEmpty();
  }

  private List<Drop> latestDrops(TeamName team) {
    GuestDrops drops = new GuestDrops(team.phases);
    SyncPointReader reader = new SyncPointReader(store.fresh());
    List<JournalName> phases =
        team.phases.stream().map(SyncSpaces.syncPoints(team.scope)::journal).toList();
    try {
      phases.forEach(name -> reader.read(name).ifPresent(it -> drops.add(name.id(), it.state())));
      for (int newest = 1; newest <= MOST_JOURNALS && needsOlder(drops); newest *= 4) {
        for (JournalName name : phases) {
          reader.history(name, newest, it -> drops.add(name.id(), it));
        }
      }
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException _) {
      // The survey and the statistics report a journal that cannot be read.
    }
    return drops.latest();
  }

  private boolean needsOlder(GuestDrops drops) {
    return drops.knownSince().isAfter(now.minus(COUNTS_FOR))
        || drops.latest().stream()
            .anyMatch(
                it -> isRecent(it.at()) && it.inARow() < REPEATED && drops.mayHaveMore(it.guest()));
  }

  private boolean isRecent(Instant time) {
    return time.isAfter(now.minus(COUNTS_FOR));
  }

  private HealthProblem ofRecent(
      ScopedName name, Scope scope, Drop drop, @Nullable AgentEntry agent, List<Team> teams) {
    String ago = Phrases.since(drop.at(), now) + " ago";
    if (drop.inARow() >= REPEATED) {
      return problem(
          name,
          scope,
          Severity.ERROR,
          "keeps being dropped, and completes no round (latest %s)".formatted(ago),
          "Find out from its log why it hangs or dies. If it is only slow, raise the team's --drop-after or dropGuestsAfter.");
    }
    boolean isBack = agent != null && !agent.isDropped(teams) && !agent.stopped();
    return problem(
        name,
        scope,
        Severity.WARNING,
        "%swas dropped by its team from %s in round %d, %s"
            .formatted(
                down.containsKey(name) && down.get(name).died() ? "died, and " : "",
                drop.phase(),
                drop.round(),
                ago),
        isBack
            ? "It has been restarted or has applied again. The warning ends an hour after the drop."
            : GuestEnds.AFTER_DROP);
  }

  /** Returns the problem of a guest that has not applied again, or says where it is stuck. */
  private HealthProblem ifStuck(AgentEntry agent, HealthProblem known, Examination read) {
    AgentInfo info = agent.info();
    if (agent.isUnhealthy() || info.status() == AgentStatus.INACTIVE) {
      return known;
    }
    Activities found = read.activities(List.of(agent.name()));
    Optional<AgentActivity> activity = Optional.ofNullable(found.byAgent().get(agent.name()));
    Silence silence = new Silence(now, _ -> found.sleeps());
    Instant since = silence.since(List.of(info), _ -> activity, List.of()).orElse(null);
    if (since == null) {
      return known;
    }
    // A service may keep an agent from join() for good, but a block or an execution has to end.
    boolean isHung =
        silence.isHang(since, Duration.ZERO, Stream.of(read.sample(agent.name())))
            && activity.flatMap(AgentActivity::thread).stream()
                .noneMatch(it -> Frames.areOutsideLibrary(it.frames()));
    if (!known.counts() && !isHung) {
      return known;
    }
    return problem(
        agent.name(),
        agent.worksIn(),
        known.counts() ? known.severity() : Severity.WARNING,
        "was dropped by its team, has not applied again, and has made no progress for "
            + Phrases.since(since, now)
            + activity.flatMap(Silence::evidence).map("; "::concat).orElse(""),
        "No team is waiting for it. If it is stuck, stop its process, and restart it.");
  }

  private static HealthProblem problem(
      ScopedName guest, Scope scope, Severity severity, String message, String remedy) {
    return new ProblemBuilder(
            HealthProblem.Type.DROPPED_GUEST, guest, severity, Text.quote(message, message))
        .remedy(Text.of(remedy))
        .run(scope)
        .stuck(List.of(guest))
        .build();
  }
}
