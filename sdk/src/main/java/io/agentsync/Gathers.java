package io.agentsync;

import io.agentsync.admin.Courier;
import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.context.LoggedAgents;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Arguments;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The low-level calls for gathers, which register no agent. Obtain them from {@link
 * AgentSynchronizer#gathers}. Most programs use {@link Agent.Builder#deliver} and {@link
 * Agent#gather} instead, and {@link Gathering} explains the concept. For a gather that has been
 * {@linkplain SyncJob#reopen() reopened}, these calls apply to the newest attempt.
 *
 * <p>This class is thread-safe.
 */
public final class Gathers {

  private static final Logger LOG = LoggerFactory.getLogger(Gathers.class);

  final AgentSynchronizer synchronizer;
  final SharedParts shared;
  final StoreHandle handle;
  final ObservedWaits waits;

  Gathers(
      AgentSynchronizer synchronizer, SharedParts shared, StoreHandle handle, ObservedWaits waits) {
    this.synchronizer = synchronizer;
    this.shared = shared;
    this.handle = handle;
    this.waits = waits;
  }

  /**
   * Records that a worker has started. If it is registered and dies without delivering, a lead does
   * not have to wait for the deadline, even if that lead comes later.
   *
   * @return what would become of a delivery now
   */
  public Delivery start(String gatherId, String worker) {
    return courier(gatherId, worker).start();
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
    return supervise(courier(gatherId, worker), role, capabilities, command, started);
  }

  /** Like the other forms, with the courier for the start. This is only for {@code sync-diag}. */
  @SuppressWarnings("exports")
  public Process supervise(
      Courier courier,
      String role,
      Collection<String> capabilities,
      ProcessBuilder command,
      Consumer<Delivery> started)
      throws IOException {
    Arguments.require("started", started);
    Runnable start = () -> started.accept(courier.startSupervised());
    if (courier.isInPastJob()) {
      // A registration would renew the job, even if the command is then not run (JOB-8).
      start.run();
      start = () -> {};
    }
    return synchronizer
        .registry()
        .commands
        .supervise(
            courier.worker(),
            SynchronizedAgentRegistry.profile(role, capabilities, Map.of())
                .assigned(
                    Optional.of(
                        new Assignment(synchronizer.run(), Optional.of(courier.gatherId())))),
            Arguments.require("command", command),
            start);
  }

  /**
   * Returns the receipt for the last delivery of a worker, even after a cleanup.
   *
   * @return empty if the worker has delivered nothing since its newest {@linkplain #start start}. A
   *     start after a cleanup is not recorded, and so does not count.
   */
  public Optional<Delivery> receipt(String gatherId, String worker) {
    Names.require("agent ID", worker);
    return synchronizer
        .admin()
        .gather(gatherId)
        .map(found -> found.receipts().get(worker))
        .map(status -> new Delivery(gatherId, worker, status));
  }

  /**
   * Hands in a worker's result and returns without waiting for a lead. A worker's first result is
   * final, and replaces any failure that it has delivered before. If a different result is dropped
   * for that reason, a warning is logged.
   *
   * <p>While the store is unreachable or its disk is full, this call retries for ten minutes, or
   * until the gather's deadline if that is later. An interrupt or closing the synchronizer ends the
   * retries. The call then throws the store's last error, and leaves the interrupt flag set.
   *
   * @param result any {@linkplain io.agentsync.model.SyncOptions.Builder#payload payload}, or
   *     whatever the {@linkplain SynchronizerBuilder#resultMapper result mapper} can write; null
   *     for a success without a result
   * @throws InvalidRequestException if the result is too large or cannot be written as JSON, in
   *     which case nothing is recorded
   */
  public Delivery deliver(String gatherId, String worker, @Nullable Object result) {
    return courier(gatherId, worker).deliver(result, shared.results);
  }

  /**
   * Hands in a worker's failure, so that the lead does not wait for that worker any longer. It is
   * retried as in {@link #deliver}.
   *
   * @throws InvalidRequestException if the failure's kind is not {@code FAILED}
   */
  public Delivery fail(String gatherId, String worker, WorkerFailure failure) {
    if (Arguments.require("failure", failure).kind() != WorkerFailure.Kind.FAILED) {
      throw new InvalidRequestException(
          "A worker cannot deliver a failure of the kind %s. Use WorkerFailure.reported or threw."
              .formatted(failure.kind()));
    }
    return courier(gatherId, worker).fail(failure);
  }

  /** Logs a worker's exception and hands it in as a failure, along with its {@link ErrorDetail}. */
  public Delivery failWith(String gatherId, String worker, Throwable thrown) {
    Courier courier = courier(gatherId, worker);
    logFailure(gatherId, worker, Arguments.require("thrown", thrown));
    return courier.fail(WorkerFailure.threw(thrown), Failures.detail(thrown));
  }

  void logFailure(String gatherId, String worker, Throwable thrown) {
    synchronizer.failures.failed(synchronizer.scope().inLog('"' + gatherId + '"'), worker, thrown);
  }

  /** Prepares the wait of a lead, as {@link Agent#gather} does. */
  public <T> Gathering<T> gather(String gatherId, String lead, Class<T> type) {
    return gather(gatherId, lead, ResultType.of(type));
  }

  /** Like the other form, for generic results such as {@code List<Finding>}. */
  public <T> Gathering<T> gather(String gatherId, String lead, ResultType<T> type) {
    return gather(gatherId, lead, type, wait -> {});
  }

  <T> Gathering<T> gather(String gatherId, String lead, ResultType<T> type, GatherOwner owner) {
    return new Gathering<>(
        this, name(gatherId), Names.require("agent ID", lead), readable(type), owner);
  }

  /** Returns a type that is read with the mapper of this synchronizer. */
  <T> ResultType<T> readable(ResultType<T> type) {
    return Arguments.require("type", type).readBy(shared.results.mapper());
  }

  /** Returns the state of a gather, even after a cleanup, or empty if there is no such gather. */
  public Optional<GatherStatus> status(String gatherId) {
    return synchronizer
        .admin()
        .gather(gatherId)
        .map(synchronizer.admin()::explain)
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
    Arguments.require("type", type);
    return synchronizer
        .admin()
        .gatherWithResults(gatherId)
        .map(synchronizer.admin()::explain)
        .flatMap(
            it ->
                it.result()
                    .map(
                        result ->
                            new Gathered<>(
                                    handle.readable(synchronizer.scope(), result),
                                    it.status(),
                                    Object.class)
                                .as(readable(ResultType.of(Object.class)), it.gather().inputOrder())
                                .as(ResultType.of(type))
                                .withErrorDetails(it.gather().errorDetails())));
  }

  /** Returns the run of the job's program, if that is inside {@code resume} in this process. */
  Optional<ProgramRun> program() {
    return shared.program(synchronizer.scope());
  }

  boolean keepsPartial() {
    return program().filter(it -> it.keepsPartial).isPresent();
  }

  JournalName name(String gatherId) {
    return SyncSpaces.gathers(synchronizer.scope()).journal(Names.require("gather ID", gatherId));
  }

  /** Sets what the log calls an agent that this process is about to register. */
  void label(String agent, String label) {
    handle.session().context.names().label(AgentJournals.of(synchronizer.scope(), agent), label);
  }

  /** Begins a sentence in the log about a wait of one of this process's agents. */
  String whose(String agent) {
    return handle
        .present()
        .map(it -> it.context.names())
        .orElseGet(LoggedAgents::new)
        .whose(AgentJournals.of(synchronizer.scope(), agent));
  }

  Courier courier(String gatherId, String worker) {
    return courier(gatherId, worker, worker);
  }

  /** Returns a courier whose notes go to the log, where the worker is called {@code label}. */
  Courier courier(String gatherId, String worker, String label) {
    Scope scope = synchronizer.scope();
    Courier.Route route =
        new Courier.Route(shared.store, shared.time, handle, synchronizer.arrivals, name(gatherId));
    return new Courier(route, worker, note -> LOG.warn("{}", scope.withJob(note)))
        .inNotes(label, note -> LOG.info("{}", scope.withJob(note)))
        .expectingReplay(ResumedJobs.expectsReplays(synchronizer));
  }
}
