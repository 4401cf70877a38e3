package io.agentsync.admin;

import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.jobs.JobListReader;
import io.agentsync.model.JobStatus;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.JobList;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Lists jobs and runs with their outcomes, for the tool. This class is thread-safe. */
public final class JobLists {
  private final Supplier<JobIndex> jobs;
  private final TimeSource time;
  private final Audience audience;

  JobLists(Supplier<JobIndex> jobs, TimeSource time, Audience audience) {
    this.jobs = jobs;
    this.time = time;
    this.audience = audience;
  }

  /** Reads only the job of this view. */
  public Optional<JobStatus> status() {
    return new JobListReader(jobs.get(), time, audience).status();
  }

  /** Returns what is running, or has ended at or after a time, even if it has been cleaned up. */
  public JobList since(Instant start) {
    return new JobListReader(jobs.get(), time, audience).read(start);
  }
}
