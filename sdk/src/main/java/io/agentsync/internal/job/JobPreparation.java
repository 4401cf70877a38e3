package io.agentsync.internal.job;

import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.inspect.jobs.JobResuming;
import io.agentsync.internal.inspect.jobs.LeftoverGathers;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.ReopenOperation.Retry;
import io.agentsync.model.report.ReopenReport;
import java.util.Optional;

/** Prepares the gathers of a job for their next leads, for Java and for the tool alike (JOB-10). */
public final class JobPreparation {

  private final ScopeContext context;
  private final JobResuming resuming;

  public JobPreparation(ScopeContext context) {
    this.context = context;
    this.resuming = new JobResuming(context.job().reopening());
  }

  /**
   * Prepares the job for its program to run again, or only one gather, which need not exist.
   *
   * @param keepsPartial whether to leave the failures that a program has accepted (JOB-12)
   */
  public ReopenReport resume(
      boolean keepsPartial, Optional<String> gatherId, LeftoverGathers leftovers)
      throws InterruptedException {
    context.job().requireNotCanceled("resumed");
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
  public void makeWayFor(String gatherId, GatherPlan plan) throws InterruptedException {
    resuming.makeWayFor(gatherId, plan);
  }

  /** Gives a step that has failed a new attempt, because its program is calling it again. */
  public void retryStep(String stepId) throws InterruptedException {
    resuming.resume(Retry.STEP, Optional.of(stepId), new LeftoverGathers());
  }

  /** Reads the workers of a gather for its next lead, even if the job is in the history. */
  public StoredWorkers workers(String gatherId) {
    return findWorkers(gatherId).orElse(StoredWorkers.NONE);
  }

  /** Like {@link #workers}, but returns nothing if the gather does not exist. */
  Optional<StoredWorkers> findWorkers(String gatherId) {
    ResultValues values = new ResultValues(context.store(), context.scope());
    return context
        .gathers()
        .reader()
        .readForLead(context.gathers().journal(gatherId), it -> StoredWorkers.of(it, values));
  }
}
