package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.rules.Present;
import io.agentsync.internal.evidence.JobSilence.NextRun;
import io.agentsync.internal.follow.ActivityReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.ArrivalProcesses;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.ActivityRecord.Queued;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a diagnosis knows of the agents in one of the {@link Registries}. This class is not
 * thread-safe.
 */
public final class AgentFacts implements Facts.Registry {

  private final Registries all;
  private final Scope scope;
  private final StoreView store;
  private final TimeSource time;
  private final SignsOfLifeReader statuses;
  private final ActivityReader activities;
  private final Map<String, Optional<AgentInfo>> agents = new TreeMap<>();
  private final Map<String, Biography> biographies = new HashMap<>();
  private final Set<Problem> problems = new LinkedHashSet<>();
  private WholeRegistry whole;
  private @Nullable Set<String> names;
  private @Nullable Set<String> listed;
  private boolean namesAreOld;

  AgentFacts(
      Registries all, Scope scope, StoreView store, TimeSource time, SignsOfLifeReader statuses) {
    this.all = all;
    this.scope = scope;
    this.store = store;
    this.time = time;
    this.statuses = statuses;
    this.activities = new ActivityReader(store, time, scope);
    this.whole = new WholeRegistry(scope);
  }

  Scope scope() {
    return scope;
  }

  JournalName journal(String id) {
    return AgentJournals.in(scope).journal(id);
  }

  public WholeRegistry whole() {
    return whole;
  }

  /** Takes all agents. */
  void take(RegistrySurvey survey) {
    for (AgentInfo agent : survey.agents()) {
      Registration held = all.registration(journal(agent.agentId())).orElseThrow();
      agents.put(agent.agentId(), held.stopped() ? Optional.empty() : Optional.of(agent));
      whole.addRegistered(agent, held);
    }
    names = Set.copyOf(agents.keySet());
    survey.problems().stream().filter(problem -> !problem.unused()).forEach(problems::add);
  }

  void continueFrom(AgentFacts earlier) {
    names = earlier.names;
    namesAreOld = true;
    whole = earlier.whole;
    problems.addAll(earlier.problems);
  }

  void note(Problem problem) {
    problems.add(problem);
  }

  @Override
  public Optional<AgentInfo> agent(String id) {
    return names != null && !namesAreOld && !names.contains(id)
        ? Optional.empty()
        : agents.computeIfAbsent(id, any -> all.agent(journal(id)));
  }

  @Override
  public Optional<Registration> registration(String id) {
    return agent(id)
        .flatMap(any -> all.registration(journal(id)))
        .or(() -> Facts.Registry.super.registration(id));
  }

  @Override
  public Biography biography(String id) {
    return biographies.computeIfAbsent(
        id,
        _ -> {
          Optional<AgentInfo> probed = agent(id);
          return all.biography(journal(id)).with(probed);
        });
  }

  @Override
  public ErrorDetail printed(String id, Instant at) {
    return agent(id)
        .filter(it -> !Present.hasStartedSince(at, it))
        .or(() -> at.equals(Instant.MAX) ? Optional.empty() : biography(id).asOf(at).info())
        .map(it -> activities(id).printed(it, at))
        .orElse(ErrorDetail.NONE);
  }

  @Override
  public Optional<AgentActivity> activity(String id) {
    return agent(id).flatMap(it -> activities(id).of(it, all.registration(journal(id))));
  }

  @Override
  public List<Moment> moments(String id) {
    return activities.moments(id);
  }

  @Override
  public Optional<Sampled> sample(String id) {
    return activities(id).sample(id);
  }

  @Override
  public Optional<Sampled> sampleAtEnd(String id) {
    return sampleBeforeEnd(biography(id), Instant.MAX);
  }

  Optional<Sampled> sampleBeforeEnd(Biography agent, Instant then) {
    return agent
        .latestIfAny()
        .flatMap(Start::beforeError)
        .flatMap(held -> activities(agent.name()).sample(agent.name(), held, then));
  }

  ActivityReader activities() {
    return activities;
  }

  ActivityReader activities(String id) {
    if (all.isExpected(journal(id))) {
      activities.prefetch(List.of(id));
    }
    return activities;
  }

