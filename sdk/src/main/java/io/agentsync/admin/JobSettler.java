package io.agentsync.admin;

import io.agentsync.internal.inspect.CountedWait;
import io.agentsync.internal.inspect.JobCache;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.SettledJob;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.internal.inspect.health.LaterSuccesses;
import io.agentsync.internal.inspect.health.StoreSurveyor;
import io.agentsync.internal.inspect.jobs.JobSummaryReader;
import io.agentsync.internal.view.JobCopy;
import io.agentsync.internal.view.JobCopy.BeyondTheJob;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.JobList;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitDiagnosis;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs the ordinary reports on the copy of one job, and decides whether their results can be kept.
 * They can if no report has needed anything beyond the job, and they will be the same years from
 * now.
 */
record JobSettler(TimeSource time, Audience audience) implements JobCache.Settler {

  /** Longer than any timeout. */
  private static final Duration MUCH_LATER = Duration.ofDays(20 * 365);

  @Override
  public Optional<SettledJob> settle(JobCopy copy, Optional<Cancellation> cancellation) {
    Moment now = time.now();
    Moment later = new Moment(now.wallAfter(MUCH_LATER), Optional.empty(), 0);
    try {
      // Most jobs are flawless, and nothing that is said about those depends on the time.
      return reportsAt(now, copy, cancellation)
          .filter(it ->
              it.outline().flawless()
                  || reportsAt(later, copy, cancellation).filter(it::saysTheSameAs).isPresent());
    } catch (BeyondTheJob | StoreException e) {
      return Optional.empty();
    }
  }

  private Optional<SettledJob> reportsAt(
      Moment moment, JobCopy copy, Optional<Cancellation> cancellation) {
    TimeSource at = () -> moment;
    JobIndex job = JobIndex.of(copy, cancellation);
    StoreInspector inspector = new StoreInspector(job.view(), at, reader());
    StoreReport found = new StoreSurveyor(at, reader(), inspector, Optional::empty).ofJob(job);
    if (!found.roster().agents().isEmpty()
        || !found.roster().problems().isEmpty()
        || !found.unreadableOrDamaged().isEmpty()
        || found.points().stream().anyMatch(it -> it.status().open())) {
      return Optional.empty();
    }
    JobList list = new JobSummaryReader(job, at, reader()).read(Instant.MIN);
    Optional<JobSummary> summary = list.jobs().stream().findFirst();
    Optional<SettledJob.Counts> counts = inspector.statistics(job).countsOfSettledJob();
    if (counts.isEmpty()
        || !list.problems().isEmpty()
        || summary.filter(it -> it.ended().isEmpty()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        SettledJob.of(
            new SettledJob.Outline(summary, isFlawless(summary, found, counts.get().waits())),
            new SettledJob.Waits(found.points()),
            new SettledJob.Diagnosed(found.diagnoses()),
            new SettledJob.Troubles(
                found.causes(),
                found.all().agents(),
                found.diagnoses().stream().filter(WaitDiagnosis::hasFurtherWarning).toList(),
                found.lastFailedRuns()),
            counts.get(),
            LaterSuccesses.in(job)));
  }

  /** The description of the store depends on the working directory, so it cannot be kept. */
  private Audience reader() {
    return new Audience(
        audience.store(),
        audience
            .description()
            .map(any ->
                () -> {
                  throw new BeyondTheJob();
                }),
        audience.isDefault());
  }

  private static boolean isFlawless(
      Optional<JobSummary> summary, StoreReport found, List<CountedWait> counts) {
    return summary.filter(it -> it.outcome() == JobOutcome.GOOD).isPresent()
        && found.causes().isEmpty()
        && found.all().agents().isEmpty()
        && found.points().stream()
            .flatMap(it -> it.gather().stream())
            .allMatch(
                it -> it.collected() && it.point().generation() == 1 && it.failures().isEmpty())
        && counts.stream()
            .flatMap(it -> it.generations().stream())
            .allMatch(it -> it.outcome().equals(Optional.of(SyncOutcome.COMPLETED)));
  }
}
