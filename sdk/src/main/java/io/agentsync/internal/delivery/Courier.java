package io.agentsync.internal.delivery;

import io.agentsync.internal.codec.GatherRecordCodec;
import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.internal.diagnosis.text.GatherWarnings;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.ResultValueWriter;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.naming.ShortIds;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.session.ArrivalLog;
import io.agentsync.internal.session.GatherReader;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.syncpoint.DeliverOperation;
import io.agentsync.internal.syncpoint.DeliverOperation.Content;
import io.agentsync.internal.syncpoint.DeliverOperation.Receipt;
import io.agentsync.internal.syncpoint.FirstResult;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherRecord.Task;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.OriginOperations;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.JournalAlteredException;
import io.agentsync.model.Names;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.TimeSource;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes one worker's start and result to a gather, for both {@code Gathers} and {@code sync-diag}.
 * It passes on what the worker should know besides its receipt (G-12).
 *
 * <p>This class chooses which steps are retried while the store is failing (SP-12), sets the time
 * limit, and reports a delay to the worker. {@link DeliveryRetries} runs the retries.
 *
 * <p>One thread at a time may use this class, but any thread may call {@link #stop}.
 */
public final class Courier {

  /** For how long a write is retried in any case. */
  public static final Duration RETRY_TIME = Duration.ofMinutes(10);

  private static final Receipt EXPIRED = Receipt.late();

  /** The origin of a command's result shares its record up to these sizes, which saves a write. */
  private static final int SMALL_RESULT = ResultLimits.IN_RECORD / 2;

  private static final int FEW_FILES = 100;

  /** A result, and what it is made from (JOB-16). */
  public record Made(@Nullable Object result, Origin origin) {}

  /** The gather, and the means to reach it. */
  @SuppressWarnings("exports")
  public record Route(
      JournalStore store,
      TimeSource time,
      StoreHandle handle,
      ArrivalLog arrivals,
      JournalName gather) {

    Optional<SyncStatus> status() {
      return new GatherReader(store, time, handle).read(gather).map(it -> it.status().point());
    }
  }

  private final Route route;
  private final String id;
  private final Scope scope;
  private final String worker;
  private final Consumer<String> notes;
  private Consumer<String> recoveries;
  private String label;
  private String verb = "deliver to";
  private final DeliveryRetries retries;
  private final ResultValues values;
  private boolean expectsReplay;
  private boolean refusesOthers;
  private boolean full;
  private Task task = Task.UNKNOWN;

  /**
   * Creates a courier that retries for ten minutes, or until the gather's deadline if that is
   * later.
   *
   * @param notes receives warnings for the worker, in full sentences
   */
  public Courier(Route route, String worker, Consumer<String> notes) {
    this(route, worker, notes, Optional.empty());
  }

  private Courier(Route route, String worker, Consumer<String> notes, Optional<Duration> limit) {
    this.route = route;
    this.id = route.gather().id();
    this.scope = SyncSpaces.scopeOf(route.gather().space());
    this.worker = Names.require("agent ID", worker);
    this.notes = notes;
    this.recoveries = notes;
    this.label = worker;
    this.values = new ResultValues(route.store(), scope);
    this.retries =
        new DeliveryRetries(
            route.time(),
            limit.orElse(RETRY_TIME),
            new RetriedRoute(
                route,
                limit,
                failure ->
                    notes.accept(
                        GatherWarnings.ofRetry(
                            label, verb, id, limit.orElse(RETRY_TIME), limit.isEmpty(), failure))));
  }

  /** Returns a courier that retries only for the given time, whatever the deadline. */
  public Courier within(Duration limit) {
    Courier limited = new Courier(route, worker, notes, Optional.of(limit));
    limited.task = task;
    limited.refusesOthers = refusesOthers;
    return limited.inNotes(label, recoveries).expectingReplay(expectsReplay);
  }

  /**
   * Sets what the notes call the worker.
   *
   * @param recoveries receives the note that a delayed delivery has arrived, which is not a warning
   */
  public Courier inNotes(String label, Consumer<String> recoveries) {
    this.label = label;
    this.recoveries = recoveries;
    return this;
  }

  /** Counts this courier's retries among the delayed writes of a fan-out. */
  public Courier countedIn(DelayedWrites delays) {
    retries.countIn(delays);
    return this;
  }

  /**
   * Sets the display name, already masked and shortened, that a start records unless it is blank.
   */
  public Courier shownAs(String name) {
    task =
        new Task(
            name.isBlank() ? Optional.empty() : Optional.of(name), task.command(), task.stops());
    return this;
  }

  /**
   * Makes a start record a digest of the worker's command line, but never the words.
   *
   * @param stops whether the command is stopped when the gather ends
   */
  public void running(List<String> command, boolean stops) {
    task =
        new Task(
            task.displayName(),
            command.isEmpty()
                ? Optional.empty()
                : Optional.of(WorkerNames.ofCommand(scope.run().orElse(""), worker, command)),
            stops);
  }

  /** Says whether skipped work is normal, as it is inside {@code resume}, and needs no warning. */
  public Courier expectingReplay(boolean expected) {
    expectsReplay = expected;
    return this;
  }

  /**
   * Makes a delivery throw {@link InvalidRequestException}, instead of warning, if the worker has
   * delivered a different result to the same attempt (G-12).
   */
  public Courier refusingOthers() {
    refusesOthers = true;
    return this;
  }

  /** Records the worker's start. This is not retried, because no work can be lost yet. */
  public Delivery start() {
    return route.arrivals().attempt(id, worker, () -> record(startOperation()));
  }

  private DeliverOperation startOperation() {
    return DeliverOperation.of(worker, scope, Optional.empty()).about(task);
  }

  /** Records the start of a worker that lives as long as this process (G-6). */
  public Delivery startSupervised() {
    String session = route.handle().session().id();
    return record(DeliverOperation.supervisedStart(worker, scope, session).about(task));
  }

  public String gatherId() {
    return id;
  }

  public String worker() {
    return worker;
  }

  /** Returns whether the gather is over, and a cleanup has taken its job off the current ones. */
  public boolean isInPastJob() {
    return scope.isJob()
        && !JobJournals.isCurrent(StoreView.of(route.store()), scope.id())
        && SyncSpaces.isUsed(route.store(), route.gather())
        && route.status().filter(SyncStatus::open).isEmpty();
  }

  /** Returns whether the agent with this worker's name was registered to deliver to this gather. */
  public boolean isAssigned() {
    return new AgentReader(route.store(), route.time(), scope)
        .registration(worker)
        .flatMap(it -> it.profile().assignment())
        .flatMap(Assignment::gather)
        .filter(id::equals)
        .isPresent();
  }

  private Delivery record(DeliverOperation start) {
    StoreSession session = route.handle().session();
    return started(session, session.run(route.gather(), start));
  }

  /**
   * Records the starts of several workers of one gather with one append, and returns their receipts
   * in order.
   */
  public static List<Delivery> startAll(List<Courier> couriers) {
    if (couriers.isEmpty()) {
      return List.of();
    }
    Route route = couriers.get(0).route;
    StoreSession session = route.handle().session();
    List<Receipt> receipts =
        session.runAll(route.gather(), couriers.stream().map(Courier::startOperation).toList());
    return IntStream.range(0, couriers.size())
        .mapToObj(i -> couriers.get(i).started(session, receipts.get(i)))
        .toList();
  }

  /**
   * Like {@link #startAll}, but retries as a delivery does. Returns nothing if no longer needed.
   */
  public static List<Delivery> startAllWhile(BooleanSupplier needed, List<Courier> couriers) {
    Courier first = couriers.get(0);
    first.verb = "start on";
    return first.retries.run(() -> needed.getAsBoolean() ? startAll(couriers) : List.of());
  }

  /** Returns why the worker's result would be refused, if its start has shown that. */
  public Optional<String> noRoom() {
    return full ? Optional.of(Limit.ofAll(values.areOffered()).words()) : Optional.empty();
  }

  private Delivery started(StoreSession session, Receipt receipt) {
    full =
        receipt.status() == Delivery.Status.RECORDED
            && receipt.limits().contains(Limit.ofAll(values.areOffered()));
    if (receipt.status() == Delivery.Status.RECORDED) {
      session.gatherDeadlines().started(route.gather(), worker, receipt.deadline(), route::status);
    }
    receipt
        .earlier()
        .filter(first -> !expectsReplay && !first.carriedOver())
        .ifPresent(
            first -> notes.accept(GatherWarnings.ofSkippedWork(id, scope, worker, first, now())));
    return new Delivery(id, worker, receipt.status());
  }

  /** Says how old the worker's result is, if it has one from the newest attempt. */
  public Optional<String> describeEarlierResult() {
    return new GatherReader(route.store(), route.time(), route.handle())
        .newestAttempt(route.gather(), SyncPointJournals.WITHOUT_PAYLOADS)
        .flatMap(gather -> gather.results().firstResultOf(worker))
        .filter(first -> !first.carriedOver())
        .map(first -> GatherWarnings.ofSkippedWork(id, scope, worker, first, now()));
  }

  /**
   * Returns the error for a start that is skipped outside a job, if the worker's result is known to
   * be from another command than the one that it is {@link #running} (G-12).
   */
  public Optional<String> conflictOfCommand() {
    if (scope.isJob() || task.command().isEmpty()) {
      return Optional.empty();
    }
    return new GatherReader(route.store(), route.time(), route.handle())
        .newestAttempt(route.gather(), SyncPointJournals.WITHOUT_PAYLOADS)
        .filter(it -> it.commandOf(worker).isPresent())
        .filter(it -> !it.commandOf(worker).equals(task.command()))
        .flatMap(gather -> gather.results().firstResultOf(worker))
        .map(first -> GatherWarnings.ofOtherCommand(id, worker, first, now()));
  }

  /** Records what the result is made from that the worker is about to deliver (JOB-16). */
  public void recordOrigin(Origin origin) {
    OriginOperations.ofOrigin(worker, origin).forEach(this::write);
  }

  /** Records that a run of {@code resume} receives that result. */
  public void recordCall(StageCall call) {
    write(OriginOperations.ofCall(worker, false, call));
  }

  private void write(Operation<Boolean> record) {
    retries.run(() -> route.handle().session().run(route.gather(), record));
  }

  /** Delivers a result, or a success without one. */
  public Delivery deliver(@Nullable Object result) {
    return deliver(result, ResultWriter.BUILT_IN);
  }

  /** Like the other form, with the synchronizer's way of writing results. */
  @SuppressWarnings("exports")
  public Delivery deliver(@Nullable Object result, ResultWriter writer) {
    return route.arrivals().attempt(id, worker, () -> send(content(result, writer)));
  }

  private Content content(@Nullable Object result, ResultWriter writer) {
    if (!(result instanceof Made made)) {
      return GatherRecordCodec.content(worker, result, writer.allowingLarge(values.areOffered()));
    }
    Content content = content(made.result(), writer);
    if (content.bytes() <= SMALL_RESULT && made.origin().files().size() <= FEW_FILES) {
      return content.madeFrom(made.origin());
    }
    recordOrigin(made.origin());
    return content;
  }

  /** Delivers a failure. If a command's own wait has just failed, the message says why. */
  public Delivery fail(WorkerFailure failure) {
    return fail(failure, ErrorDetail.NONE);
  }

  /**
   * Like the other form, with a detail. A command's error line also becomes part of the message.
   */
  public Delivery fail(WorkerFailure failure, ErrorDetail detail) {
    return fail(StoredFailure.of(failure), detail);
  }

  /** Like the other form, for a failure that may be due to a limit on results. */
  @SuppressWarnings("exports")
  public Delivery fail(StoredFailure given, ErrorDetail detail) {
    WorkerFailure failure = given.failure();
    String message =
        failure.message()
            + failure
                .exitCode()
                .map(code -> new FailureContext(route, worker).afterExit(code, detail))
                .orElse("");
    WorkerFailure stored =
        new WorkerFailure(
            failure.kind(),
            FreeText.reason(message),
            failure.exception(),
            failure.exitCode(),
            failure.cause());
    Content content =
        new Content(
            Optional.empty(), 0, Optional.of(given.with(stored)), detail, false, Origin.NONE);
    return route.arrivals().attempt(id, worker, () -> send(content));
  }

  /** Delivers the failure that stands for an exception, which may be the refusal of a result. */
  public Delivery failAfter(Throwable thrown, WorkerFailure failure, ErrorDetail detail) {
    return fail(StoredFailure.after(thrown, failure), detail);
  }

  /** Delivers the failure of a worker that was not started because of {@link #noRoom}. */
  public Delivery failWithoutRoom(WorkerFailure failure) {
    return fail(StoredFailure.at(Limit.ofAll(values.areOffered()), failure), ErrorDetail.NONE);
  }

  /** Delivers the same failure for many workers of one gather with one append, and no retries. */
  @SuppressWarnings("exports")
  public static void failAll(List<Courier> couriers, StoredFailure failure) {
    if (!couriers.isEmpty()) {
      Route route = couriers.get(0).route;
      Optional<Content> content = Optional.of(Content.of(failure));
      route
          .handle()
          .session()
          .runAll(
              route.gather(),
              couriers.stream()
                  .map(it -> DeliverOperation.of(it.worker, it.scope, content))
                  .toList());
    }
  }

  /** Records the cause of the worker's failed wait as the root of the failure that follows. */
  public void passOn(String syncId) {
    new FailureContext(route, worker).passOn(syncId);
  }

  /** Runs a step that has to come before the delivery, and retries it within the same time. */
  public <T> T retrying(Supplier<T> step) {
    return retries.run(step);
  }

  /** Ends the retries, now and for later calls. Each step is still attempted once. */
  public void stop() {
    retries.stop();
  }

  private Delivery send(Content content) {
    StoreSession session = retries.run(route.handle()::session);
    boolean followsStart = session.gatherDeadlines().isWorking(route.gather(), worker);
    Receipt receipt;
    try {
      receipt =
          values.areOffered() && content.result().isPresent()
              ? appendOrRefer(session, content)
              : append(session, content);
    } finally {
      session.gatherDeadlines().finished(route.gather(), worker);
    }
    if (scope.isJob() && !followsStart) {
      enterJob(session, receipt);
    }
    if (retries.wereNeeded()) {
      recoveries.accept(
          "The delivery of %s to \"%s\" has now reached the store.".formatted(label, id));
    }
    receipt.earlier().ifPresent(first -> compare(content, first));
    if (receipt.status() == Delivery.Status.RECORDED) {
      warnOfLoneSurrogate(content);
    } else if (receipt.status() == Delivery.Status.TOO_LARGE
        && receipt.attempt() > Gather.NUMBER
        && !values.areOffered()) {
      notes.accept(GatherWarnings.SUPERSEDED);
    }
    return new Delivery(id, worker, receipt.status());
  }

  private void compare(Content content, FirstResult first) {
    StoredResult stored = new StoredResult(route, scope, worker, first);
    boolean repeated = retries.run(() -> stored.isRepeatedBy(content));
    // In an application's object, another order of a list looks like another order of a set.
    if (repeated
        && (first.isRepeatedBy(content)
            || content.result().filter(StoredPayload::mayHaveSets).isEmpty())) {
      return;
    }
    if (!repeated
        && refusesOthers
        && content.failure().map(StoredFailure::failure).filter(Courier::isCrash).isEmpty()
        && !retries.run(stored::isFromEarlierRun)) {
      throw new InvalidRequestException(
          GatherWarnings.ofRefusedResult(id, scope, worker, first, now()));
    }
    notes.accept(GatherWarnings.ofDroppedResult(id, scope, worker, label, first, now()));
  }

  /** Such a failure comes from an error handler, which must not lose its error over another. */
  private static boolean isCrash(WorkerFailure failure) {
    return failure.exception().isPresent() || failure.exitCode().isPresent();
  }

  private Receipt append(StoreSession session, Content content) {
    DeliverOperation operation =
        DeliverOperation.of(worker, scope, Optional.of(content)).withId(session.newOperationId());
    return retries.run(() -> session.run(route.gather(), operation));
  }

  /** Delivers a result in its record if there is room, and otherwise by reference (G-17). */
  private Receipt appendOrRefer(StoreSession session, Content content) {
    if (content.bytes() <= ResultLimits.IN_RECORD) {
      Receipt receipt = append(session, content.ifThereIsRoom());
      if (receipt.status() != Delivery.Status.TOO_LARGE) {
        return receipt;
      }
    }
    if (!session.gatherDeadlines().isWorking(route.gather(), worker) && !holdGather()) {
      return EXPIRED;
    }
    StoredPayload result = content.result().orElseThrow();
    ResultReference reference;
    try {
      reference =
          retries.run(() ->
              ResultValueWriter.write(
                  values, ResultValues.nameOf(ShortIds.random(), now()), result));
    } catch (JournalAlteredException deleted) {
      if (route.store().list(route.gather().space()).contains(route.gather())) {
        throw deleted;
      }
      return EXPIRED;
    }
    Receipt receipt =
        append(
            session,
            new Content(Optional.of(reference), content.bytes(), Optional.empty())
                .madeFrom(content.origin()));
    if (receipt.status() == Delivery.Status.ALREADY_DELIVERED
        || receipt.status() == Delivery.Status.TOO_LARGE) {
      ResultValueWriter.discard(values, reference.id());
    }
    return receipt;
  }

  /**
   * Records a start, because a cleanup deletes the large results of a job without journals. Returns
   * false if the job has expired.
   */
  private boolean holdGather() {
    try {
      retries.run(() -> expectingReplay(true).record(startOperation()));
      return true;
    } catch (InvalidRequestException refused) {
      if (route.store().tombstone(route.gather()).isEmpty()) {
        throw refused;
      }
      return false;
    }
  }

  /** Comes after the delivery, which must neither wait for the index nor fail with it (JOB-8). */
  private void enterJob(StoreSession session, Receipt receipt) {
    if (receipt.attempt() == 0) {
      // The job has expired, and nothing was stored.
      return;
    }
    String job = scope.id();
    try {
      session.jobs().enter(job);
    } catch (StoreException e) {
      notes.accept(
          "The delivery of %s has reached the store, but reports may omit job %s until its next call. Cause: %s"
              .formatted(label, job, e.getMessage()));
    }
  }

  private void warnOfLoneSurrogate(Content content) {
    content
        .result()
        // A large text may be in a file, and too long for the heap.
        .filter(it -> it.size() <= ResultLimits.IN_RECORD)
        .map(StoredPayload::parse)
        .flatMap(LoneSurrogates::firstIn)
        .or(() -> content.failure().map(StoredFailure::message).flatMap(LoneSurrogates::firstIn))
        .ifPresent(half -> notes.accept(GatherWarnings.ofLoneSurrogate(label, half, id)));
  }

  private Instant now() {
    return route.time().now().wall();
  }
}
