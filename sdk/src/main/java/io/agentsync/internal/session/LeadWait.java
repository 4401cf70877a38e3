package io.agentsync.internal.session;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.session.OngoingWork.Withdrawable;
import io.agentsync.internal.session.worker.PendingOperation;
import io.agentsync.internal.session.worker.SyncPointWorker;
import io.agentsync.internal.syncpoint.LeadOperation;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.Success;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentSyncException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** One lead's wait at a gather. It needs no thread, and runs none of the caller's code. */
final class LeadWait implements Withdrawable, PendingOperation.Sink<Optional<Answer>> {

  /**
   * If the lead's record takes longer, the caller gets its future first, and so is able to cancel
   * it.
   */
  private static final Duration TO_JOIN = Duration.ofSeconds(2);

  private final CallContext context;
  private final SyncPointWorker worker;
  private final LeadOperation.Request request;
  private final PendingOperation<Optional<Answer>> operation;
  private final Consumer<List<Success>> onResults;
  private final CompletableFuture<Optional<Answer>> answer = new CompletableFuture<>();
  private final AtomicBoolean waiting = new AtomicBoolean(true);

  /**
   * Creates a wait that has not begun.
   *
   * @param onResults must not block
   */
  LeadWait(
      CallContext context,
      SyncPointWorker worker,
      LeadOperation.Request request,
      Optional<Duration> lossGrace,
      Consumer<List<Success>> onResults) {
    this.context = context;
    this.worker = worker;
    this.request = request;
    this.onResults = onResults;
    this.operation =
        new PendingOperation<>(LeadOperation.of(request), this, lossGrace.orElse(null), false);
  }

  /** Begins the wait, which its owner withdraws when it is closed. */
  void begin(Object owner) {
    context.work().begin(this, owner);
    context.notifications().beginWaiting();
    try {
      context
          .agents()
          .activity()
          .waitAt(this, AgentJournals.at(worker.point(), request.lead()), request.id());
      worker.submit(operation);
      context.notifications().ensureLeader();
    } catch (RuntimeException | Error e) {
      stopWaiting();
      throw e;
    }
    context.work().withdrawIfOver(this, owner);
  }

  /** Waits for the background thread that writes the lead's record, if the store is on a server. */
  void awaitJoining() {
    // Even after an interrupt: without the record, nothing would show that the job is unfinished.
    Threads.uninterruptibly(
        TO_JOIN.toNanos(),
        (nanos, unit) -> {
          operation.limit().awaitUnderway(Duration.of(nanos, unit.toChronoUnit()));
          return true;
        });
  }

  /** Runs an action, which must not block, when the wait is over. */
  void whenOver(Runnable action) {
    answer.minimalCompletionStage().whenComplete((value, failure) -> action.run());
  }

  /** Withdraws if a future is completed or canceled before the wait is over. */
  void endWith(CompletableFuture<?> future) {
    CallFuture.beforeStages(future).whenComplete((value, failure) -> withdraw());
  }

  boolean isOver() {
    return answer.isDone();
  }

  /** Gives up because the maximum wait has passed. */
  void timeOut() {
    worker.endWait(operation);
  }

  /** Waits until the wait is over. Returns nothing if the lead has given up before the end. */
  Optional<Answer> answer() {
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof AgentSyncException failure ? failure : e;
    }
  }

  @Override
  public void beginWithdrawal() {
    if (!isOver()) {
      worker.cancel(operation);
    }
  }

  @Override
  public void withdraw() {
    beginWithdrawal();
    answer.handle((value, failure) -> null).join();
  }

  @Override
  public void arrived(List<Success> results) {
    onResults.accept(results);
  }

  @Override
  public void done(Optional<Answer> value) {
    try {
      stopWaiting();
    } finally {
      answer.complete(value);
    }
  }

  @Override
  public void failed(AgentSyncException failure) {
    try {
      context.withdrawals().after(failure, worker.point(), operation);
      stopWaiting();
    } finally {
      answer.completeExceptionally(failure);
    }
  }

  private void stopWaiting() {
    if (waiting.getAndSet(false)) {
      context.notifications().stopWaiting();
      context.work().end(this);
      context
          .agents()
          .activity()
          .stopWaiting(this, AgentJournals.at(worker.point(), request.lead()));
    }
  }
}
