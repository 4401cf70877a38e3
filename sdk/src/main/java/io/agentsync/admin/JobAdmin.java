package io.agentsync.admin;

import io.agentsync.internal.command.CommandBatch;
import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.diagnosis.text.GatherWarnings;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.inspect.jobs.JobCanceling;
import io.agentsync.internal.job.StageGate;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.internal.lead.GatherOwner;
import io.agentsync.internal.naming.InputDigest;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.rerun.JobRedoing;
import io.agentsync.internal.rerun.JobReopening;
import io.agentsync.internal.rerun.JobResuming;
import io.agentsync.internal.rerun.JobStages;
import io.agentsync.internal.rerun.LeftoverGathers;
import io.agentsync.internal.rerun.StageRerun;
import io.agentsync.internal.rerun.StoredWorkers;
import io.agentsync.internal.synchronizer.JobRecords;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.ReopenOperation.Retry;
import io.agentsync.internal.view.StoreView;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.report.CancelReport;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.RedoReport;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.Stop;
import io.agentsync.model.report.StopWatcher;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.NearNames;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** What an operator or {@code sync-diag} can do to one job. This class is thread-safe. */
public final class JobAdmin {

  private final ScopeContext context;
  private final JobRecords records;
  private final StoreView store;
  private final String id;
  private final JobCanceling canceling;
  private final JobReopening reopening;
  private final JobResuming resuming;

  JobAdmin(ScopeContext context) {
    this.context = context;
    this.records = context.job();
    this.store = StoreView.of(context.store());
    this.id = records.id();
    this.canceling =
        new JobCanceling(
            context.store(),
            context.handle(),
            context.timeForReaders(),
            id,
            context.settings().operator());
    this.reopening = records.reopening();
    this.resuming = records.resuming();
  }

  public String id() {
    return id;
  }

  /** Returns whether the job is current, canceled or in the history. */
  public boolean exists() {
    return JobJournals.isKnown(store, id);
  }

  /**
   * Checks that the job {@link #exists}.
   *
   * @throws InvalidRequestException if it does not
   */
  public void requireKnown() {
    if (!exists()) {
      List<String> near = NearNames.of(id, JobJournals.current(store));
      throw new InvalidRequestException(
          "There is no job \"%s\" in %s%s"
              .formatted(
                  id,
                  store.location(),
                  near.isEmpty()
                      ? ". Check the job's ID and the store."
                      : NearNames.question(near)));
    }
  }

  /** Reads the job's cancellation, with one request. */
  public Optional<Cancellation> cancellation() {
    return records.cancellation();
  }

  /**
   * Cancels the job, which ends its open waits and refuses later ones. This is safe to repeat.
   *
   * @throws InvalidRequestException if the job is unknown
   */
  public CancelReport cancel(Optional<String> reason, boolean dryRun) {
    requireKnown();
    return dryRun ? canceling.preview(stored(reason)) : cancelOwn(reason);
  }

  /** Like {@link #cancel}, for a job that the caller has begun and that may have no records yet. */
  public CancelReport cancelOwn(Optional<String> reason) {
    return canceling.cancel(stored(reason));
  }

  private static Optional<String> stored(Optional<String> reason) {
    return InternalModel.require("reason", reason)
        .map(String::strip)
        .filter(it -> !it.isEmpty())
        .map(FreeText::reason);
  }

  /**
   * Gives each failed gather a new attempt. This is safe to repeat.
   *
   * @param gatherId the only gather to reopen, which may also be a partial success
   * @throws InvalidRequestException if the job is canceled, or the job or the gather is unknown
   */
  public ReopenReport reopen(Optional<String> gatherId, boolean dryRun) {
    gatherId.ifPresent(it -> Names.require("gather ID", it));
    requireKnown();
    records.requireNotCanceled("reopened");
    JobStages stages = new JobStages(reopening.store(), id);
    ReopenReport report =
        reopening.run(
            gatherId.isPresent() ? Retry.NAMED : Retry.FAILED,
            gatherId,
            dryRun,
            (id, gather) -> {});
    return new ReopenReport(
        id,
        dryRun,
        report.gathers().stream()
            .map(it ->
                it.effect() == ReopenReport.Effect.REOPENED
                    ? it.before(stages.endedAfter(it.id()))
                    : it)
            .toList());
  }

  /**
   * Prepares the job for its program to run again (JOB-10). This does nothing to an unknown job.
   *
   * @throws InvalidRequestException if the job is canceled
   */
  public ReopenReport resume() throws InterruptedException {
    records.requireNotCanceled("resumed");
    return resuming.resume(false, Optional.empty(), new LeftoverGathers());
  }

