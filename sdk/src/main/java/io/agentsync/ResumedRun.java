package io.agentsync;

import io.agentsync.admin.CommandBatch;
import io.agentsync.admin.CommandFailure;
import io.agentsync.admin.JobAdmin;
import io.agentsync.admin.ProgramCommand;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.session.QueuedRun;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.watch.TakenNames;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.ReopenReport.Item;
import io.agentsync.model.report.StopWatcher;
import io.agentsync.model.text.Programs;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of {@link SyncJob#resume}, or of {@code sync-diag resume} with a command. Its block runs
 * as an agent with a reserved name, which keeps out a second caller, and records how the block has
 * ended (JOB-10).
 */
final class ResumedRun<T extends @Nullable Object, E extends Exception> {

  private static final Logger LOG = LoggerFactory.getLogger(SyncJob.class);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);

  /** What runs under the reserved name. */
  private sealed interface Kind {}

  private record JavaBlock(boolean keepsPartial) implements Kind {}

  private record Command(ProgramCommand command) implements Kind {}

  /** Prepares only one gather, and keeps out only callers with the same ID. */
  private record Batch(String gatherId, CommandBatch commands) implements Kind {}

  private final JobFanOuts fanOuts;
  private final AgentSynchronizer view;
  private final JobAdmin job;
  private final StoreHandle handle;
  private final Kind kind;
  private final Agent.Task<T, E> block;
  private final String holder;
  private boolean waited;
  private boolean entered;
  private @Nullable QueuedRun queued;

  static <T extends @Nullable Object, E extends Exception> ResumedRun<T, E> ofBlock(
      JobFanOuts fanOuts, boolean keepsPartial, Agent.Task<T, E> block) {
    return new ResumedRun<>(fanOuts, new JavaBlock(keepsPartial), block);
  }

  static ResumedRun<Boolean, CommandFailure> ofCommand(JobFanOuts fanOuts, ProgramCommand command) {
    return new ResumedRun<>(
        fanOuts,
        new Command(command),
        me -> {
          me.joined.endSampling();
          command.run(me.name());
          return true;
        });
  }

  static <T extends @Nullable Object, E extends Exception> ResumedRun<T, E> ofBatch(
      JobFanOuts fanOuts, String gatherId, CommandBatch commands, Agent.Task<T, E> block) {
    return new ResumedRun<>(fanOuts, new Batch(gatherId, commands), block);
  }

  private ResumedRun(JobFanOuts fanOuts, Kind kind, Agent.Task<T, E> block) {
    this.fanOuts = fanOuts;
    this.view = fanOuts.view;
    this.job = view.admin().job();
    this.handle = view.gathers().handle;
    this.kind = kind;
    this.block = block;
    this.holder =
        kind instanceof Batch batch
            ? WorkerNames.ofBatch(batch.gatherId())
            : Programs.agent(view.gathers().shared.enclosingResumes(view.scope()).size());
  }

  T call() throws E, InterruptedException {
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
    if (ResumedJobs.isOnThisThread(view)) {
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
        return view.agent(holder).role("lead").call(this::hold);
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
    JournalName name = AgentJournals.of(view.scope(), holder);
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
      if (kind instanceof Batch batch) {
        batch.commands().waitsFor(process);
      } else if (kind instanceof Command it) {
        it.command().waitsFor(process);
      }
      LOG.info(
          "Job {} is already being run by {}, since {}. Waiting to share its outcome.",
          job.id(),
          process,
          conflict.since().truncatedTo(ChronoUnit.SECONDS));
    }
    waited = true;
  }

  private T hold(Agent me) throws E, InterruptedException {
    entered = true;
    leaveQueue();
    ProgramRun run =
        new ProgramRun(view.scope(), ResumedJobs.now(view), kind.equals(new JavaBlock(true)));
    // Otherwise, ten duplicates of a failing request would be ten retries.
    if (!waited || job.wasCutShort(holder)) {
      prepare(run);
    }
    T result;
    try (ResumedJobs.Entered unused = fanOuts.resumed(run)) {
      result = block.call(me);
    }
    if (!(kind instanceof Batch) && me.joined.isRegistered()) {
      run.returned(handle, holder.equals(Programs.AGENT), kind instanceof JavaBlock);
    }
    me.joined.conclude();
    return result;
  }

  private void prepare(ProgramRun run) throws InterruptedException {
    ReopenReport report =
        job.resume(
            run.keepsPartial,
            kind instanceof Batch batch ? Optional.of(batch.gatherId()) : Optional.empty(),
            run.leftovers);
    if (kind instanceof Command it) {
      // The leads are in other processes.
      handle.letGoOfResults();
      it.command().prepared(report);
    } else {
      report.gathers().forEach(this::log);
    }
  }

  private void log(Item gather) {
    if (gather.effect() == ReopenReport.Effect.REOPENED) {
      LOG.debug(
          "The gather {} has been reopened as attempt {}.",
          view.scope().inLog(gather.id()),
          gather.attempt());
    }
    gather.toStop().ifPresent(sentence -> LOG.warn("{}", sentence));
  }
}
