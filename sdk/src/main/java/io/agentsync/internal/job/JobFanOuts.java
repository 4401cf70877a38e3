package io.agentsync.internal.job;

import io.agentsync.internal.agent.Deliveries;
import io.agentsync.internal.agent.Failures;
import io.agentsync.internal.agent.JoinedAgent;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.lead.CollectedAttempts;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.rerun.ProgramRun;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.CauseListeners;
import io.agentsync.internal.synchronizer.ResumedJobs;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.InvalidRequestException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** What the fan-outs of one {@code SyncJob} share. This class is thread-safe. */
public final class JobFanOuts {

  /** How long closing waits for interrupted blocks, which may still return a result. */
  private static final Duration TO_UNWIND = Duration.ofSeconds(1);

  /** Owns the waits of the leads. */
  final ScopeContext context;

  final WorkerNames names = new WorkerNames();
  final CollectedAttempts attempts;
  final RepeatedSteps steps;
  final JobFiles files;

  private final ScopeContext lasting;
  private final Set<FanOutTeam> teams = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean resumed;

  /** Takes over a view of the job, which {@link #close} closes. */
  public JobFanOuts(ScopeContext context) {
    this.context = context;
    this.lasting = context.lasting();
    this.attempts = new CollectedAttempts(context);
    this.steps = new RepeatedSteps(context);
    this.files = new JobFiles(context);
  }

  /** Runs a program, whose fan-outs replace attempts that had other inputs (JOB-10). */
  @SuppressWarnings("unchecked") // A scoped call can declare only one of the block's exceptions.
  <T extends @Nullable Object, E extends Exception> T resumed(
      ProgramRun run, JoinedAgent.Block<T, E> block, JoinedAgent me)
      throws E, InterruptedException {
    CauseListeners causes = context.session().causeListeners();
    // The block replays what an earlier call has collected.
    attempts.forgetAll();
    steps.forgetAll();
    files.beginRun();
    resumed = true;
    context.programBegan(run);
    causes.expectReplays(context.scope(), true);
    try {
      return ResumedJobs.inside(context).call(() -> block.call(me));
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      throw (E) e;
    } finally {
      causes.expectReplays(context.scope(), false);
      context.programEnded(run);
      resumed = false;
      files.afterWrites();
      steps.forgetAll();
      context.handle().letGoOfResults();
    }
  }

  /** Notes a failure or a repair, after which the program may call its steps again (JOB-10). */
  public void noteSetback() {
    steps.noteSetback();
  }

  /** Notes that a stage has thrown. A call that was refused has not failed. */
  void noteFailure(Throwable thrown) {
    if (!(thrown instanceof InvalidRequestException)) {
      noteSetback();
    }
  }

  /** Returns whether any thread is inside {@code resume} on this object. */
  boolean isInResume() {
    return resumed;
  }

  /** Returns whether one of this object's own fan-outs is running under an ID. */
  boolean isRunning(String gatherId) {
    return teams.stream().anyMatch(it -> it.isRunningAt(gatherId));
  }

  /** Registers a lead and the workers that still have work to do. */
  FanOutTeam register(Request lead, Optional<GatherSnapshot> known, FanOutWork work) {
    Map<String, FanOutWork.Task> left = new LinkedHashMap<>(work.tasks());
    if (known.isPresent() && !known.get().isOpenTo(lead.plan())) {
      left.clear();
    }
    known.ifPresent(it -> it.status().succeeded().forEach(left::remove));
    if (known.isPresent() && context.keepsPartial()) {
      known.get().accepted().forEach((worker, failure) -> keep(left, worker, failure));
    }
    if (left.size() < work.tasks().size()) {
      // Otherwise, a retry would give up on the few inputs whose results are really unusable.
      work.results().noteUsable();
    }
    boolean ended = known.filter(it -> !it.status().point().open()).isPresent();
    FanOutTeam team =
        new FanOutTeam(lasting, lead.id(), !ended, work.withTasks(left), this::isStopping);
    teams.removeIf(FanOutTeam::isOver);
    teams.add(team);
    try {
      // close() may have missed the team.
      requireOpen();
      known.ifPresent(it -> takeBackFailures(it.status(), left.keySet()));
      return team;
    } catch (RuntimeException e) {
      Failures.inSpiteOf(e, team::end);
      throw e;
    }
  }

  private boolean isStopping() {
    return Thread.currentThread().isInterrupted()
        || closed.get()
        || lasting.handle().workers().isDraining()
        || isCanceled();
  }

  public boolean isCanceled() {
    return lasting.job().cancellation().isPresent();
  }

  /** Lets a worker deliver the failure that the program has accepted, instead of doing its work. */
  private static void keep(
      Map<String, FanOutWork.Task> left, String worker, StoredFailure failure) {
    left.computeIfPresent(
        worker,
        (name, task) ->
            new FanOutWork.Task(
                task.index(),
                task.displayName(),
                () -> InputFiles.Watch.NONE,
                me -> {
                  throw new CommandFailure(failure);
                }));
  }

  /** Otherwise, a failure from before a restart could end the gather while its retry is queued. */
  private void takeBackFailures(GatherStatus known, Set<String> toRun) {
    Courier.startAll(
        known.failures().keySet().stream()
            .filter(toRun::contains)
            .map(worker -> new Deliveries(lasting).courier(known.point().syncId(), worker))
            .toList());
  }

  public void requireOpen() {
    if (closed.get()) {
      throw new AgentSyncException(
          "This SyncJob has been closed. To continue the job, open it again with job(\"%s\")."
              .formatted(context.scope().id()));
    }
  }

  /**
   * The leads withdraw before the workers are released, so that no lead counts a worker as lost.
   */
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    teams.forEach(FanOutTeam::stop);
    try {
      context.handle().letGoOfResults();
      context.close();
    } finally {
      teams.forEach(FanOutTeam::end);
      long end = Ticker.SYSTEM.nanos() + TO_UNWIND.toNanos();
      teams.forEach(team -> team.await(it -> !it.isOnCurrentThread(), end));
      teams.forEach(FanOutTeam::awaitWrites);
      teams.clear();
    }
  }
}
