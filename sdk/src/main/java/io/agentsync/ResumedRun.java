package io.agentsync;

import io.agentsync.admin.JobAdmin;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.watch.TakenNames;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.ReopenReport.Item;
import io.agentsync.model.report.StopWatcher;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of {@link SyncJob#resume}. Its block runs as an agent with a reserved name, which keeps
 * out a second caller, and records how the block has ended (JOB-10).
 */
final class ResumedRun<T extends @Nullable Object, E extends Exception> {

  private static final Logger LOG = LoggerFactory.getLogger(SyncJob.class);

  private static final String HOLDER = "resume:lead";
  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);

  private final JobFanOuts fanOuts;
  private final AgentSynchronizer view;
  private final JobAdmin job;
  private final StoreHandle handle;
  private final Agent.Task<T, E> block;
  private final Optional<String> gatherId;
  private final String holder;
  private final Consumer<String> onWait;
  private boolean waited;
  private boolean entered;

  static <T extends @Nullable Object, E extends Exception> ResumedRun<T, E> ofJob(
      JobFanOuts fanOuts, Agent.Task<T, E> block) {
    return new ResumedRun<>(fanOuts, Optional.empty(), process -> {}, block);
  }

  /**
   * Returns a run that prepares only one gather, and keeps out only callers with the same ID.
   *
   * @param onWait receives the process that the caller has to wait for
   */
  static <T extends @Nullable Object, E extends Exception> ResumedRun<T, E> ofGather(
      JobFanOuts fanOuts, String gatherId, Consumer<String> onWait, Agent.Task<T, E> block) {
    return new ResumedRun<>(fanOuts, Optional.of(gatherId), onWait, block);
  }

  private ResumedRun(
      JobFanOuts fanOuts,
      Optional<String> gatherId,
      Consumer<String> onWait,
      Agent.Task<T, E> block) {
    this.gatherId = gatherId;
    this.holder = gatherId.map(WorkerNames::ofBatch).orElse(HOLDER);
    this.onWait = onWait;
    this.fanOuts = fanOuts;
    this.view = fanOuts.view;
    this.job = view.admin().job();
    this.handle = view.gathers().handle;
    this.block = block;
  }

  T call() throws E, InterruptedException {
    if (ResumedJobs.include(view)) {
      throw new InvalidRequestException(
          "This code is already running inside resume for job %s, and would wait for itself. Call resume once, around the whole job, or use another job ID."
              .formatted(job.id()));
    }
    Duration pause = FIRST_PAUSE;
    while (true) {
      requireRunning();
      job.requireNotCanceled("resumed");
      try {
        return view.agent(holder).role("lead").call(this::hold);
      } catch (AgentConflictException conflict) {
        if (entered) {
          throw conflict;
        }
        announce(conflict);
      }
      if (pause.compareTo(TakenNames.INTERVAL) < 0) {
        Threads.pauseInterruptibly(pause);
        pause = pause.multipliedBy(2);
      } else {
        awaitName();
      }
    }
  }

  private void requireRunning() {
    fanOuts.requireOpen();
    if (handle.workers().isDraining()) {
      throw handle.refusal("Job " + job.id());
    }
  }

  /** Waits until the name may be free or the job is canceled, without requests of its own. */
  private void awaitName() throws InterruptedException {
    JournalName name = AgentJournals.of(view.scope(), holder);
    try (StopWatcher canceled = job.watch(Optional.empty(), any -> {})) {
      do {
        Threads.pauseInterruptibly(TakenNames.INTERVAL);
        requireRunning();
      } while (canceled.stop().isEmpty() && !handle.session().takenNames().mayBeFree(name));
    }
  }

  private void announce(AgentConflictException conflict) {
    if (!waited) {
      String process = conflict.process().orElse("another caller");
      onWait.accept(process);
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
    // Otherwise, ten duplicates of a failing request would be ten retries.
    if (!waited || job.wasCutShort(holder)) {
      job.resume(gatherId).gathers().forEach(this::log);
    }
    T result;
    try (ResumedJobs.Entered unused = fanOuts.resumed()) {
      result = block.call(me);
    }
    me.joined.conclude();
    return result;
  }

  private void log(Item gather) {
    if (gather.effect() == ReopenReport.Effect.REOPENED) {
      LOG.info(
          "The gather {} has been reopened as attempt {}, and keeps {}.",
          view.scope().inLog(gather.id()),
          gather.attempt(),
          Phrases.count(gather.succeeded().size(), "result"));
    }
    gather.toStop().ifPresent(sentence -> LOG.warn("{}", sentence));
  }
}