  /**
   * Prepares the gather of a step that the tool runs, as a fan-out does in Java.
   *
   * @param input the texts that the step's result depends on
   * @param formerInput the texts by which earlier releases identified the same input
   * @param runBegan when the {@code resume} began under which the step runs, if there is one
   * @throws RuntimeException the review's refusal, if it stops the step
   */
  @SuppressWarnings("exports")
  public StepAgents prepareForLeadStep(
      String gatherId,
      List<String> input,
      List<String> formerInput,
      Duration timeout,
      Optional<Instant> runBegan,
      ResultReview review)
      throws InterruptedException {
    Names.require("step ID", gatherId);
    StoredNames.Input only =
        new StoredNames.Input(
            InputDigest.ofTexts(input, formerInput), WorkerNames.label(gatherId, null));
    StageGate gate = new StageGate(context, gatherId, review);
    boolean finished = admit(gate, () -> gate.passInputs(List.of(only), List.of()));
    StoredWorkers stored = resuming.workers(gatherId).orElse(StoredWorkers.NONE);
    String worker =
        new StoredNames(gatherId, stored.planned(), stored.results().keySet(), any -> true)
            .workersFor(List.of(only), false)
            .get(0)
            .name();
    Set<String> workers = Set.of(worker);
    Optional<Boolean> succeeded = runBegan.flatMap(it -> stored.successSince(it, workers));
    if (succeeded.equals(Optional.of(false))) {
      resuming.retryStep(gatherId);
    }
    resuming.prepareForLead(gatherId, new GatherPlan(workers, 1, Optional.empty(), timeout));
    return new StepAgents(
        WorkerNames.ofLead(gatherId),
        worker,
        finished,
        stored.rerun(gatherId, workers, Set.of(), Set.of(), false),
        succeeded.orElse(false)
            ? Optional.of(GatherWarnings.ofRepeatedStep(gatherId))
            : Optional.empty());
  }

  /**
   * Takes away the result of a worker of {@code exec}, unless it may be reused (JOB-16).
   *
   * @param command the words by which the worker's command line is recognized
   * @return whether the worker has a result
   * @throws RuntimeException the review's refusal, if it stops the worker
   */
  @SuppressWarnings("exports")
  public boolean prepareForWorker(
      String gatherId, String worker, String role, List<String> command, ResultReview review)
      throws InterruptedException {
    StageGate gate = new StageGate(context, gatherId, review);
    return admit(gate, () -> gate.passWorker(worker, role, command));
  }

  private interface Entry {
    StageGate.Passage pass() throws InterruptedException;
  }

  /** Returns whether a single command has a result, which the caller is then about to replay. */
  private static boolean admit(StageGate gate, Entry entry) throws InterruptedException {
    StageGate.Passage passage = entry.pass();
    if (passage.finished() && !gate.recordCall(passage.workers().get(0), false)) {
      // A parallel call with another environment may have come first, after the review.
      passage = entry.pass();
    }
    if (passage.stop().isPresent()) {
      throw passage.stop().get().refusal();
    }
    return passage.finished();
  }

  /** Leads a step. Its worker is never lost, because each lead is ready to take its place. */
  public CompletableFuture<Gathered<Object>> leadStep(
      String gatherId, StepAgents agents, Duration timeout) {
    GatherLead<Object> lead =
        new GatherLead<>(
            context, gatherId, agents.lead(), ResultType.of(Object.class), new StepOwner());
    lead.from(List.of(agents.worker()));
    lead.within(timeout);
    lead.waitForLost();
    return lead.awaitAsync();
  }

  private static final class StepOwner implements GatherOwner {
    @Override
    public void begun(CompletableFuture<?> wait) {}

    @Override
    public boolean isFanOut() {
      return true;
    }
  }

  /**
   * The lead and the only worker of a step.
   *
   * @param finished whether the worker has a result that has passed its review
   * @param warning present if the same run has already had the step's result
   */
  @SuppressWarnings("exports")
  public record StepAgents(
      String lead,
      String worker,
      boolean finished,
      Optional<StageRerun> rerun,
      Optional<String> warning) {}

  /**
   * Makes the next run repeat some workers of a stage, or all of them (JOB-13).
   *
   * @throws InvalidRequestException if the job is canceled, or the job or the stage is unknown
   */
  public RedoReport redo(String stage, List<String> workers, boolean dryRun) {
    Names.require("stage ID", stage);
    requireKnown();
    records.requireNotCanceled("redone");
    return new JobRedoing(reopening, stage, dryRun).redo(workers);
  }

  /**
   * Returns what the next run of a batch would do. Writes nothing, and needs no store.
   *
   * @throws RuntimeException the review's refusal, if it would stop the batch
   */
  @SuppressWarnings("exports")
  public BatchPreview previewBatch(CommandBatch.Plan plan, ResultReview review) {
    return context
        .gathers()
        .reader()
        .newestAttempt(
            context.gathers().journal(plan.id()),
            review.adopts() ? SyncPointJournals.KIND : SyncPointJournals.WITHOUT_PAYLOADS)
        .map(it -> BatchPreview.of(plan, it, context, review))
        .orElseGet(() -> BatchPreview.ofNewBatch(plan.inputs()));
  }

  /** Returns the results of all workers that have ever succeeded at a gather. */
  public Map<String, Optional<StoredPayload>> results(String gatherId) {
    return resuming.workers(gatherId).orElse(StoredWorkers.NONE).results();
  }

  /** Opens the job for running commands in it. The caller must close the result. */
  public JobCommands commands() {
    return new JobCommands(context);
  }

  /**
   * Watches for the job's cancellation, and for the end of a gather if one is given. The caller
   * must close the watch, and the listener must not block.
   */
  public StopWatcher watch(Optional<String> gatherId, Consumer<Stop> listener) {
    return records.watch(gatherId, listener);
  }

  /** Returns the outcome of one attempt of a gather; empty if that attempt is open or unknown. */
  public Optional<Gathered<Object>> outcome(String gatherId, long attempt) {
    return context
        .gathers()
        .read(gatherId, attempt)
        .map(context.gathers()::explain)
        .flatMap(it ->
            it.result()
                .map(result ->
                    InternalModel.gathered(
                        context.handle().readable(Scope.ofJob(id), result),
                        it.status(),
                        ResultType.of(Object.class),
                        List.of(),
                        it.gather().inputOrder(),
                        Map.of())));
  }
}
