package io.agentsync;

import io.agentsync.internal.agent.Deliveries;
import io.agentsync.internal.agent.Failures;
import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.engine.LaggingStore;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.WorkerFailure;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The low-level calls behind {@link SyncJob#fanOut} and {@link Gathering}, which register no agent.
 * Obtain them from {@link AgentSynchronizer#gathers}. Most programs use {@link
 * Agent.Builder#deliver} and {@link Agent#gather} instead, and {@link Gathering} explains the
 * concept. For a gather that has been {@linkplain SyncJob#reopen() reopened}, these calls apply to
 * the newest attempt.
 *
 * <p>This class is thread-safe.
 */
public final class Gathers {

  private final ScopeContext context;
  private final StartedCommands commands;
  private final Deliveries deliveries;

  Gathers(ScopeContext context, StartedCommands commands) {
    this.context = context;
    this.commands = commands;
    this.deliveries = new Deliveries(context);
  }

  /**
   * Records that a worker has started. If it is registered and dies without delivering, a lead does
   * not have to wait for the deadline, even if that lead comes later.
   *
   * @return what would become of a delivery now
   */
  public Delivery start(String gatherId, String worker) {
    return deliveries.courier(gatherId, worker).start();
  }

  /**
   * Registers a worker and starts its command, as {@code sync-diag exec --deliver-to} does. Unlike
   * with {@link SynchronizedAgentRegistry#startAgent}, the worker lives as long as <em>this</em>
   * process, which has yet to deliver for it when the command ends. The caller deregisters the
   * worker afterward, even if the command could not be started.
   *
   * @param started receives the receipt for the {@linkplain #start start}, before the command is
   *     started. If it throws, the command is not started.
   * @throws io.agentsync.model.AgentConflictException if another process is using the name
   * @throws IOException if the command cannot be started
   */
  public Process supervise(
      String gatherId,
      String worker,
      String role,
      ProcessBuilder command,
      Consumer<Delivery> started)
      throws IOException {
    return supervise(gatherId, worker, role, List.of(), command, started);
  }

  /**
   * Like the other form, with capabilities. Unless there are none, they replace the capabilities of
   * an earlier registration.
   */
  public Process supervise(
      String gatherId,
      String worker,
      String role,
      Collection<String> capabilities,
      ProcessBuilder command,
      Consumer<Delivery> started)
      throws IOException {
    return commands.supervise(
        deliveries.courier(gatherId, worker), role, capabilities, command, started);
  }

  /**
   * Returns the receipt for the last delivery of a worker, even after a cleanup.
   *
   * @return empty if the worker has delivered nothing since its newest {@linkplain #start start}. A
   *     start after a cleanup is not recorded, and so does not count.
   */
  public Optional<Delivery> receipt(String gatherId, String worker) {
    Names.require("agent ID", worker);
    if (context.store() instanceof LaggingStore store) {
      // A supervisor that missed its command's failure would replace it with a success (G-6).
      store.catchUp();
    }
    return context
        .gathers()
        .read(gatherId)
        .map(found -> found.receipts().get(worker))
        .map(status -> new Delivery(gatherId, worker, status));
  }

  /**
   * Hands in a worker's result and returns without waiting for a lead. A worker's first result is
   * final, and replaces any failure that it has delivered before. Delivering the same value again
   * is safe. A different one is refused or, if the job is being run again, dropped with a warning.
   *
   * <p>While the store is unreachable or its disk is full, this call retries for ten minutes, or
   * until the gather's deadline if that is later. An interrupt or closing the synchronizer ends the
   * retries. The call then throws the store's last error, and leaves the interrupt flag set.
   *
   * @param result any {@linkplain io.agentsync.model.SyncOptions.Builder#payload payload}, or
   *     whatever the {@linkplain SynchronizerBuilder#resultMapper result mapper} can write; null
   *     for a success without a result. A lead that would read a subclass as its base class reports
   *     the result as {@code UNREADABLE}.
   * @throws InvalidRequestException if the result is too large or cannot be written as JSON, in
   *     which case nothing is recorded, or if the worker has delivered a different result to the
   *     same attempt. The latter does not apply under {@link SyncJob#resume}.
   */
  public Delivery deliver(String gatherId, String worker, @Nullable Object result) {
    return deliveries.explicit(gatherId, worker).deliver(result, context.resultWriter());
  }

  /**
   * Hands in a worker's failure, so that the lead does not wait for that worker any longer. It is
   * retried as in {@link #deliver}.
   *
   * @throws InvalidRequestException if the failure's kind is not {@code FAILED}, or if the worker
   *     has delivered a result as in {@link #deliver}. A failure that stands for an exception or an
   *     exit code is then only dropped, with a warning.
   */
  public Delivery fail(String gatherId, String worker, WorkerFailure failure) {
    if (InternalModel.require("failure", failure).kind() != WorkerFailure.Kind.FAILED) {
      throw new InvalidRequestException(
          "A worker cannot deliver a failure of the kind %s. Use WorkerFailure.reported or threw."
              .formatted(failure.kind()));
    }
    return deliveries.explicit(gatherId, worker).fail(failure);
  }

  /** Logs a worker's exception and hands it in as a failure, along with its {@link ErrorDetail}. */
  public Delivery failWith(String gatherId, String worker, Throwable thrown) {
    Courier courier = deliveries.courier(gatherId, worker);
    deliveries.logFailure(gatherId, worker, InternalModel.require("thrown", thrown));
    return courier.failAfter(thrown, WorkerFailure.threw(thrown), Failures.detail(thrown));
  }

  /** Prepares the wait of a lead, as {@link Agent#gather} does. */
  public <T> Gathering<T> gather(String gatherId, String lead, Class<T> type) {
    return gather(gatherId, lead, ResultType.of(type));
  }

  /** Like the other form, for generic results such as {@code List<Finding>}. */
  public <T> Gathering<T> gather(String gatherId, String lead, ResultType<T> type) {
    return new Gathering<>(new GatherLead<>(context, gatherId, lead, type, wait -> {}));
  }

  /** Returns the state of a gather, even after a cleanup, or empty if there is no such gather. */
  public Optional<GatherStatus> status(String gatherId) {
    return context
        .gathers()
        .read(gatherId)
        .map(context.gathers()::explain)
        .map(GatherOutcomes::status);
  }

  /**
   * Returns the outcome of a gather without collecting it, even after a cleanup. To wait for it,
   * call {@link AgentSynchronizer#awaitSyncPoint(String)} first.
   *
   * <p>The results of a fan-out are in the order that its inputs had in its latest run; see {@link
   * Gathered#workers}. If a field of the type seems to have been renamed since they were stored, a
   * warning is logged, and is among the {@link Gathered#warnings}.
   *
   * @return empty if there is no such gather, or it has not ended
   */
  public <T> Optional<Gathered<T>> result(String gatherId, Class<T> type) {
    InternalModel.require("type", type);
    ResultType<Object> stored =
        InternalModel.readBy(ResultType.of(Object.class), context.resultWriter().mapper());
    return context
        .gathers()
        .readWithResults(gatherId)
        .map(context.gathers()::explain)
        .flatMap(it ->
            it.result()
                .map(result ->
                    InternalModel.gathered(
                            context.handle().readable(context.scope(), result),
                            it.status(),
                            stored,
                            List.of(),
                            it.gather().inputOrder(),
                            it.gather().errorDetails())
                        .as(ResultType.of(type))));
  }
}
