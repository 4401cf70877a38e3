package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.AwaitingThread;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.AwaitsOwnResult;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.MisspeltAgent;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.MisspeltGather;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.NotStartedAgain;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.OtherRun;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Queued;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Unstarted;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.text.NearNames;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Rules for a worker that is missing from a gather. None of them applies at a sync point. */
public final class GatherRules {

  private GatherRules() {}

  /** Applies if the worker is itself waiting as a lead. Another thread may still deliver for it. */
  static Optional<Absence> awaitsItself(MissingAgent worker) {
    if (worker.at().gather().isEmpty() || !worker.here().arrived().contains(worker.id())) {
      return Optional.empty();
    }
    return Optional.of(worker.info(new AwaitsOwnResult()));
  }

  /** Applies if a fan-out in a running process has marked the worker as queued. */
  static Optional<Absence> awaitsThread(MissingAgent worker) {
    return worker
        .registered()
        .filter(it -> it.liveness() != Liveness.DEAD && it.liveness() != Liveness.SUSPECT)
        .filter(it ->
            it.status() == AgentStatus.INACTIVE && it.metadata().containsKey(AgentInfo.QUEUED))
        .map(any -> worker.info(new AwaitingThread(workersAhead(worker))));
  }

  /** In a queue that moves, there are moments between two workers in which none is running. */
  private static long workersAhead(MissingAgent worker) {
    Instant recently = worker.at().now().minus(Present.REACTION);
    boolean moving =
        worker
            .at()
            .gather()
            .flatMap(Gather::lastWork)
            .filter(it -> worker.at().skipSleep(it).isAfter(recently))
            .isPresent();
    return Math.max(worker.runningWorkers(), moving ? 1 : 0);
  }

  /**
   * Applies if the worker has ended, and has not been started since the gather was reopened
   * (JOB-7).
   */
  static Optional<Absence> endedInEarlierAttempt(MissingAgent worker) {
    Gather attempt = worker.at().gather().orElse(null);
    if (attempt == null
        || attempt.number() == Gather.NUMBER
        || !hasNotStarted(worker)
        || !worker.at().hasEnded(worker.id())) {
      return Optional.empty();
    }
    return worker
        .registered()
        .map(AgentInfo::lastSeen)
        .or(worker::leftAt)
        .filter(ended -> !ended.isAfter(attempt.openedAt().wall()))
        .map(ended -> afterEarlierWork(worker, LastSign.NONE.withTime(ended), Optional.empty()));
  }

  /** Applies if a worker with a similar name has started or delivered instead (G-8). */
  static Optional<Absence> underAnotherName(MissingAgent worker) {
    if (!hasNotStarted(worker) || worker.isAtWork()) {
      return Optional.empty();
    }
    return strangers(worker).known().stream()
        .filter(other -> NearNames.sameSpelling(worker.id(), other))
        .min(Comparator.naturalOrder())
        .map(other -> worker.warning(new MisspeltAgent(other, false)));
  }

  /** Applies if the worker has used a similar ID, for which there is no lead. */
  static Optional<Absence> underAnotherId(MissingAgent worker) {
    String id = worker.here().syncId();
    return worker
        .lastSeen()
        .filter(seen ->
            hasNotStarted(worker)
                && isAstray(seen, worker)
                && NearNames.sameSpelling(seen.syncId(), id))
        .map(seen -> astray(worker, seen, new MisspeltGather(id, seen.syncId())));
  }

  /** Applies if the worker has used this ID in another run, where there is no lead. */
  static Optional<Absence> inAnotherRun(MissingAgent worker) {
    if (!hasNotStarted(worker)) {
      return Optional.empty();
    }
    return worker
        .inOtherRuns(Set.of())
        .filter(seen -> isAstray(seen, worker))
        .max(Comparator.comparing(LastSeen::at))
        .map(seen ->
            astray(
                worker, seen, new OtherRun(seen.syncId(), seen.scope(), Optional.of(seen.at()))));
  }

  /** A delivery stays evidence until a lead collects it. A mere start may be an old job's. */
  private static boolean isAstray(LastSeen seen, MissingAgent worker) {
    Gather there = seen.workerOf().orElse(null);
    // Otherwise, one delivery that lacked its job would be held against every later job.
    Scope here = worker.at().scope();
    boolean lasts = here.isJob() == seen.scope().isJob() || here.run().equals(seen.scope().run());
    return there != null
        && there.open()
        && there.plan().isEmpty()
        && there.number() == Gather.NUMBER
        && (isRecent(seen, worker) || (lasts && there.arrived().contains(worker.id())));
  }

