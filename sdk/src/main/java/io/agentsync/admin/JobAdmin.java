package io.agentsync.admin;

import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.diagnosis.text.GatherWarnings;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.GatherReader;
import io.agentsync.internal.inspect.jobs.JobCanceling;
import io.agentsync.internal.inspect.jobs.JobRedoing;
import io.agentsync.internal.inspect.jobs.JobReopening;
import io.agentsync.internal.inspect.jobs.JobResuming;
import io.agentsync.internal.inspect.jobs.JobStages;
import io.agentsync.internal.inspect.jobs.LeftoverGathers;
import io.agentsync.internal.naming.InputDigest;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.ReopenOperation.Retry;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Arguments;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.NearNames;
import io.agentsync.model.ResultType;
import io.agentsync.model.TimeSource;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.CancelReport;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.RedoReport;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.Reopened;
import io.agentsync.model.report.Stop;
import io.agentsync.model.report.StopWatcher;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Cancels, reopens, resumes and watches one job, for both the SDK and {@code sync-diag}. This class
 * is thread-safe.
 */
public final class JobAdmin {

  private final StoreView store;
  private final StoreHandle handle;
  private final TimeSource time;
  private final Function<GatherSnapshot, GatherOutcomes> explain;
  private final String id;
  private final JobCanceling canceling;
  private final JobReopening reopening;
  private final JobResuming resuming;

  JobAdmin(
      JournalStore store,
      StoreHandle handle,
      TimeSource time,
      String id,
      String operator,
      Function<GatherSnapshot, GatherOutcomes> explain) {
    this.time = time;
    this.explain = explain;
    this.store = StoreView.of(store);
    this.handle = handle;
    this.id = id;
    this.canceling = new JobCanceling(store, handle, time, id, operator);
    this.reopening = new JobReopening(store, handle, time, id, operator);
    this.resuming = new JobResuming(reopening);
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
    return JobJournals.cancellation(store, id);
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
    return Arguments.require("reason", reason)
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
    requireNotCanceled("reopened");
    JobStages stages = new JobStages(reopening.store(), id);
    ReopenReport report =
        reopening.run(gatherId.isPresent() ? Retry.NAMED : Retry.FAILED, gatherId, dryRun);
    return new ReopenReport(
        id,
        dryRun,
        report.gathers().stream()
            .map(
                it ->
                    it.effect() == ReopenReport.Effect.REOPENED
                        ? it.before(stages.endedAfter(it.id()))
                        : it)
            .toList());
  }

  /** Returns the other gathers that had ended before a time, and have gained a result since. */
  public Set<String> changedSince(String gatherId, Instant end) {
    return new JobStages(reopening.store(), id).changedSince(gatherId, end);
  }

  /**
   * Refuses to continue a canceled job.
   *
   * @param how what cannot be done to such a job, as in {@code reopened}
   */
  public void requireNotCanceled(String how) {
    Optional<Cancellation> canceled = cancellation();
    if (canceled.isPresent()) {
      throw new InvalidRequestException(
          "Job %s in %s was canceled by %s, so it cannot be %s. Start a job with a new ID."
              .formatted(id, store.location(), canceled.get().actor(), how));
    }
  }

  /**
   * Prepares the job for its program to run again (JOB-10). This does nothing to an unknown job.
   *
   * @throws InvalidRequestException if the job is canceled
   */
  public ReopenReport resume() throws InterruptedException {
    return resume(false, Optional.empty(), new LeftoverGathers());
  }

  /**
   * Like the other form, for only one gather if that is given. It need not exist.
   *
   * @param keepsPartial whether to leave the failures that a program has accepted (JOB-12)
   */
  @SuppressWarnings("exports")
  public ReopenReport resume(
      boolean keepsPartial, Optional<String> gatherId, LeftoverGathers leftovers)
      throws InterruptedException {
    requireNotCanceled("resumed");
    return resuming.resume(
        keepsPartial ? Retry.KEEPING_PARTIAL : Retry.RESUMED, gatherId, leftovers);
  }

  /** Returns whether the previous holder of an agent's name has died or was stopped. */
  public boolean wasCutShort(String holder) {
    return resuming.wasCutShort(holder);
  }

