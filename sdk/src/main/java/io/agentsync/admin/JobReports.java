package io.agentsync.admin;

import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.jobs.JobStoryReader;
import io.agentsync.internal.inspect.jobs.JobSummaryReader;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.model.JobStatus;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.JobList;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.text.NearNames;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Lists jobs and runs, finds one by its name, and reads what happened in it. This class is
 * thread-safe.
 */
public final class JobReports {
  private final StoreView store;
  private final TimeSource time;
  private final Supplier<JobIndex> jobs;
  private final Audience audience;

  JobReports(StoreView store, Supplier<JobIndex> jobs, TimeSource time, Audience audience) {
    this.jobs = jobs;
    this.audience = audience;
    this.store = store;
    this.time = time;
  }

  /** Returns what is running, or has ended at or after a time, even if it has been cleaned up. */
  public JobList since(Instant start) {
    return new JobSummaryReader(jobs.get(), time, audience).read(start);
  }

  /** Reads only the job of this view. */
  public Optional<JobStatus> status() {
    return new JobSummaryReader(jobs.get(), time, audience).status();
  }

  /** Returns whether the store or its history has a job or run of exactly this name. */
  public boolean exists(Scope scope) {
    return scope.isJob()
        ? JobJournals.isKnown(store, scope.id())
        : !store.list(SyncSpaces.syncPoints(scope)).isEmpty()
            || hasArchivedWaits(scope)
            || new JobStoryReader(store, time, scope).hasAgents();
  }

  /** Reads the story of a job or run that {@link #exists}. */
  public JobStory read(Scope scope) {
    return new JobStoryReader(store, time, scope).read(Set.of());
  }

  /** Like the other form, with all that is known of one agent, even of a former worker. */
  public JobStory read(Scope scope, String agent) {
    return new JobStoryReader(store, time, scope).read(Set.of(agent));
  }

  public boolean hasArchivedWaits(Scope scope) {
    return !store.archived(SyncSpaces.syncPoints(scope)).isEmpty();
  }

  /**
   * Returns what a person may mean by a name or its beginning. An exact name wins over a prefix.
   * After that, a job wins over a run if the person asked for a job, and the reverse.
   */
  public List<Scope> matching(Scope typed) {
    List<Scope> kinds = List.of(typed, new Scope(typed.run(), !typed.isJob()));
    for (Scope kind : kinds) {
      if (exists(kind)) {
        return List.of(kind);
      }
    }
    for (Scope kind : kinds) {
      List<Scope> found =
          JobIndex.allScopes(store, kind.isJob()).stream()
              .filter(it -> it.id().startsWith(typed.id()))
              .toList();
      if (!found.isEmpty()) {
        return found.size() > 1 || exists(found.get(0)) ? found : List.of();
      }
    }
    return List.of();
  }

  /** Returns likely corrections for a mistyped name. */
  public List<String> similarTo(Scope typed) {
    return NearNames.of(
        typed.id(),
        JobIndex.allScopes(store, typed.isJob()).stream()
            .filter(it -> !it.equals(typed))
            .map(Scope::id)
            .toList());
  }
}
