package io.agentsync.internal.session.worker;

import io.agentsync.internal.diagnosis.FailedWaits;
import io.agentsync.internal.session.watch.SessionJobs;
import io.agentsync.internal.syncpoint.CancelOperation;
import io.agentsync.internal.syncpoint.CanceledCalls;
import io.agentsync.internal.syncpoint.DeliverOperation;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.LeadOperation;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.WatchOperation;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Cause;
import io.agentsync.model.Delivery;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Cancellation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies the cancellation of a job to one of its sync points (JOB-5). The check is part of the
 * worker's turn, so it has the same time limits as any other read (SP-12), and the calls of one
 * turn share it. Outside a job, this class does nothing.
 *
 * <p>One thread at a time may use this class.
 */
final class JobGate {

  private final SessionJobs jobs;
  private final JournalName point;
  private final @Nullable String job;
  private final SharedIds sharedIds;
  private final SyncPointWorker worker;
  private final List<PendingOperation<?>> unchecked = new ArrayList<>();

  /** The calls that make the job current unless they are refused, with what their check found. */
  private final Map<PendingOperation<?>, SessionJobs.Standing> entering = new HashMap<>();

  private SessionJobs.@Nullable Watcher watcher;
  private @Nullable CancelOperation cancel;
  private boolean otherKindHasId;

  JobGate(SessionJobs jobs, JournalName point, SharedIds sharedIds, SyncPointWorker worker) {
    this.jobs = jobs;
    this.point = point;
    this.job = SyncSpaces.scopeOf(point.space()).job().orElse(null);
    this.sharedIds = sharedIds;
    this.worker = worker;
  }

  /** Notes a new call, before its first step. */
  void add(PendingOperation<?> call) {
    if (job != null && (CanceledCalls.needsCheck(call.operation()) || observes(call))) {
      unchecked.add(call);
    }
  }

  /**
   * Checks the job at the beginning of a turn, if a new call needs that.
   *
   * @param mayBeNew whether the same request should look for this sync point
   * @return whether the request has shown that the sync point has neither a journal nor a tombstone
   */
  boolean check(OperationRunner operations, boolean mayBeNew) {
    if (job == null) {
      return false;
    }
    if (watcher != null) {
      watcher.cancellation().ifPresent(this::canceledBy);
    }
    unchecked.removeIf(call -> call.isDone() || call.isAbandoned());
    entering.keySet().removeIf(call -> call.isDone() || call.isAbandoned());
    if (unchecked.isEmpty()) {
      return false;
    }
    boolean isNew = false;
    try {
      List<JournalName> rivals = sharedIds.toCheck();
      List<JournalName> names = new ArrayList<>(rivals);
      if (mayBeNew) {
        names.add(point);
      }
      SessionJobs.Standing standing = jobs.check(job, names);
      isNew = mayBeNew && !standing.used().contains(point);
      otherKindHasId = rivals.stream().anyMatch(standing.used()::contains);
      sharedIds.foundFree(!rivals.isEmpty() && !otherKindHasId);
      standing.cancellation().ifPresent(this::canceledBy);
      if (standing.needsEntry(job)) {
        unchecked.stream()
            .filter(call -> !observes(call))
            .forEach(call -> entering.put(call, standing));
      }
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      // The deliveries and waits in the same turn do not depend on the check.
      unchecked.forEach(call -> operations.fail(call, e));
    }
    unchecked.clear();
    return isNew;
  }

  /** Returns whether a call may have to make the job current before it appends a record. */
  boolean awaitsEntry() {
    return !entering.isEmpty();
  }

  /** Makes the job current before a call takes a step, unless that step refuses it (JOB-8). */
  void beforeStep(PendingOperation<?> call, Step<?> step) {
    SessionJobs.Standing standing = entering.get(call);
    if (job != null
        && standing != null
        && !(step instanceof Step.Done<?> done && isRefusal(done.result()))) {
      jobs.enter(job, standing);
      entering.clear();
    }
  }

  private static boolean isRefusal(Object result) {
    Object answer = result instanceof Optional<?> it && it.isPresent() ? it.get() : result;
    return (answer instanceof SyncResult sync && sync.outcome() == SyncOutcome.MISMATCH)
        || (answer instanceof LeadOperation.Answer lead && lead.mismatch().isPresent())
        || (answer instanceof DeliverOperation.Receipt start
            && start.status() == Delivery.Status.LATE);
  }

  boolean inJob() {
    return job != null;
  }

  private static boolean observes(PendingOperation<?> call) {
    return call.operation() instanceof WatchOperation;
  }

  private void canceledBy(Cancellation cancellation) {
    cancel = SessionJobs.ending(cancellation);
  }

  /**
   * Returns the operation that aborts the open generation; null unless the job is known to be
   * canceled.
   */
  @Nullable CancelOperation cancel() {
    return cancel;
  }

  /** Returns the result of a call that the job refuses. */
  <T> Optional<T> refusal(Operation<T> call, SyncPoint state, Moment now) {
    // An observer looks for a sync point first, and then for the gather.
    if (cancel == null || (otherKindHasId && call instanceof WatchOperation)) {
      return Optional.empty();
    }
    Cancellation by = cancel.cancellation();
    Cause cause =
        FailedWaits.ofCancellation(point.id(), by.job(), by.actor(), by.reason(), by.at());
    return new CanceledCalls(cancel, state, now).answer(call, result -> result.withCause(cause));
  }

  /**
   * Tells the workers in this process if their gather, which has just been read, has ended (JOB-6).
   */
  void afterReading(SyncPoint state) {
    if (job != null) {
      state.gather().flatMap(Gather::end).ifPresent(end -> jobs.ended(point, end));
    }
  }

  /** Watches the job for as long as any call is left. */
  void afterTurn(boolean anyCalls) {
    sharedIds.foundFree(false);
    if (!anyCalls) {
      // After the job has expired, its ID may belong to another job.
      cancel = null;
      unchecked.clear();
      entering.clear();
      if (watcher != null) {
        watcher.close();
        watcher = null;
      }
    } else if (job != null && watcher == null) {
      watcher = jobs.watch(job, Optional.empty(), stop -> worker.notified());
    }
  }
}