  /**
   * Waits until no other lead is waiting at a gather, and then reopens it if it has another plan,
   * or else renews its deadline.
   */
  @SuppressWarnings("exports")
  public void makeWayFor(String gatherId, GatherPlan plan) throws InterruptedException {
    resuming.makeWayFor(gatherId, plan);
  }

  /** Gives a step that has failed a new attempt, because its program is calling it again. */
  public void retryStep(String stepId) throws InterruptedException {
    resuming.resume(Retry.STEP, Optional.of(stepId), new LeftoverGathers());
  }

  /**
   * Does what {@link #makeWayFor} and {@link #retryStep} do for a step of the tool.
   *
   * @param input the texts that the step's result depends on
   * @param formerInput the texts by which earlier releases identified the same input
   * @param runBegan when the {@code resume} began under which the step runs, if there is one
   */
  public StepAgents makeWayForStep(
      String gatherId,
      List<String> input,
      List<String> formerInput,
      Duration timeout,
      Optional<Instant> runBegan)
      throws InterruptedException {
    StoredWorkers stored = workers(Names.require("step ID", gatherId));
    StoredNames.Input only =
        new StoredNames.Input(
            InputDigest.ofTexts(input, formerInput), WorkerNames.label(gatherId, null));
    String worker =
        new StoredNames(gatherId, stored.planned(), stored.results().keySet(), any -> true)
            .workersFor(List.of(only), false)
            .get(0)
            .name();
    Set<String> workers = Set.of(worker);
    Optional<Boolean> succeeded = runBegan.flatMap(it -> stored.successSince(it, workers));
    if (succeeded.equals(Optional.of(false))) {
      retryStep(gatherId);
    }
    makeWayFor(gatherId, new GatherPlan(workers, 1, Optional.empty(), timeout));
    return new StepAgents(
        WorkerNames.ofLead(gatherId),
        worker,
        stored.rerun(gatherId, workers, Set.of(), Set.of(), false),
        succeeded.orElse(false)
            ? Optional.of(GatherWarnings.ofRepeatedStep(gatherId))
            : Optional.empty());
  }

  /**
   * The lead and the only worker of a step.
   *
   * @param warning present if the same run has already had the step's result
   */
  public record StepAgents(
      String lead, String worker, Optional<StageRerun> rerun, Optional<String> warning) {}

  /**
   * Makes the next run repeat some workers of a stage, or all of them (JOB-13).
   *
   * @throws InvalidRequestException if the job is canceled, or the job or the stage is unknown
   */
  public RedoReport redo(String stage, List<String> workers, boolean dryRun) {
    Names.require("stage ID", stage);
    requireKnown();
    requireNotCanceled("redone");
    return new JobRedoing(reopening, stage, dryRun).redo(workers);
  }

  /**
   * The workers that a gather knows.
   *
   * @param planned the workers that the lead of the newest attempt has named
   * @param results the results of all workers that have ever succeeded. Large ones are read on each
   *     use.
   * @param refusal the failure of a result that this store has refused for lack of room
   * @param end the end of the newest attempt
   * @param lastTried if the last run gave up before it had started all workers, the newest attempt
   *     in which each worker was tried. Otherwise, it is empty.
   */
  @SuppressWarnings("exports")
  public record StoredWorkers(
      Set<String> planned,
      Map<String, Optional<StoredPayload>> results,
      Optional<WorkerFailure> refusal,
      Optional<End> end,
      Optional<StageRerun.Past> past,
      Map<String, Long> lastTried) {

    private static final StoredWorkers NONE =
        new StoredWorkers(
            Set.of(), Map.of(), Optional.empty(), Optional.empty(), Optional.empty(), Map.of());

    /** Returns whether these workers have succeeded or failed, if they have ended since a time. */
    public Optional<Boolean> successSince(Instant time, Set<String> workers) {
      return end.filter(it -> planned.equals(workers) && !it.at().wall().isBefore(time))
          .map(it -> it.outcome().success());
    }

    /** Returns whether a lead with these workers would only get a stored outcome. */
    public boolean hasEndedFor(Set<String> workers) {
      return planned.equals(workers) && end.isPresent();
    }

    /** See {@link StageRerun#of}. Empty if the stage is new, or has no work to do. */
    public Optional<StageRerun> rerun(
        String id,
        Set<String> workers,
        Set<String> copied,
        Set<String> unfit,
        boolean keepsPartial) {
      return past.flatMap(
          it -> StageRerun.of(id, it, results.keySet(), workers, copied, unfit, keepsPartial));
    }

    /** Returns whether an attempt with these workers is likely to refuse further results too. */
    public boolean isFullWith(Set<String> workers) {
      long bytes =
          workers.stream()
              .flatMap(it -> results.getOrDefault(it, Optional.empty()).stream())
              .mapToLong(StoredPayload::size)
              .sum();
      // The journal never gets smaller, but an attempt with other workers may be.
      return refusal
          .filter(it -> it.equals(ResultLimits.JOURNAL_FULL) || ResultLimits.isNearlyFull(bytes))
          .isPresent();
    }
  }