  @Override
  public boolean hasRejoinedSinceWorkingWith(String id, String departed) {
    if (agent(id).isEmpty()) {
      return false;
    }
    Instant since = registration(departed).map(it -> it.since().wall()).orElse(Instant.MAX);
    // A block that throws is deregistered, but has failed like any other agent.
    return biography(id).starts().stream()
        .anyMatch(it ->
            it.thrown().isEmpty() && it.leftAt().filter(left -> !left.isBefore(since)).isPresent());
  }

  @Override
  public boolean wasCreatedByWaiter(Scope where, String id) {
    return all.wasCreatedByWaiter(where, id);
  }

  @Override
  public boolean isStopped(AgentInfo agent) {
    return agent.process().filter(ProcessTable::isStopped).isPresent();
  }

  @Override
  public boolean hasLostItsExec(AgentInfo agent) {
    return agent.liveness() == Liveness.SUSPECT
        && all.registration(journal(agent.agentId()))
            .filter(held -> AgentLiveness.hasLostItsExec(held, statuses.probe(held), time.now()))
            .isPresent();
  }

  @Override
  public Set<String> names() {
    if (names == null) {
      names = listNames();
    }
    return names;
  }

  Set<String> listNames() {
    if (listed == null) {
      listed = readNames();
    }
    return listed;
  }

  private Set<String> readNames() {
    Space space = AgentJournals.in(scope);
    // Looking for strays, as a survey does, would mean looking at every run and job.
    return Stream.concat(store.tombstones(space).stream(), store.list(space).stream())
        .map(JournalName::id)
        .collect(Collectors.toSet());
  }

  /** Returns whether the registry still has the names that were read, if any were. */
  boolean hasSameNames() {
    return names == null || names.equals(readNames());
  }

  @Override
  public List<AgentInfo> proposing() {
    return whole.proposing();
  }

  @Override
  public List<Problem> problems() {
    return List.copyOf(problems);
  }

  /** Returns the agents that a diagnosis has asked about. */
  Map<String, Optional<AgentInfo>> asked() {
    return agents;
  }

  ArrivalProcesses arrivals() {
    return statuses.ofArrivals();
  }

  @Override
  public Facts.SessionProcess processOf(String session) {
    return all.read(
        List.of(),
        () ->
            statuses
                .watched(statuses.ofArrivals().latest(session))
                .map(it -> new Facts.SessionProcess(stateOf(it), statuses.process(session)))
                .orElse(new Facts.SessionProcess(LastProcess.ENDED, Optional.empty())),
        Facts.SessionProcess.UNKNOWN);
  }

  private static LastProcess stateOf(SessionInfo session) {
    return switch (session.life()) {
      case ALIVE -> LastProcess.RUNNING;
      case DEAD -> session.ended().isPresent() ? LastProcess.ENDED : LastProcess.KILLED;
      case UNKNOWN -> LastProcess.UNKNOWN;
    };
  }

  @Override
  public Set<String> died(Generation generation) {
    return generation.died(this::isDead);
  }

  @Override
  public boolean isPhase(Scope where, String syncId) {
    return all.read(
        List.of(),
        () -> PhaseMarks.contains(store, SyncSpaces.syncPoints(where).journal(syncId)),
        false);
  }

  /** Returns the running callers that are waiting for the name of a job's program. */
  List<NextRun> runsBehind(String program, Moment now) {
    List<Queued> queued = activities(program).queued(program);
    return all.read(
        List.of(journal(program)),
        () -> {
          statuses.prefetch(queued.stream().map(Queued::session).toList());
          return queued.stream()
              .flatMap(it ->
                  statuses.ofArrivals().living(List.of(it.session())).stream()
                      .map(process -> new NextRun(process, Sleeps.skip(it.since(), now))))
              .toList();
        },
        List.of());
  }

  /**
   * Returns the last sign of life in a start: its last record, or a later heartbeat if the store
   * still has the session that noted it.
   */
  Moment lastSign(String id, Start start) {
    Registration held = start.last();
    Moment last = statuses.of(id, held).lastSeen(held);
    // The last change may be the head of a rotated journal, which has an older time.
    for (AgentState.Change change : start.changes()) {
      if (change.at().elapsedUntil(last).isZero()) {
        last = change.at();
      }
    }
    return last;
  }

  boolean isDead(String session) {
    return arrivals().isDead(session);
  }
}
