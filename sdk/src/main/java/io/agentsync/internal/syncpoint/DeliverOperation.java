package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.GatherRecord.Task;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.report.Origin;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Records that a worker has started, or hands in its result or failure, and returns the receipt
 * (G-2). It never waits for a lead.
 *
 * @param content what the worker delivers; empty if it only says that it has started
 * @param supervisor see {@link Start#supervisor}
 * @param task what a start says about the work
 * @param op the ID for the record, which all attempts of a delivery share; empty for a new one
 * @param written the record that was appended; empty before that
 */
public record DeliverOperation(
    String worker,
    Scope scope,
    Optional<Content> content,
    Optional<String> supervisor,
    Task task,
    Optional<String> op,
    Optional<GatherRecord> written)
    implements GatherOperation<DeliverOperation.Receipt> {

  /**
   * A result with its size, or a failure.
   *
   * @param optional see {@link Deliver#optional}
   */
  public record Content(
      Optional<StoredPayload> result,
      long bytes,
      Optional<StoredFailure> failure,
      ErrorDetail detail,
      boolean optional,
      Origin origin) {
    public Content(Optional<StoredPayload> result, long bytes, Optional<StoredFailure> failure) {
      this(result, bytes, failure, ErrorDetail.NONE, false, Origin.NONE);
    }

    /** Returns the same result, to be delivered only if the journal has room for it. */
    public Content ifThereIsRoom() {
      return new Content(result, bytes, failure, detail, true, origin);
    }

    /** Returns the same result, with what it is made from. */
    public Content madeFrom(Origin other) {
      return new Content(result, bytes, failure, detail, optional, other);
    }

    private boolean isByReference() {
      return result.orElse(null) instanceof ResultReference;
    }

    /** Returns the content of a failure. */
    public static Content of(StoredFailure failure) {
      return new Content(Optional.empty(), 0, Optional.of(failure));
    }
  }

  /**
   * What the worker learns.
   *
   * @param earlier the result that counts instead, if the status is {@code ALREADY_DELIVERED}
   * @param deadline the gather's deadline, if it is running
   * @param attempt the gather's newest attempt; 0 if there is no gather, or it was not read
   * @param limits for a start, the limits at which the worker's result would probably be refused
   */
  public record Receipt(
      Status status,
      Optional<FirstResult> earlier,
      Optional<Instant> deadline,
      long attempt,
      Set<Limit> limits) {

    /** Returns the receipt of a call that has not read the gather. */
    public static Receipt late() {
      return new Receipt(Status.LATE, Optional.empty(), Optional.empty(), 0, Set.of());
    }
  }

  /** Returns the operation before its first step. */
  public static DeliverOperation of(String worker, Scope scope, Optional<Content> content) {
    return new DeliverOperation(
        worker, scope, content, Optional.empty(), Task.UNKNOWN, Optional.empty(), Optional.empty());
  }

  /** Returns the start of a worker for which a session will deliver. */
  public static DeliverOperation supervisedStart(String worker, Scope scope, String session) {
    return new DeliverOperation(
        worker,
        scope,
        Optional.empty(),
        Optional.of(session),
        Task.UNKNOWN,
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a start that also describes its work. */
  public DeliverOperation about(Task other) {
    return new DeliverOperation(worker, scope, content, supervisor, other, op, written);
  }

  /** Returns an operation that can be retried, because it recognizes its own record (J-6). */
  public DeliverOperation withId(String id) {
    return new DeliverOperation(worker, scope, content, supervisor, task, Optional.of(id), written);
  }

  @Override
  public Step<Receipt> next(Optional<Gather> gather, boolean spent, Moment now, String freshOp) {
    if (spent && gather.isEmpty() && content.isEmpty() && scope.isJob()) {
      // With LATE, the worker would skip its work as if a lead had an outcome to report (JOB-6).
      throw new InvalidRequestException(
          "%s was not started, because its gather in job %s has been used and cleaned up. The results are deleted, but the ID cannot be used again yet. Use a new job ID."
              .formatted(worker, scope.id()));
    }
    if (gather.isEmpty() && content.filter(Content::isByReference).isPresent()) {
      // The job has expired since the result was written, so a cleanup may delete that (G-17).
      return new Step.Done<>(receipt(Status.LATE, gather));
    }
    Optional<Status> status =
        gather
            .flatMap(it -> ownReceipt(it).or(() -> known(it)))
            .or(() -> spent ? Optional.of(Status.LATE) : Optional.empty());
    if (status.isPresent()) {
      return new Step.Done<>(receipt(status.get(), gather));
    }
    // A record that is not in the journal is appended again under the same ID (J-6).
    GatherRecord record = written.orElseGet(() -> record(gather, now, op.orElse(freshOp)));
    if (written.isEmpty()
        && record instanceof Deliver delivery
        && delivery.optional()
        && gather.filter(it -> !it.room.hasRoomFor(delivery)).isPresent()) {
      return new Step.Done<>(receipt(Status.TOO_LARGE, gather));
    }
    if (gather.filter(it -> it.hasCountedSuccess(worker)).isPresent() && content.isEmpty()) {
      // No work follows this start, so it does not count as written: the receipt must be durable.
      return new Step.Append<>(record, withId(record.op()));
    }
    return new Step.Append<>(
        record,
        new DeliverOperation(worker, scope, content, supervisor, task, op, Optional.of(record)));
  }

  /** Returns what became of this call's record, if a gather has it. */
  public Optional<Status> ownReceipt(Gather gather) {
    return written.map(GatherRecord::op).or(() -> op).flatMap(gather::receipt);
  }

  private Receipt receipt(Status status, Optional<Gather> gather) {
    return new Receipt(
        status,
        gather
            .filter(any -> status == Status.ALREADY_DELIVERED)
            .flatMap(it -> it.results().firstResultOf(worker)),
        gather
            .filter(Gather::open)
            .flatMap(it -> it.deadlines().stream().findFirst())
            .map(it -> it.from().wallAfter(it.after())),
        gather.map(Gather::number).orElse(0L),
        content.isEmpty() && gather.isPresent()
            ? gather.get().room.limitsReachedFor(worker, scope.isJob())
            : Set.of());
  }

  /** Returns the receipt if a record would add nothing. */
  private Optional<Status> known(Gather gather) {
    // Outside a run, a worker that comes after the end belongs to another job (G-7).
    if (gather.hasCountedSuccess(worker) && (scope.run().isPresent() || gather.open())) {
      return isNewsToTheLead(gather) ? Optional.empty() : Optional.of(Status.ALREADY_DELIVERED);
    }
    // A late start is recorded only to keep an earlier attempt's receipt from passing for its own.
    return content.isEmpty() && !gather.open() && !gather.lastReceipts().containsKey(worker)
        ? Optional.of(Status.LATE)
        : Optional.empty();
  }

  /** Returns whether this call is the first sign that the worker's result may be stale (G-12). */
  private boolean isNewsToTheLead(Gather gather) {
    FirstResult first = gather.results().firstResultOf(worker).orElseThrow();
    return gather.open()
        && !first.cameAgain()
        && content.map(it -> !first.isRepeatedBy(it)).orElse(scope.run().isEmpty());
  }

  private GatherRecord record(Optional<Gather> gather, Moment now, String op) {
    if (content.isEmpty()) {
      return new Start(op, worker, supervisor, scope.isJob(), task, now);
    }
    Content it = content.get();
    // In a job, the earlier result may be dropped before this record lands (JOB-4).
    if (!scope.isJob()
        && gather.filter(known -> known.open() && known.hasCountedSuccess(worker)).isPresent()) {
      // This record cannot count, and its result would escape the limit on the size (G-10).
      return new Deliver(op, worker, Optional.empty(), 0, it.failure(), now);
    }
    ErrorDetail detail =
        gather.map(known -> known.room.hasRoomForDetail()).orElse(true)
            ? it.detail()
            : it.detail().brief();
    Deliver record =
        new Deliver(
            op,
            worker,
            it.result(),
            it.bytes(),
            it.failure(),
            now,
            detail,
            it.optional(),
            it.origin());
    return it.optional() || gather.map(known -> known.room.hasRoomFor(record)).orElse(true)
        ? record
        : new Deliver(op, worker, Optional.empty(), 0, Optional.of(record.refusal()), now);
  }

  /** Returns true unless a start was recorded: with any other receipt, the worker may exit. */
  @Override
  public boolean needsDurability() {
    return content.isPresent() || written.isEmpty();
  }
}