  /** Reads the workers of a gather for its next lead, even if the job is in the history. */
  public StoredWorkers workers(String gatherId) {
    return new GatherReader(reopening.store(), time, handle)
        .readForLead(gather(gatherId), this::workersOf)
        .orElse(StoredWorkers.NONE);
  }

  /** Returns what the next run of a batch would do. Writes nothing, and needs no store. */
  public BatchPreview previewBatch(
      String gatherId, List<BatchPreview.Input> inputs, Optional<Integer> atLeast) {
    ResultValues values = new ResultValues(reopening.store(), Scope.ofJob(id));
    return new GatherReader(reopening.store(), time, handle)
        .read(
            gather(gatherId),
            it -> BatchPreview.of(gatherId, inputs, atLeast, it, workersOf(it), values))
        .orElseGet(() -> BatchPreview.ofNewBatch(inputs));
  }

  private StoredWorkers workersOf(Gather newest) {
    ResultValues values = new ResultValues(reopening.store(), Scope.ofJob(id));
    Map<String, Optional<StoredPayload>> results = newest.allResults();
    results.replaceAll((worker, result) -> result.map(it -> values.onDemand(worker, it)));
    WorkerFailure refusal = ResultLimits.refusalIn(values.areOffered());
    return new StoredWorkers(
        newest.plan().map(GatherPlan::workers).orElse(Set.of()),
        results,
        newest.hasRefused(refusal) ? Optional.of(refusal) : Optional.empty(),
        newest.end(),
        StageRerun.Past.of(newest),
        newest
            .lastLed()
            .filter(
                last -> last.failedWorkers().stream().anyMatch(it -> last.startOf(it).isEmpty()))
            .map(Gather::lastStarts)
            .orElse(Map.of()));
  }

  /** Returns the newest attempt of each gather that has been reopened. */
  public List<Reopened> reopenings() {
    return reopening.past();
  }

  /**
   * Watches for the cancellation of the job, and for the end of a gather if one is given. What this
   * process does from now on is noticed immediately, and anything else after about a second. An
   * outage of the store is never a reason to stop. The caller must close the watch.
   *
   * @param listener called at most once, on a library thread that it must not block
   */
  public StopWatcher watch(Optional<String> gatherId, Consumer<Stop> listener) {
    return handle.session().jobs().watch(id, gatherId.map(this::gather), listener);
  }

  /** Samples the command of a worker that this process holds, until the command has ended. */
  public SampledCommand sample(String worker, Process command) {
    return new SampledCommand(handle, time, AgentJournals.of(Scope.ofJob(id), worker), command);
  }

  /** Returns the outcome of one attempt of a gather; empty if that attempt is open or unknown. */
  public Optional<Gathered<Object>> outcome(String gatherId, long attempt) {
    return new SyncPointReader(SyncPointJournals.KIND, store)
        .read(gather(gatherId))
        .flatMap(reading -> reading.state().attempt(attempt))
        .map(it -> explain.apply(GatherSnapshot.of(gatherId, Optional.of(id), it, time.now())))
        .flatMap(
            it ->
                it.result()
                    .map(
                        result ->
                            new Gathered<>(
                                    handle.readable(Scope.ofJob(id), result),
                                    it.status(),
                                    Object.class)
                                .as(ResultType.of(Object.class), it.gather().inputOrder())));
  }

  private JournalName gather(String gatherId) {
    return SyncSpaces.gathers(Scope.ofJob(id)).journal(Names.require("gather ID", gatherId));
  }
}
