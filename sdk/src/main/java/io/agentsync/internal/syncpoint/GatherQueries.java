package io.agentsync.internal.syncpoint;

import static io.agentsync.model.WorkerFailure.Kind.FAILED;

import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.GatherWorkers;
import io.agentsync.model.report.StageHistory;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers questions about one attempt of a gather, for reports and the diagnosis, and for
 * operations such as a cleanup or a rerun. It only reads the attempt's current state, and no
 * record's effect depends on it.
 */
public final class GatherQueries {

  private final Gather gather;
  private final Attempts attempts;
  private final Workers workers;
  private final Leads leads;
  private final GatherResults results;
  private final RerunMarks marks;
  private final LateWork late;

  GatherQueries(Gather gather) {
    this.gather = gather;
    this.attempts = gather.attempts;
    this.workers = gather.workers;
    this.leads = gather.leads;
    this.results = gather.results();
    this.marks = gather.marks;
    this.late = gather.late;
  }

  /** Returns whether the leads have received the outcome, or none needs it (G-9). */
  public boolean collected() {
    Set<String> collectors = leads.collectors();
    boolean workersCollect = collectors.stream().anyMatch(workers::hasPlace);
    if (gather.isUnused()) {
      return true;
    }
    return workersCollect ? collectors.containsAll(gather.succeeded()) : !collectors.isEmpty();
  }

  /** Returns whether all leads have left on purpose, and none has come for the outcome (G-14). */
  public boolean abandoned() {
    return leads.allMeantToStay() && gather.claims.empty() && leads.collectors().isEmpty();
  }

  /** Returns whether a quorum or {@code failFast} has ended it before its last worker (JOB-3). */
  public boolean endedEarly() {
    return !gather.open()
        && gather.hasBegun()
        && gather.tally().isFinal()
        && !workers.allAccountedFor();
  }

  /** Returns whether a worker has started, and may still deliver a result that counts. */
  public boolean anyWorking() {
    return gather.open() && !gather.running.isEmpty();
  }

  /**
   * Returns when each worker last started or delivered before the end, in this attempt or, if this
   * attempt can use its result, in an earlier one.
   */
  public Map<String, Moment> workersSeen() {
    Map<String, Moment> seen = new HashMap<>();
    results.usableCarried().forEach(it -> seen.put(it.worker, it.seen));
    seen.putAll(gather.workersSeen);
    return seen;
  }

  /** Returns the number of the newest attempt in which each worker has started. */
  public Map<String, Long> lastStarts() {
    Map<String, Long> numbers = new HashMap<>();
    gather
        .attempts()
        .forEach(it -> it.workers.started().forEach(worker -> numbers.put(worker, it.number())));
    return numbers;
  }

  /** Returns when a worker last started. */
  public Optional<Moment> startTimeOf(String worker) {
    return workers.startOf(worker).map(Start::at);
  }

  /**
   * Returns whether the plan names a worker, or the worker has come to this or an earlier attempt.
   */
  public boolean hasWorker(String name) {
    return workers.isAwaited(name)
        || workers.hasPlace(name)
        || attempts.hadWorker(name, gather.number());
  }

  /** Returns the workers whose failure counts although they have started again (G-12). */
  Set<String> retrying() {
    return workers.placed(it -> it.is(FAILED)).keySet().stream()
        .filter(gather.running::contains)
        .collect(Collectors.toSet());
  }

  /** Returns the missing workers whose commands are stopped when the gather ends. */
  Set<String> stopping() {
    return gather.missing().stream()
        .filter(it -> workers.startOf(it).filter(start -> start.task().stops()).isPresent())
        .collect(Collectors.toSet());
  }

  /** Omits results that were only carried over, because a new attempt may have other workers. */
  Set<String> unexpected() {
    Set<String> others = workers.unexpected();
    results.firstResults.forEach((worker, first) -> {
      if (first.cameAgain() && !workers.hasPlace(worker)) {
        others.add(worker);
      }
    });
    return others;
  }

  /** Returns the workers beyond the number that the lead gave, whether they delivered or not. */
  Set<String> surplus() {
    Set<String> others = new TreeSet<>();
    if (workers.allAccountedFor() && gather.plan().orElseThrow().workers().isEmpty()) {
      others.addAll(workersSeen().keySet());
      others.addAll(late.delivered);
      others.removeIf(workers::hasPlace);
    }
    return others;
  }

  Set<String> late() {
    return new TreeSet<>(late.delivered);
  }

  /** Returns whether a worker has delivered after the end. */
  public boolean cameLate(String worker) {
    return late.delivered.contains(worker);
  }

  Map<String, WorkerFailure> failures() {
    Map<String, WorkerFailure> failures = new TreeMap<>();
    gather.storedFailures().forEach((worker, stored) -> failures.put(worker, stored.failure()));
    return failures;
  }

  /** Returns the limits on results because of which workers have failed, sorted by worker. */
  Map<String, Limit> limits() {
    Map<String, Limit> limits = new TreeMap<>();
    gather
        .storedFailures()
        .forEach((worker, stored) -> stored.limit().ifPresent(it -> limits.put(worker, it)));
    return limits;
  }

  /** Returns the library's own words for the failures that have some, by worker. */
  Map<String, String> ownReasons() {
    Map<String, String> reasons = new TreeMap<>();
    gather
        .storedFailures()
        .forEach((worker, stored) -> stored.ownReason().ifPresent(it -> reasons.put(worker, it)));
    return reasons;
  }

