package io.agentsync.internal.synchronizer;

import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.rerun.JobReopening;
import io.agentsync.internal.rerun.JobResuming;
import io.agentsync.internal.rerun.JobStages;
import io.agentsync.internal.view.StoreView;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.Reopened;
import io.agentsync.model.report.Stop;
import io.agentsync.model.report.StopWatcher;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads and watches what the store has about one job. */
public record JobRecords(ScopeContext context) {

  public String id() {
    return context.scope().id();
  }

  /** Reads the job's cancellation, with one request. */
  public Optional<Cancellation> cancellation() {
    return JobJournals.cancellation(StoreView.of(context.store()), id());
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
              .formatted(id(), context.location(), canceled.get().actor(), how));
    }
  }

  /** Returns the other gathers that had ended before a time, and have gained a result since. */
  public Set<String> changedSince(String gatherId, Instant end) {
    return new JobStages(context.store(), id()).changedSince(gatherId, end);
  }

  /** Returns the newest attempt of each gather that has been reopened. */
  public List<Reopened> reopenings() {
    return reopening().past();
  }

  /**
   * Watches for the cancellation of the job, and for the end of a gather if one is given. What this
   * process does from now on is noticed immediately, and anything else after about a second. An
   * outage of the store is never a reason to stop. The caller must close the watch.
   *
   * @param listener called at most once, on a library thread that it must not block
   */
  public StopWatcher watch(Optional<String> gatherId, Consumer<Stop> listener) {
    return context.session().jobs().watch(id(), gatherId.map(context.gathers()::journal), listener);
  }

  public JobResuming resuming() {
    return new JobResuming(reopening());
  }

  public JobReopening reopening() {
    return new JobReopening(
        context.store(),
        context.handle(),
        context.timeForReaders(),
        id(),
        context.settings().operator());
  }
}