  /** An old delivery raises no alarm as long as the worker may still start on this gather. */
  private static Absence astray(MissingAgent worker, LastSeen seen, Reason reason) {
    boolean overdue =
        quietFrom(worker.at()).orElseThrow().isBefore(worker.at().now())
            && worker.runningWorkers() == 0;
    return isRecent(seen, worker) || overdue ? worker.warning(reason) : worker.info(reason);
  }

  private static boolean isRecent(LastSeen seen, MissingAgent worker) {
    return Present.isRecent(seen.at(), worker.waitBegan());
  }

  /**
   * Applies if the worker has left, failed or died in another run, and may be queued for this one.
   */
  static Optional<Absence> endedInAnotherRun(MissingAgent worker) {
    Optional<AgentInfo> held = worker.registered();
    if (held.filter(it -> !Facts.hasFailed(it)).isPresent() || !hasNotStarted(worker)) {
      return Optional.empty();
    }
    Optional<Assignment> other = workInAnotherRun(worker);
    if (other.isEmpty()) {
      return Optional.empty();
    }
    Optional<Instant> ended = held.map(AgentInfo::lastSeen).or(worker::leftAt);
    return Optional.of(
        afterEarlierWork(worker, LastSign.seen(ended, other.get().gather()), other.get().run()));
  }

  /** Returns a worker's last assignment, if that is known to belong to another run. */
  static Optional<Assignment> workInAnotherRun(MissingAgent worker) {
    return worker
        .at()
        .registry()
        .assignment(worker.id())
        .filter(work -> !worker.at().scope().isJob() && !work.run().equals(worker.here().run()))
        // An agent with neither may have been about to enter this run, so its end is worth
        // reporting.
        .filter(work -> work.run().isPresent() || work.gather().isPresent());
  }

  /** Applies if the worker has left before this wait, or after working for another gather. */
  static Optional<Absence> notStartedAgain(MissingAgent worker) {
    if (!hasNotStarted(worker) || worker.registered().isPresent()) {
      return Optional.empty();
    }
    Optional<LastSeen> elsewhere = worker.lastSeen().filter(seen -> seen.workerOf().isPresent());

    return worker
        .leftAt()
        .filter(left -> !left.isAfter(worker.waitBegan()) || elsewhere.isPresent())
        .map(left ->
            afterEarlierWork(
                worker,
                LastSign.seen(Optional.of(left), elsewhere.map(LastSeen::syncId)),
                Optional.empty()));
  }

  private static Absence afterEarlierWork(
      MissingAgent worker, LastSign sign, Optional<String> run) {
    return UnknownAgentRules.unstarted(worker, new NotStartedAgain(sign, run, strangers(worker)));
  }

  /** Applies if the worker has not started while others are running, and no typo is in sight. */
  static Optional<Absence> queued(MissingAgent worker, Absence own) {
    if (own.reason() instanceof Unstarted reason
        && reason.strangers().isEmpty()
        && hasNotStarted(worker)
        && worker.runningWorkers() > 0) {
      return Optional.of(worker.info(new Queued(reason, worker.runningWorkers())));
    }
    return Optional.empty();
  }

  /** Returns whether an agent is missing from a gather that has no record of it. */
  static boolean hasNotStarted(MissingAgent agent) {
    return agent.at().gather().filter(it -> it.startOf(agent.id()).isEmpty()).isPresent();
  }

  /** Returns when a gather will have been unchanged for long enough to doubt its workers. */
  public static Optional<Instant> quietFrom(Facts at) {
    return at.gather().map(it -> at.skipSleep(it.changedAt()).plus(Present.REACTION));
  }

  /** Returns the workers that have started or delivered although the lead named others. */
  static NameList strangers(MissingAgent worker) {
    Optional<Gather> gather = worker.at().gather();
    Set<String> named = gather.flatMap(Gather::plan).map(GatherPlan::workers).orElse(Set.of());
    return named.isEmpty()
        ? NameList.EMPTY
        : NameList.of(
            gather.orElseThrow().queries().workersSeen().keySet().stream()
                .filter(other -> !named.contains(other))
                .sorted()
                .toList());
  }

  /** Marks the cause that lies with a missing worker itself, so that it gets a gather's words. */
  static Absence labeled(MissingAgent agent, Absence found) {
    return agent.at().gather().isPresent() && found.cause().agents().equals(Set.of(agent.id()))
        ? found.with(it -> it.inGather(agent.here().syncId()))
        : found;
  }
}