  /** Returns what alarms have to know about the workers. */
  public GatherWorkers forAlarms(boolean isStage) {
    Set<String> names = new TreeSet<>();
    if (!isStage) {
      names.addAll(gather.lastLed().orElse(gather).spec().required());
      earlierAndThis().forEach(it -> names.addAll(it.workersSeen.keySet()));
    }
    Stream<Instant> ends =
        earlierAndThis()
            .flatMap(attempt ->
                attempt.end().stream()
                    .filter(
                        it -> it.outcome() == SyncOutcome.TIMED_OUT || attempt.hasFailedWorker()))
            .map(it -> it.at().wall());
    return new GatherWorkers(
        names,
        ownReasons(),
        gather.storedFailures().entrySet().stream()
            .filter(it -> it.getValue().stop())
            .min(Comparator.comparing(it -> !gather.origins().held.containsKey(it.getKey())))
            .flatMap(it -> it.getValue().ownWords()),
        Stream.concat(attempts.failures.stream(), ends).toList());
  }

  /** Returns whether the stage has stopped in this attempt, and nothing else has gone wrong. */
  public boolean hasOnlyStopped() {
    Map<String, StoredFailure> failures = gather.storedFailures();
    return failures.values().stream().anyMatch(StoredFailure::stop)
        && failures.entrySet().stream().noneMatch(it -> isFault(it.getKey(), it.getValue()));
  }

  /** Returns whether the stage has stopped in a period, even if that stop has been cleared. */
  public boolean hasStoppedBetween(Instant from, Instant to) {
    Instant first = attempts.stops.ceiling(from);
    return first != null && !first.isAfter(to);
  }

  /** A script that a stop has ended does not start its other workers. */
  private boolean isFault(String worker, StoredFailure stored) {
    return switch (stored.failure().kind()) {
      case FAILED, LOST, UNREADABLE -> !stored.stop();
      case MISSING ->
          gather.startOf(worker).isPresent()
              && gather.end().orElseThrow().outcome() == SyncOutcome.TIMED_OUT;
      case EXCUSED -> false;
    };
  }

  /** Returns the details of the failures that count, sorted by worker. */
  public Map<String, ErrorDetail> errorDetails() {
    Map<String, ErrorDetail> found = new TreeMap<>();
    workers
        .placed(it -> it.is(FAILED) && !it.detail().isEmpty())
        .forEach((worker, fate) -> found.put(worker, fate.detail()));
    return found;
  }

  /** Returns the failures that a program has accepted, of the workers that have no result. */
  public Map<String, StoredFailure> acceptedFailures() {
    Map<String, StoredFailure> failures = new HashMap<>(marks.accepted());
    failures.keySet().removeIf(results::hasResultOf);
    return failures;
  }

  /** Returns the workers whose results this attempt has dropped because of their origins. */
  public Set<String> outdated() {
    return Set.copyOf(marks.outdated);
  }

  /** Returns whether a lead in a run that began at a time, or later, has received a result. */
  public boolean wasReceivedSince(String worker, Instant time) {
    return gather
        .lastLed()
        .filter(it -> it.hasCountedSuccess(worker))
        .filter(it -> it.leads.runs().stream().anyMatch(run -> !run.isBefore(time)))
        .isPresent();
  }

  /** Returns when the first attempt began. */
  public Moment firstOpenedAt() {
    return attempts.began;
  }

  /** Returns what the commands of all attempts have done, for a run of {@code resume} (JOB-16). */
  public StageHistory history(String id, Optional<Long> run) {
    Optional<Instant> lastFailure =
        gather.attempts().reversed().stream().flatMap(it -> failureIn(it).stream()).findFirst();
    return new StageHistory(
        id,
        attempts.began.wall(),
        List.copyOf(gather.origins().works()),
        run.flatMap(gather.origins()::reachedBy),
        lastFailure);
  }

  /** The workers of a stop fail without having started. */
  private static Optional<Instant> failureIn(Gather attempt) {
    return attempt
        .end()
        .filter(it -> it.outcome() == SyncOutcome.TIMED_OUT)
        .map(it -> it.at().wall())
        .or(() ->
            attempt.failedWorkers().stream().anyMatch(it -> attempt.startOf(it).isPresent())
                ? Optional.of(attempt.changedAt().wall())
                : Optional.empty());
  }

  /** Returns when the next attempt began, if there is one. */
  public Optional<Moment> reopenedAt() {
    return gather.attempt(gather.number() + 1).map(Gather::openedAt);
  }

  /**
   * Returns the previous attempt, as long as no worker or lead has come since the reopening. Until
   * then, nothing has made up for that attempt's outcome (G-15).
   */
  public Optional<Gather> attemptToRepeat() {
    boolean untouched =
        gather.open()
            && !marks.begunByRedo()
            && gather.lastOp().equals(gather.nonce())
            && results.firstResults.values().stream().noneMatch(FirstResult::cameAgain);
    return untouched ? gather.attempt(gather.number() - 1) : Optional.empty();
  }

  /** Returns whether this attempt has been reopened, and no worker or lead has come since. */
  public boolean awaitsRerun() {
    return gather
        .attempt(gather.number() + 1)
        .flatMap(it -> it.queries().attemptToRepeat())
        .isPresent();
  }

  /** Returns whether a {@code redo} has ended this attempt, in which no worker had failed. */
  public boolean wasCutShortByRedo() {
    return !gather.hasFailedWorker()
        && gather
            .attempt(gather.number() + 1)
            .filter(next ->
                next.marks.begunByRedo() && gather.end().orElseThrow().op().equals(next.nonce()))
            .isPresent();
  }

  /** Returns whether an agent has been a lead of an earlier attempt, but not of this one. */
  public boolean hasLedOnlyEarlier(String agent) {
    return !gather.hasLed(agent)
        && !gather.collectedBy(agent)
        && earlierAndThis().anyMatch(it -> it.hasLed(agent) || it.collectedBy(agent));
  }

  Stream<Gather> earlierAndThis() {
    return attempts.upTo(gather).stream();
  }
}
