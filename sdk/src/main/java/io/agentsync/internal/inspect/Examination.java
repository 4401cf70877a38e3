package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Diagnoser;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.RelatedSyncPoints;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.evidence.Teams;
import io.agentsync.internal.evidence.WaitEvidence;
import io.agentsync.internal.inspect.SubjectReader.InSpace;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads spaces and finds their causes. If one is an alarm, reads the sync points and the agents
 * again. An alarm counts only if its waits were there both before and after that read (SP-22). The
 * runs of a remote store go through each of these steps together.
 */
public final class Examination {

  /** How often to read again before leaving out an alarm whose waits keep changing. */
  private static final int MOST_CONFIRMATIONS = 3;

  /** Bounds the number of runs whose sync points are in memory at the same time. */
  private static final int RUNS_AT_ONCE = 4096;

  private final StoreView store;
  private final TimeSource time;
  private final SpaceReader reader;
  private final JobIndex jobs;
  private final FormerWorkers former;
  private final Registries agents;
  private final RelatedSyncPoints runs;

  /** Reads the sync points of some spaces from the given view of the store. */
  public interface SpaceReader {
    List<InSpace> read(StoreView view, List<Space> spaces);
  }

  /** The sync points of a space with their causes, and the reasons why some are not among them. */
  public record Examined(
      Space space,
      List<Subject> subjects,
      List<Problem> problems,
      Diagnoser diagnoser,
      List<Explanation> causes) {

    private List<Explanation> alarms() {
      return causes.stream().filter(WaitEvidence::needsConfirmation).toList();
    }

    private Examined without(List<Explanation> doubtful) {
      List<Explanation> confirmed = causes.stream().filter(it -> !doubtful.contains(it)).toList();
      return new Examined(space, subjects, problems, diagnoser, confirmed);
    }
  }

  public Examination(
      StoreView store, TimeSource time, JobIndex jobs, FormerWorkers former, SpaceReader reader) {
    this.former = former;
    this.jobs = jobs;
    this.store = store.whole();
    this.time = time;
    this.reader = reader;
    this.agents = new Registries(this.store, time);
    this.runs = jobs.related(this.store, time);
  }

  /** Passes on the result for each space, in the given order. */
  public void examine(List<Space> spaces, Consumer<Examined> each) {
    for (List<Space> group : store.groups(spaces, RUNS_AT_ONCE)) {
      examineTogether(group).values().forEach(each);
    }
  }

  /** Returns the registered agents, without reading any registry a second time. */
  public Roster roster() {
    return agents.roster(jobs.registries(), former, jobs::isCanceled);
  }

  /** Returns a collector that judges waits by the agents of the {@link #roster}. */
  public WhereaboutsCollector whereabouts() {
    return new WhereaboutsCollector(agents);
  }

  /** Returns the activities of some agents of the {@link #roster}. */
  public Activities activities(List<ScopedName> names) {
    return agents.activities(names);
  }

  /** Returns the sample that describes an agent of the {@link #roster}. */
  public Optional<Sampled> sample(ScopedName agent) {
    return agents.in(SyncSpaces.syncPoints(agent.scope())).sample(agent.id());
  }

  /** Returns the team that an agent of the {@link #roster} has joined last. */
  public Optional<Application> newTeamOf(ScopedName agent) {
    return agents
        .in(SyncSpaces.syncPoints(agent.scope()))
        .registration(agent.id())
        .flatMap(it -> it.reported().newTeam());
  }

  /** Returns some agents with their earlier registrations, without those that never had any. */
  public List<Biography> withHistories(List<ScopedName> names) {
    agents.prefetch(names);
    return names.stream().map(agents::biography).filter(it -> !it.isEmpty()).toList();
  }

  /** Measures how long the machine has slept since some events. */
  public Sleeps sleepsSince(List<Moment> events) {
    return Sleeps.between(events, time.now());
  }

  /** Returns the teams of a run, or of no run, that have no phase among the given waits. */
  public List<Team> cleanedUpTeams(Scope scope, List<WaitStatus> waits) {
    return Teams.cleanedUp(store, scope, waits, agents.in(SyncSpaces.syncPoints(scope)));
  }

  /** Returns whether a member has begun to join a team with a phase, even if it has not arrived. */
  public boolean isPhase(Scope scope, String syncId) {
    return agents.in(SyncSpaces.syncPoints(scope)).isPhase(scope, syncId);
  }

  /** Returns the agents that all runs share, which are read now unless a space has needed them. */
  public AgentFacts sharedAgents() {
    Space outside = SyncSpaces.syncPoints(Scope.NONE);
    return agents.withAllOf(List.of(outside)).in(outside);
  }

  Examined examine(Space space) {
    return examineTogether(List.of(space)).values().iterator().next();
  }

  private Map<Space, Examined> examineTogether(List<Space> spaces) {
    Registries before = agents.withAllOf(spaces, former);
    Map<Space, Examined> found = explain(reader.read(store, spaces), before);
    Map<Space, List<Explanation>> doubtful = new LinkedHashMap<>();
    found.forEach((space, read) -> doubtful.put(space, read.alarms()));
    doubtful.values().removeIf(List::isEmpty);
    for (int i = 0; i < MOST_CONFIRMATIONS && !doubtful.isEmpty(); i++) {
      Map<Space, Examined> again = examineAgain(List.copyOf(doubtful.keySet()));
      StoreView afterwards = store.fresh().prefetch(alarmingSyncPoints(again));
      again.forEach((space, read) -> {
        Examined earlier = Objects.requireNonNull(found.put(space, read));
        doubtful.put(space, unconfirmed(earlier, read, WaitEvidence.fresh(afterwards, space)));
      });
      doubtful.values().removeIf(List::isEmpty);
    }
    found.replaceAll((space, read) -> read.without(doubtful.getOrDefault(space, List.of())));
    return found;
  }

  private Map<Space, Examined> examineAgain(List<Space> spaces) {
    store.refresh();
    runs.refresh(agent -> true);
    List<InSpace> read = reader.read(store, spaces);
    // From a remote store, all agents together take fewer requests than a few, one at a time.
    return explain(
        read,
        store
            .readAhead(() -> new Registries(store, time).withAllOf(spaces, former))
            .orElseGet(() -> agents.again(spaces)));
  }

  private Map<Space, Examined> explain(List<InSpace> spaces, Registries facts) {
    Map<Space, Examined> found = new LinkedHashMap<>();
    for (InSpace read : spaces) {
      Diagnoser diagnoser =
          new Diagnoser(
                  read.subjects(), facts.in(read.space()), runs.otherRuns(read.space()), time.now())
              .knowing(jobs.cancellation(SyncSpaces.scopeOf(read.space())));
      found.put(
          read.space(),
          new Examined(
              read.space(), read.subjects(), read.problems(), diagnoser, diagnoser.causes()));
    }
    return found;
  }

  private static List<JournalName> alarmingSyncPoints(Map<Space, Examined> spaces) {
    List<JournalName> names = new ArrayList<>();
    spaces.forEach((space, read) ->
        read.alarms().stream()
            .flatMap(alarm -> alarm.syncIds().stream())
            .forEach(id -> names.add(space.journal(id))));
    return names;
  }

  private static List<Explanation> unconfirmed(
      Examined earlier, Examined read, WaitEvidence after) {
    WaitEvidence before = WaitEvidence.of(earlier.subjects());
    WaitEvidence during = WaitEvidence.of(read.subjects());
    return read.alarms().stream()
        .filter(cause -> !during.confirms(cause, before) || !during.confirms(cause, after))
        .toList();
  }
}
