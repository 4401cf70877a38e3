package io.agentsync;

import io.agentsync.internal.syncpoint.RunMark;
import io.agentsync.journal.JournalName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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

  /** Returns the outermost run that a lead belongs to, if there is one (JOB-15). */
  static Optional<RunMark> runOf(AgentSynchronizer view, JournalName gather, boolean fanOut) {
    SharedParts shared = view.gathers().shared;
    ProgramRun own = shared.program(view.scope()).orElse(null);
    // Only a fan-out leaves its replays unrecorded, and only its own process knows of them.
    boolean first = own == null ? !fanOut : own.leadsFirst(gather);
    List<Instant> enclosing = shared.enclosingResumes(view.scope());
    if (!enclosing.isEmpty()) {
      return Optional.of(new RunMark(enclosing.get(0), first));
    }
    if (own != null) {
      return Optional.of(new RunMark(own.began, first));
    }
    // The block may have opened its job again, through another synchronizer.
    return isOnThisThread(view) ? Optional.of(new RunMark(now(view), false)) : Optional.empty();
  }

  /** Returns the time as a record holds it. */
  static Instant now(AgentSynchronizer view) {
    return view.gathers().shared.time.now().wall().truncatedTo(ChronoUnit.MILLIS);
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
