package io.agentsync;

import java.util.HashSet;
import java.util.Set;

/**
 * Tracks the jobs for which a thread is working inside {@link SyncJob#resume}: in its block, or in
 * one of the block's workers.
 */
final class ResumedJobs {

  private record Job(String store, String id) {
    static Job of(AgentSynchronizer view) {
      return new Job(view.location(), view.scope().id());
    }
  }

  /** Gives the thread its earlier jobs back. */
  interface Entered extends AutoCloseable {
    @Override
    void close();
  }

  private static final ThreadLocal<Set<Job>> CURRENT = ThreadLocal.withInitial(Set::of);

  private ResumedJobs() {}

  /** Returns whether this thread is working for the job of a synchronizer; false if it has none. */
  static boolean isOnThisThread(AgentSynchronizer view) {
    return view.scope().isJob() && CURRENT.get().contains(Job.of(view));
  }

  /** Returns whether this thread or its whole process runs under {@code resume}. */
  static boolean expectsReplays(AgentSynchronizer view) {
    return isOnThisThread(view) || !view.gathers().shared.enclosingResumes(view.scope()).isEmpty();
  }

  static Entered enter(AgentSynchronizer view) {
    Set<Job> jobs = new HashSet<>(CURRENT.get());
    jobs.add(Job.of(view));
    return set(jobs);
  }

  /** Returns a task that works for the same jobs as this thread does. */
  static Runnable carriedInto(Runnable task) {
    Set<Job> jobs = CURRENT.get();
    return () -> {
      try (Entered unused = set(jobs)) {
        task.run();
      }
    };
  }

  private static Entered set(Set<Job> jobs) {
    Set<Job> before = CURRENT.get();
    CURRENT.set(jobs);
    return before.isEmpty() ? CURRENT::remove : () -> CURRENT.set(before);
  }
}
