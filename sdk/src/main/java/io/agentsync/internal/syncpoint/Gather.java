package io.agentsync.internal.syncpoint;

import static io.agentsync.model.WorkerFailure.Kind.EXCUSED;
import static io.agentsync.model.WorkerFailure.Kind.LOST;

import io.agentsync.internal.syncpoint.GatherRecord.Carry;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Discard;
import io.agentsync.internal.syncpoint.GatherRecord.Evidence;
import io.agentsync.internal.syncpoint.GatherRecord.GiveUp;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.OriginRecord.Revise;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.syncpoint.Workers.Fate;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.Straggler;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WaitKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a gather (G-1 to G-16). Only a gather in a job can have more than one (JOB-4).
 *
 * <p>At a {@link Barrier}, the agents that arrive are also the ones that wait. Here they differ:
 * the {@link #claims} are the waiting leads, while {@link #arrived} and {@link #missing} are
 * workers. Deadlines, repairs, durability and removal work as in any other generation.
 *
 * <p>This class gives each record its effect. {@link GatherResults} remembers the results, and
 * {@link GatherQueries} answers the questions of reports.
 */
public final class Gather extends Generation {

  /** The number of a gather's first attempt. */
  public static final long NUMBER = 1;

  final Attempts attempts;

  final Workers workers;
  final ResultRoom room;
  private final GatherResults results;
  final RerunMarks marks = new RerunMarks();
  final LateWork late = new LateWork();

  /** The receipt for the last delivery of each worker that has not started again since. */
  private Map<String, Status> lastReceipts = new HashMap<>();

  private final Map<String, CauseFacts> evidence = new HashMap<>();
  final Map<String, Moment> workersSeen = new HashMap<>();

  final Leads leads = new Leads();
  final Set<String> running = new HashSet<>();
  private @Nullable LastDelivery last;
  private Optional<Duration> eachWithin = Optional.empty();
  private Optional<Moment> lastWork = Optional.empty();

  private String lastOp;

  private boolean inProgram;
  private Optional<Boolean> statedFanOut = Optional.empty();
  private Moment changedAt;

  Gather(GatherRecord first) {
    this(first, new Attempts(NUMBER, first.at(), new KnownInputs()));
  }

  private Gather(GatherRecord first, Attempts attempts) {
    super(attempts.nextNumber(), first.op(), Duration.ZERO, first.at());
    this.lastOp = first.op();
    this.changedAt = first.at();
    this.attempts = attempts;
    this.workers = new Workers(attempts.results, number());
    this.room = new ResultRoom(attempts, workers, number());
    this.results = new GatherResults(this, attempts, workers, late, room);
    attempts.add(this);
  }

  /** Returns the oldest attempt of a trimmed journal, which {@link Carry} records fill (JOB-15). */
  static Gather afterTrim(Reopen record, Instant began) {
    Moment first = new Moment(began, Optional.empty(), 0);
    Gather oldest = new Gather(record, new Attempts(record.attempt(), first, new KnownInputs()));
    oldest.marks.noteRedo(record);
    return oldest;
  }

  /**
   * Returns another attempt of the same gather; empty if it has been trimmed, or is yet to come.
   */
  Optional<Gather> attempt(long number) {
    return attempts.get(number);
  }

  /** Returns the attempts of the same gather that have not been trimmed, the oldest first. */
  public List<Gather> attempts() {
    return attempts.all();
  }

  /** Returns whether a cleanup has deleted the gather's first attempts (JOB-15). */
  public boolean isTrimmed() {
    return attempts.isTrimmed();
  }

  /** Returns the newest attempt of the same gather that meets a condition. */
  Optional<Gather> newestAttempt(Predicate<Gather> wanted) {
    return attempts.newest(wanted);
  }

  @Override
  public WaitKind kind() {
    return WaitKind.GATHER;
  }

  @Override
  public Optional<Gather> asGather() {
    return Optional.of(this);
  }

  /** Returns what this attempt remembers of its workers' results. */
  public GatherResults results() {
    return results;
  }

  /** Returns how the results of all attempts were made. */
  public Origins origins() {
    return attempts.origins;
  }

  /** Returns a read-only view of this attempt. */
  public GatherQueries queries() {
    return new GatherQueries(this);
  }

  /** Returns the plan; empty until there has been a lead. */
  public Optional<GatherPlan> plan() {
    return workers.plan();
  }

  /** Returns a spec that requires the workers, as far as their names are known. */
  @Override
  public Spec spec() {
    Set<String> known = workers.awaited();
    known.addAll(workers.placed(any -> true).keySet());
    return Spec.ofWorkers(known, plan().map(GatherPlan::timeout).orElse(Duration.ZERO));
  }

  /** Returns whether there has been a lead, even if that lead has since gone. */
  @Override
  boolean hasBegun() {
    return plan().isPresent();
  }

  /** Returns the workers that have delivered a result or a failure, sorted. */
  @Override
  public Set<String> arrived() {
    return Names.sorted(workers.placed(it -> !it.is(LOST) && !it.is(EXCUSED)).keySet());
  }

  /** Returns the workers that are awaited and, after the end, the lost ones too, sorted. */
  @Override
  public Set<String> missing() {
    Set<String> missing = workers.awaited();
    if (!open()) {
      missing.addAll(workers.placed(it -> it.is(LOST)).keySet());
    }
    return Collections.unmodifiableSet(missing);
  }

  @Override
  public Set<String> excused() {
    return Names.sorted(workers.placed(it -> it.is(EXCUSED)).keySet());
  }

  @Override
  public Map<String, Object> payloads() {
    Map<String, Fate> placed = workers.placed(it -> it.result().isPresent());
    List<String> order = inputOrder();
    Map<String, Object> payloads = new LinkedHashMap<>();
    for (String worker : order.isEmpty() ? placed.keySet() : order) {
      Fate fate = placed.get(worker);
      if (fate != null) {
        payloads.put(worker, fate.result().orElseThrow());
      }
    }
    return Collections.unmodifiableMap(payloads);
  }

  @Override
  public int spare() {
    int places = workers.openPlaces();
    int needed = plan().map(GatherPlan::needed).orElse(0) - workers.successes();
    return Math.max(0, places - needed) + Math.max(0, workers.awaited().size() - places);
  }

  /** Returns a {@link Timeout}, at which the number of results decides the outcome (G-4). */
  @Override
  public SyncRecord endAtDeadline(
      Deadline passed, Optional<CauseFacts> cause, String op, Moment at) {
    return Timeout.of(this, passed, cause, op, at);
  }

  /** Returns the leads that are waiting, or that were waiting at the end, sorted. */
  @Override
  public Set<String> waiting() {
    return Names.sorted(claims.agents());
  }

  /** Returns the operation ID of a worker's newest {@link Start}. */
  public Optional<String> startOf(String worker) {
    return workers.startOf(worker).map(Start::op);
  }

  /** Returns when any worker last started or delivered in this attempt. */
  public Optional<Moment> lastWork() {
    return lastWork;
  }

  /** Returns the names under which workers are shown, by worker, from all attempts. */
  public Map<String, String> displayNames() {
    return attempts.inputs.names();
  }

  /** Returns the workers in the order of their inputs, or nothing if none is recorded (JOB-14). */
  public List<String> inputOrder() {
    return plan().map(it -> attempts.inputs.order(this, it.workers())).orElse(List.of());
  }

  /** Returns the timeout of each worker, if the newest lead renews the deadline (G-16). */
  public Optional<Duration> eachWithin() {
    return eachWithin;
  }

  /** Returns the session with which a worker lives, whatever the registry says (G-6). */
  public Optional<String> supervisorOf(String worker) {
    return workers.startOf(worker).flatMap(Start::supervisor);
  }

  private void see(String worker, Moment at) {
    if (open()) {
      attempts.noteWorker(worker, number());
      workersSeen.put(worker, at);
    }
  }

  /** Returns the successes that have counted since the first {@code known} ones (G-13). */
  public List<Success> successesAfter(int known) {
    return workers.successesAfter(known);
  }

  /** Returns the waiting leads that take each result as it arrives (G-13). */
  public List<Arrive> streamingLeads() {
    return claims().stream().filter(claim -> leads.streams(claim.op())).toList();
  }

  /** Returns the newest evidence about a worker. */
  public Optional<CauseFacts> evidence(String worker) {
    return Optional.ofNullable(evidence.get(worker));
  }

  /** Returns the failures whose workers still have time to start again (JOB-2). */
  public Collection<Deliver> awaitedRetries() {
    return open() ? workers.retriable() : List.of();
  }

  /** Returns whether there is a later attempt. */
  public boolean reopened() {
    return attempt(number() + 1).isPresent();
  }

  /** Returns the newest attempt that has had a lead, and so knows its workers. */
  public Optional<Gather> lastLed() {
    return newestAttempt(Gather::hasBegun);
  }

  /** Returns the time of the last {@code redo}, until a lead comes for its results (JOB-13). */
  public Optional<Moment> redoneAt() {
    return hasBegun() ? Optional.empty() : marks.redoneAt();
  }

  /** Returns the workers whose results are owed since {@link #redoneAt}. */
  public Set<String> redone() {
    return hasBegun() ? Set.of() : marks.redone();
  }

  /** Returns the digest of the command with which a worker last began its work. */
  public Optional<String> commandOf(String worker) {
    return Optional.ofNullable(attempts.commands.get(worker));
  }

  /** Does the same for the worker's stored result, even if that is held back. */
  public Optional<String> commandOfResult(String worker) {
    return origins().held.containsKey(worker) ? origins().commandOfHeld(worker) : commandOf(worker);
  }

  /** Returns how many starts, deliveries and leads all attempts have had together. */
  public int calls() {
    return attempts.receipts.size();
  }

  @Override
  public Collection<Arrive> waits() {
    return leads.latestCalls().stream().map(it -> it.asArrival(number())).toList();
  }

  @Override
  void dismiss(Dismissal how) {
    super.dismiss(how);
    if (how != Dismissal.UNUSED) {
      Map<String, StoredFailure> failures = storedFailures();
      // The gather may have been reopened while the program was finishing.
      for (Gather later : attempts.from(this)) {
        failures.keySet().removeAll(later.number() == number() ? Set.of() : later.marks.redone());
        failures.forEach(later.marks::accept);
      }
    }
  }

  /** Returns whether failures stand in the way of a success or, without a plan, may do so. */
  boolean isFailing() {
    return hasBegun() ? tally().isHopeless() : workers.anyGivenUp();
  }

  boolean hasFailedWorker() {
    return !failedWorkers().isEmpty();
  }

  /** Returns the workers that have failed or were lost. */
  public Set<String> failedWorkers() {
    return workers.unsuccessful();
  }

  /** Returns false if the plan names other workers. */
  public boolean mayUse(String worker) {
    return workers.isWanted(worker);
  }

  /** Returns whether every worker of the plan has succeeded. */
  public boolean hasAllResults() {
    return plan().filter(it -> it.size() == workers.successes()).isPresent();
  }

  /** Returns the operation ID of the last record that counted, for a {@link Discard}. */
  public String lastOp() {
    return lastOp;
  }

  /** Returns when a record last counted. */
  public Moment changedAt() {
    return changedAt;
  }

  /** Returns the delivery that ended this gather, if one did. */
  public Optional<LastDelivery> finalDelivery() {
    return Optional.ofNullable(last).filter(it -> end != null && end.op().equals(it.op()));
  }

  /** Only the leads have waited for the last worker. */
  @Override
  public Optional<Straggler> straggler() {
    int waited = Math.max(1, waiting().size());
    return finalDelivery().map(it -> new Straggler(it.worker(), 1, it.took().multipliedBy(waited)));
  }

  /** Returns what became of a {@link Start}, {@link Deliver} or {@link Lead}, once it is read. */
  public Optional<Status> receipt(String op) {
    return Optional.ofNullable(attempts.receipts.get(op));
  }

  /** Returns the receipt for the last delivery of each worker that has not started again since. */
  Map<String, Status> lastReceipts() {
    return Collections.unmodifiableMap(lastReceipts);
  }

  public Set<String> succeeded() {
    return workers.placed(it -> it.failure().isEmpty()).keySet();
  }

  Map<String, StoredFailure> storedFailures() {
    Map<String, StoredFailure> failures = new TreeMap<>();
    workers
        .placed(it -> it.failure().isPresent())
        .forEach((worker, fate) -> failures.put(worker, fate.failure().orElseThrow()));
    for (String worker : open() ? Set.<String>of() : workers.awaited()) {
      String what = startOf(worker).isPresent() ? "started, but had" : "had";
      String message =
          isUnstarted(worker)
              ? "had not started on this gather"
              : what + " not delivered by the end";
      failures.put(worker, StoredFailure.of(WorkerFailure.of(WorkerFailure.Kind.MISSING, message)));
    }
    return failures;
  }

  /** If other workers record their starts, this one probably would have done so too. */
  boolean isUnstarted(String worker) {
    return workers.isAwaited(worker) && startOf(worker).isEmpty() && !workers.started().isEmpty();
  }

  /** Returns whether a worker's success is part of the outcome. */
  public boolean hasCountedSuccess(String worker) {
    return workers.hasPlace(worker) && workers.hasSucceeded(worker);
  }

  /** Returns whether a worker has delivered a failure that counts. */
  public boolean hasCountedFailure(String worker) {
    return workers.hasPlace(worker) && workers.hasFailed(worker);
  }

  /** Returns whether an agent is a worker here that has not come again since the end (G-7). */
  boolean tookPart(String worker) {
    return workers.hasPlace(worker) && !late.delivered.contains(worker);
  }

  /** Returns whether the last lead ran under {@code resume}, so that a rerun needs no reopening. */
  public boolean isInProgram() {
    return lastLed().filter(it -> it.inProgram).isPresent();
  }

  /** Returns the {@link Lead#fanOut} of this attempt's first lead. */
  Optional<Boolean> statedFanOut() {
    return statedFanOut;
  }

  /** Returns whether a run of a program, or a batch, has received the outcome (JOB-15). */
  boolean wasCollectedByProgram() {
    return !leads.runs().isEmpty() || (inProgram && !leads.collectors().isEmpty());
  }

  boolean hasLed(String agent) {
    return leads.latestCallOf(agent).isPresent();
  }

  boolean collectedBy(String lead) {
    return leads.collectors().contains(lead);
  }

  /** Returns the receipt that a worker's record would get now, whatever its size. */
  Status receiptFor(String worker) {
    if (!open()) {
      return Status.LATE;
    }
    if (!workers.isWanted(worker)) {
      return Status.UNEXPECTED;
    }
    return workers.hasSucceeded(worker) ? Status.ALREADY_DELIVERED : Status.RECORDED;
  }

  void start(Start record) {
    see(record.agent(), record.at());
    if (attempts.receipts.putIfAbsent(record.op(), receiptFor(record.agent())) != null) {
      return;
    }
    record.task().displayName().ifPresent(name -> attempts.inputs.name(record.agent(), name));
    if (open() && !results.hasResultOf(record.agent())) {
      attempts.commands.compute(
          record.agent(), (worker, old) -> record.task().command().orElse(null));
      origins().beginAgain(record.agent());
    }
    lastReceipts.remove(record.agent());
    if (open()) {
      lastWork = Optional.of(record.at());
      workers.start(record);
      running.add(record.agent());
      evidence.remove(record.agent());
      results.noteReturn(record.agent());
      counted(record.op(), record.at(), Optional.empty());
    } else {
      late.start(record.agent());
    }
  }

  void deliver(Deliver record) {
    if (attempts.receipts.containsKey(record.op())) {
      return;
    }
    boolean fits = room.hasRoomFor(record);
    if (!fits && record.optional()) {
      // Its writer delivers the result again, by reference (G-17).
      attempts.receipts.put(record.op(), Status.TOO_LARGE);
      return;
    }
    String worker = record.agent();
    see(worker, record.at());
    Status receipt = receiptFor(worker);
    Optional<StoredFailure> failure = fits ? record.failure() : Optional.of(record.refusal());
    if (failure.isEmpty()) {
      origins().held.remove(worker);
    } else {
      attempts.noteFailure(failure.get(), record.at().wall());
    }
    if (failure.isEmpty() && !record.origin().isEmpty() && !results.hasResultOf(worker)) {
      origins().add(worker, record.origin(), record.at().wall());
    }
    boolean tooLarge =
        receipt == Status.RECORDED && failure.filter(ResultLimits::isRefusal).isPresent();
    room.note(record, failure.isPresent(), tooLarge);
    attempts.receipts.put(record.op(), tooLarge ? Status.TOO_LARGE : receipt);
    lastReceipts.put(worker, tooLarge ? Status.TOO_LARGE : receipt);
    Fate fate =
        new Fate(
            results.hasResults() && failure.isEmpty() ? record.payload() : Optional.empty(),
            failure.isEmpty() ? record.bytes() : 0,
            failure,
            record.detail());

    if (!open()) {
      late.deliver(record, fate, workers.hasSucceeded(worker));
    } else if (workers.hasSucceeded(worker)) {
      results.noteReturn(worker);
      room.countRepeated(record);
      return;
    } else if (failure.isEmpty() || !workers.isExcused(worker)) {
      running.remove(worker);
      lastWork = Optional.of(record.at());
      workers.set(worker, fate);
      if (record.failure().isPresent()) {
        workers.allowRetry(record);
      }
      if (first().isPresent() && workers.hasPlace(worker)) {
        Moment since = last == null ? first().get().at() : last.at();
        last = new LastDelivery(record.op(), worker, record.at(), since.elapsedUntil(record.at()));
      }
    }
    if (open() && failure.isEmpty()) {
      results.firstResults.put(worker, FirstResult.of(record));
    }
    if (fits) {
      room.count(record);
    }
    counted(record.op(), record.at(), Optional.empty());
  }

  /** A lead that takes each result as it arrives cannot give one back, so its attempt ends. */
  void revise(Revise record) {
    if (attempts.receipts.containsKey(record.op())) {
      return;
    }
    if (leads.anyStreams() && record.workers().stream().anyMatch(this::hasCountedSuccess)) {
      Optional<String> reason = Optional.of("a result that its lead had received was outdated");
      end = new End(SyncOutcome.ABORTED, reason, Optional.empty(), record.op(), record.at());
      return;
    }
    attempts.receipts.put(record.op(), Status.RECORDED);
    if (record.how() == Revise.How.KEEP) {
      for (String worker : results.restore(record.workers())) {
        see(worker, record.at());
        lastReceipts.put(worker, Status.RECORDED);
      }
    } else {
      results.holdBack(record.workers(), record.at().wall()).forEach(lastReceipts::remove);
    }
    if (record.how() == Revise.How.DROP) {
      record.workers().forEach(origins()::forget);
      marks.outdated.addAll(record.workers());
    }
    counted(record.op(), record.at(), Optional.empty());
  }

  void lead(Lead record) {
    if (!open() || !accepts(record.plan()) || attempts.receipts.containsKey(record.op())) {
      return;
    }
    attempts.receipts.put(record.op(), Status.RECORDED);
    leads.add(record);
    attempts.inputs.apply(record.op(), number(), record.inputs());
    inProgram = record.inProgram();
    eachWithin = record.plan().endRules().eachWithin();
    claims.add(record.asArrival(number()));
    if (plan().isEmpty()) {
      workers.fix(record.plan());
      statedFanOut = record.fanOut();
      deadlines = new Deadlines(record.plan().timeout());
      deadlines.arrived(record.asArrival(number()));
    }
    counted(record.op(), record.at(), Optional.empty());
  }

  /** Returns whether a lead with this plan shares the outcome of this attempt (G-3). */
  public boolean accepts(GatherPlan other) {
    return plan().map(other::agreesWith).orElse(true);
  }

  void lose(Lose record) {
    if (isAwaited(record.agent()) && startOf(record.agent()).equals(record.start())) {
      fail(record.agent(), WorkerFailure.of(LOST, record.reason()));
      attempts.failures.add(record.at().wall());
      counted(record.op(), record.at(), Optional.empty());
    }
  }

  void note(Evidence record) {
    record.cause().ifPresent(cause -> evidence.put(record.agent(), cause));
  }

  void collect(Collect record) {
    leads.collect(record);
  }

  void giveUp(GiveUp record) {
    if (workers.giveUp(record)) {
      counted(record.op(), record.at(), Optional.empty());
    }
  }

  /** Returns the next attempt, if the record begins it (JOB-4). */
  Optional<Gather> reopen(Reopen record) {
    // An attempt that the writer saw open may have succeeded since.
    boolean asSeen = record.after().map(op -> open() && op.equals(lastOp)).orElse(!open());
    if (record.attempt() != number() + 1 || !asSeen) {
      return Optional.empty();
    }
    if (open()) {
      Optional<String> reason =
          Optional.of(
              !record.dropped().isEmpty()
                  ? "it had no lead, and was reopened to repeat some results"
                  : hasFailedWorker()
                      ? "workers had failed, and it was reopened without a lead"
                      : "it had no lead, and was reopened for other workers");
      end = new End(SyncOutcome.ABORTED, reason, Optional.empty(), record.op(), record.at());
    }
    Gather next = new Gather(record, attempts);
    carryOver(next.number(), record);
    next.lastReceipts = lastReceipts;
    lastReceipts = ownPart(next.lastReceipts);
    for (String worker : ownWorkers()) {
      if (attempts.results.in(next.number(), worker) != null) {
        next.lastReceipts.put(worker, Status.RECORDED);
      }
    }
    record.dropped().forEach(next.lastReceipts::remove);
    if (record.why() == Reopen.Why.RETRIED) {
      super.dismiss(Dismissal.HANDLED);
    }
    marks.passTo(next.marks, record, hasBegun(), this::ownPart);
    room.passTo(next.room);
    return Optional.of(next);
  }

  private void carryOver(long next, Reopen record) {
    workersSeen.forEach((worker, at) -> {
      CarriedResults.Result carried = attempts.results.in(number(), worker);
      if (carried != null) {
        carried.seen = at;
      }
    });
    Map<String, Fate> successes = workers.ownSuccesses();
    successes.putAll(late.successes);
    successes.forEach((worker, fate) -> {
      FirstResult first = late.results.getOrDefault(worker, results.firstResults.get(worker));
      Moment seen = workersSeen.getOrDefault(worker, record.at());
      attempts.results.add(next, worker, fate, Objects.requireNonNull(first), seen, false);
      attempts.noteWorker(worker, next);
    });
    record.dropped().forEach(worker -> attempts.results.drop(next, worker));
    record.dropped().forEach(origins()::forget);
  }

  /** Returns the workers that the plan names, or that have come to this attempt. */
  Set<String> ownWorkers() {
    Set<String> own = new HashSet<>(plan().map(GatherPlan::workers).orElse(Set.of()));
    own.addAll(workersSeen.keySet());
    own.addAll(late.delivered);
    own.addAll(late.started);
    return own;
  }

  /** The next attempt takes over the whole map, which may have entries from all attempts. */
  private <V> Map<String, V> ownPart(Map<String, V> byWorker) {
    Map<String, V> own = new HashMap<>();
    for (String worker : ownWorkers()) {
      V value = byWorker.get(worker);
      if (value != null) {
        own.put(worker, value);
      }
    }
    return own;
  }

  /** Takes over a success or an accepted failure from the attempts that were trimmed (JOB-15). */
  void carry(Carry record) {
    Deliver delivery = record.delivery();
    String worker = delivery.agent();
    if (!isTrimmed()
        || attempts().size() > 1
        || !lastOp.equals(nonce())
        || results.hasResultOf(worker)) {
      return;
    }
    attempts.noteWorker(worker, number());
    record.command().ifPresent(command -> attempts.commands.put(worker, command));
    if (delivery.failure().isPresent()) {
      marks.accept(worker, delivery.failure().get());
      return;
    }
    Optional<StoredPayload> result = results.hasResults() ? delivery.payload() : Optional.empty();
    Fate fate = new Fate(result, delivery.bytes(), Optional.empty(), ErrorDetail.NONE);
    attempts.results.add(
        number(), worker, fate, FirstResult.of(delivery), delivery.at(), record.pinned());
    lastReceipts.put(worker, Status.RECORDED);
    room.count(delivery);
  }

  /** Returns an open copy of this attempt's deliveries, with the plan of a refused lead (JOB-5). */
  Gather copyFor(Lead refused) {
    Gather copy = new Gather(refused, attempts.before(this));
    workers.placed(any -> true).forEach(copy.workers::set);
    copy.workers.fix(refused.plan());
    return copy;
  }

  void discard(Discard record) {
    if (!record.after().equals(lastOp)) {
      return;
    }
    if (record.unused()) {
      Optional<String> reason = Optional.of("the job's program has finished without using it");
      end = new End(SyncOutcome.ABORTED, reason, Optional.empty(), record.op(), record.at());
      dismiss(Dismissal.UNUSED);
    } else {
      Optional<String> reason = Optional.of("no lead collected its results");
      end =
          new End(
              SyncOutcome.ABORTED, reason, Optional.of(End.BY_CLEANUP), record.op(), record.at());
    }
  }

  @Override
  void excuse(Excuse record) {
    if (isAwaited(record.agent())) {
      excuses.put(record.agent(), record);
      String why = record.reason().map(said -> ": " + said).orElse("");
      fail(record.agent(), WorkerFailure.of(EXCUSED, "excused by " + record.actor() + why));
      counted(record.op(), record.at(), Optional.of(record.actor()));
    }
  }

  @Override
  boolean extend(Extend record) {
    boolean extended = super.extend(record);
    if (extended) {
      changed(record.op(), record.at());
    }
    return extended;
  }

  @Override
  void timeout(Timeout record) {
    // The record of the lead may be damaged.
    if (plan().isPresent()) {
      endAt(record, tally().outcomeAtDeadline(), tally().words(" by the deadline"));
    }
  }

  @Override
  boolean canBeForcedBy(Force record) {
    return hasBegun() && record.deadline().isEmpty();
  }

  /** Only takes the lead off the waiting agents: the gather stays open without it (G-3). */
  @Override
  void withdraw(Withdraw record) {
    claims.remove(record.claim());
  }

  private boolean isAwaited(String worker) {
    return plan().isPresent() && workers.isAwaited(worker);
  }

  private void fail(String worker, WorkerFailure failure) {
    workers.set(worker, new Fate(Optional.empty(), Optional.of(StoredFailure.of(failure))));
  }

  private void changed(String op, Moment at) {
    lastOp = op;
    changedAt = at;
  }

  /** Notes that a record has counted, and ends the gather if no worker is left to wait for. */
  private void counted(String op, Moment at, Optional<String> actor) {
    changed(op, at);
    if (open() && hasBegun() && tally().isFinal()) {
      SyncOutcome outcome = tally().outcome();
      Optional<String> reason =
          needsOnlyExcuses(outcome)
              ? excusedWords().map(Text::toString)
              : Optional.of(tally().words(""));
      end = new End(outcome, reason, actor, op, at);
    }
  }

  private boolean needsOnlyExcuses(SyncOutcome outcome) {
    return outcome == SyncOutcome.COMPLETED && !tally().hasQuorum();
  }

  /** Returns the reason for the end, if it lists the excused workers. */
  Optional<Text> excusesAsReason() {
    return end != null && needsOnlyExcuses(end.outcome()) ? excusedWords() : Optional.empty();
  }

  GatherTally tally() {
    return new GatherTally(plan().orElseThrow(), workers);
  }
}
