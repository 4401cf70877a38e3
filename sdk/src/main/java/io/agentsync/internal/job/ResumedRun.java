package io.agentsync.internal.job;

import io.agentsync.internal.agent.JoinedAgent;
import io.agentsync.internal.command.CommandBatch;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.ProgramCommand;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.rerun.JobResuming;
import io.agentsync.internal.rerun.ProgramRun;
import io.agentsync.internal.rerun.QueuedRun;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.watch.TakenNames;
import io.agentsync.internal.synchronizer.JobRecords;
import io.agentsync.internal.synchronizer.OtherProjects;
import io.agentsync.internal.synchronizer.ResumedJobs;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.ReopenReport.Item;
import io.agentsync.model.report.StopWatcher;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Programs;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of {@code SyncJob.resume}, or of {@code sync-diag resume} with a command. Its block runs
 * as an agent with a reserved name, which keeps out a second caller, and records how the block has
 * ended (JOB-10).
 */
public final class ResumedRun<T extends @Nullable Object, E extends Exception> {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.JOB);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);

  /** What runs under the reserved name. */
  private sealed interface Kind {
    default String holder(ScopeContext context) {
      return Programs.agent(context.enclosingResumes().size());
    }

    default boolean keepsPartial() {
      return false;
    }

    /** Returns the only gather to prepare, or nothing for the whole job. */
    default Optional<String> onlyGather() {
      return Optional.empty();
    }

    default void waitsFor(String process) {}

    default void prepared(ScopeContext context, ReopenReport report) {
      report.gathers().forEach(it -> log(context, it));
    }

    /** Records that the program has returned, which dismisses the failures that it has seen. */
    void returned(ProgramRun run, StoreHandle handle, boolean outermost);
  }

  private record JavaBlock(boolean keepsPartial) implements Kind {
    @Override
    public void returned(ProgramRun run, StoreHandle handle, boolean outermost) {
      run.returned(handle, outermost, true);
    }
  }

  private record Command(ProgramCommand command) implements Kind {
    @Override
    public void waitsFor(String process) {
      command.waitsFor(process);
    }

    @Override
    public void prepared(ScopeContext context, ReopenReport report) {
      // The leads are in other processes.
      context.handle().letGoOfResults();
      command.prepared(report);
    }

    @Override
    public void returned(ProgramRun run, StoreHandle handle, boolean outermost) {
      run.returned(handle, outermost, false);
    }
  }

  /** Prepares only one gather, and keeps out only callers with the same ID. */
  private record Batch(String gatherId, CommandBatch commands) implements Kind {
    @Override
    public String holder(ScopeContext context) {
      return WorkerNames.ofBatch(gatherId);
    }

    @Override
    public Optional<String> onlyGather() {
      return Optional.of(gatherId);
    }

    @Override
    public void waitsFor(String process) {
      commands.waitsFor(process);
    }

    @Override
    public void returned(ProgramRun run, StoreHandle handle, boolean outermost) {
      // A batch also returns when it has failed.
    }
  }

  private final JobFanOuts fanOuts;
  private final ScopeContext context;
  private final JobRecords job;
  private final JobResuming resuming;
  private final StoreHandle handle;
  private final Kind kind;
  private final JoinedAgent.Block<T, E> block;
  private final String holder;
  private boolean waited;
  private boolean entered;
  private @Nullable QueuedRun queued;

  public static <T extends @Nullable Object, E extends Exception> ResumedRun<T, E> ofBlock(
      JobFanOuts fanOuts, boolean keepsPartial, JoinedAgent.Block<T, E> block) {
    return new ResumedRun<>(fanOuts, new JavaBlock(keepsPartial), block);
  }

  public static ResumedRun<Boolean, CommandFailure> ofCommand(
      JobFanOuts fanOuts, ProgramCommand command) {
    return new ResumedRun<>(
        fanOuts,
        new Command(command),
        me -> {
          me.endSampling();
          command.run(me.name);
          return true;
        });
  }

  static <T extends @Nullable Object, E extends Exception> ResumedRun<T, E> ofBatch(
      JobFanOuts fanOuts, String gatherId, CommandBatch commands, JoinedAgent.Block<T, E> block) {
    return new ResumedRun<>(fanOuts, new Batch(gatherId, commands), block);
  }

  private ResumedRun(JobFanOuts fanOuts, Kind kind, JoinedAgent.Block<T, E> block) {
    this.fanOuts = fanOuts;
    this.context = fanOuts.context;
    this.job = context.job();
    this.resuming = job.resuming();
    this.handle = context.handle();
    this.kind = kind;
    this.block = block;
    this.holder = kind.holder(context);
  }

  public T call() throws E, InterruptedException {
    try {
      return holdWhenFree();
    } finally {
      leaveQueue();
    }
  }

  private void leaveQueue() {
    if (queued != null) {
      queued.close();
      queued = null;
    }
  }

  private T holdWhenFree() throws E, InterruptedException {
    if (ResumedJobs.isOnThisThread(context)) {
      throw new InvalidRequestException(
          "This code is already running inside resume for job %s, and would wait for itself. Call resume once, around the whole job, or use another job ID."
              .formatted(job.id()));
    }
    Duration pause = FIRST_PAUSE;
    while (true) {
      requireRunning();
      job.requireNotCanceled("resumed");
      Instant heldSince;
      try {
        return JoinedAgent.join(context, holder, "lead", Set.of(), Optional.empty())
            .<T, E>runAndClose(this::hold);
      } catch (AgentConflictException conflict) {
        if (entered) {
          throw conflict;
        }
        announce(conflict);
        heldSince = conflict.since();
      }
      if (pause.compareTo(TakenNames.INTERVAL) < 0) {
        Threads.pauseInterruptibly(pause);
        pause = pause.multipliedBy(2);
      } else {
        awaitName(heldSince);
      }
    }
  }

  private void requireRunning() {
    fanOuts.requireOpen();
    if (handle.workers().isDraining()) {
      throw handle.refusal("Job " + job.id());
    }
  }

  /** Waits until the name may be free or the job is canceled, without reads of its own. */
  private void awaitName(Instant heldSince) throws InterruptedException {
    JournalName name = AgentJournals.of(context.scope(), holder);
    if (queued == null) {
      queued = new QueuedRun(handle.session(), name, heldSince);
    }
    QueuedRun own = queued;
    try (StopWatcher canceled = job.watch(Optional.empty(), any -> {})) {
      do {
        own.record();
        Threads.pauseInterruptibly(TakenNames.INTERVAL);
        requireRunning();
      } while (canceled.stop().isEmpty() && !handle.session().takenNames().mayBeFree(name));
    }
  }

  private void announce(AgentConflictException conflict) {
    if (!waited) {
      String process = conflict.process().orElse("another caller");
      kind.waitsFor(process);
      LOG.info(
          "Job {} is already being run by {}, since {}. Waiting to share its outcome.",
          job.id(),
          process,
          conflict.since().truncatedTo(ChronoUnit.SECONDS));
    }
    waited = true;
  }

  private T hold(JoinedAgent me) throws E, InterruptedException {
    entered = true;
    leaveQueue();
    new OtherProjects(context).checkProgram(holder);
    ProgramRun run = new ProgramRun(context.scope(), ResumedJobs.now(context), kind.keepsPartial());
    // Otherwise, ten duplicates of a failing request would be ten retries.
    if (!waited || resuming.wasCutShort(holder)) {
      job.requireNotCanceled("resumed");
      kind.prepared(context, resuming.resume(run.keepsPartial, kind.onlyGather(), run.leftovers));
    }
    T result = fanOuts.resumed(run, block, me);
    if (me.isRegistered()) {
      kind.returned(run, handle, holder.equals(Programs.AGENT));
    }
    me.conclude();
    return result;
  }

  private static void log(ScopeContext context, Item gather) {
    if (gather.effect() == ReopenReport.Effect.REOPENED) {
      LOG.debug(
          "The gather {} has been reopened as attempt {}.",
          context.scope().inLog(gather.id()),
          gather.attempt());
    }
    gather.toStop().ifPresent(sentence -> LOG.warn("{}", sentence));
  }
}
