package io.agentsync.admin;

import io.agentsync.internal.inspect.jobs.JobListReader;
import io.agentsync.internal.view.StoreView;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.JobList;
import io.agentsync.model.text.Scope;
import java.time.Instant;

/** Lists jobs and runs with their outcomes, for the tool. This class is thread-safe. */
public final class JobLists {
  private final StoreView store;
  private final TimeSource time;
  private final Audience audience;
  private final Scope scope;

  JobLists(StoreView store, TimeSource time, Audience audience, Scope scope) {
    this.store = store;
    this.time = time;
    this.audience = audience;
    this.scope = scope;
  }

  /** Returns what is running, or has ended at or after a time, even if it has been cleaned up. */
  public JobList since(Instant start) {
    return new JobListReader(store, time, audience, scope).read(start);
  }
}
