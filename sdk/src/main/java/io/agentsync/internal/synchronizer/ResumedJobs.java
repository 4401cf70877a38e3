package io.agentsync.internal.synchronizer;

import io.agentsync.internal.rerun.ProgramRun;
import io.agentsync.internal.syncpoint.RunMark;
import io.agentsync.journal.JournalName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the jobs for which a thread is working inside {@code SyncJob.resume}: in its block, or in
 * one of the block's workers.
 */
public final class ResumedJobs {

  private record Job(String store, String id) {
    static Job of(ScopeContext context) {
      return new Job(context.location(), context.scope().id());
    }
  }

  private static final ScopedValue<Set<Job>> CURRENT = ScopedValue.newInstance();

  private ResumedJobs() {}

  /** Returns whether this thread is working for the job of a context; false if it has none. */
  public static boolean isOnThisThread(ScopeContext context) {
    return context.scope().isJob() && current().contains(Job.of(context));
  }

  /** Returns whether this thread or its whole process runs under {@code resume}. */
  public static boolean expectsReplays(ScopeContext context) {
    return isOnThisThread(context) || !context.enclosingResumes().isEmpty();
  }

  /** Returns the outermost run that a lead belongs to, if there is one (JOB-15). */
  public static Optional<RunMark> runOf(ScopeContext context, JournalName gather, boolean fanOut) {
    ProgramRun own = context.program().orElse(null);
    // Only a fan-out leaves its replays unrecorded, and only its own process knows of them.
    boolean first = own == null ? !fanOut : own.leadsFirst(gather);
    List<Instant> enclosing = context.enclosingResumes();
    if (!enclosing.isEmpty()) {
      return Optional.of(new RunMark(enclosing.get(0), first));
    }
    if (own != null) {
      return Optional.of(new RunMark(own.began, first));
    }
    // The block may have opened its job again, through another synchronizer.
    return isOnThisThread(context)
        ? Optional.of(new RunMark(now(context), false))
        : Optional.empty();
  }

  /** Returns the time as a record holds it. */
  public static Instant now(ScopeContext context) {
    return context.time().now().wall().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the binding under which a thread also works for the job of a context. */
  public static ScopedValue.Carrier inside(ScopeContext context) {
    Set<Job> jobs = new HashSet<>(current());
    jobs.add(Job.of(context));
    return ScopedValue.where(CURRENT, jobs);
  }

  /** Returns a task that works for the same jobs as this thread does. */
  public static Runnable carriedInto(Runnable task) {
    Set<Job> jobs = current();
    return () -> ScopedValue.where(CURRENT, jobs).run(task);
  }

  private static Set<Job> current() {
    return CURRENT.orElse(Set.of());
  }
}
