package io.agentsync.internal.sampling;

import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.ActivitySample.ExecutingThread;
import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.internal.sampling.AgentProgress.OpenWaits;
import io.agentsync.internal.sampling.AgentProgress.Snapshot;
import io.agentsync.internal.sampling.BackgroundWatch.VirtualWork;
import io.agentsync.model.Moment;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to write about one Java agent, which is either progressing, waiting at a sync point,
 * or stalled. A sample is written only if readers would otherwise get the wrong idea.
 *
 * <p>In each round, the {@link ThreadSampler} calls {@link #check}, {@link #measure} and then
 * {@link #update}.
 */
final class AgentWatch {

  /** Short enough for a wait of 10 seconds, and long enough that busy agents are never dumped. */
  static final long STALL_NANOS = Duration.ofSeconds(3).toNanos();

  /** Progress that follows a report this closely is not worth a write of its own. */
  private static final long LAG_NANOS = Duration.ofSeconds(2).toNanos();

  /** Virtual threads that have come, gone and come again count for the rest of a wait. */
  private static final int MOST_VIRTUAL_CHANGES = 3;

  /** A sample of a stalled thread, and how often the agent's state had changed by then. */
  private record Stall(ActivitySample sample, long changes) {}

  final AgentProgress progress;
  final ProgressCalls progressCalls;

  /**
   * If false, the thread is never examined, and nothing is written until {@code progress()} is
   * called.
   */
  private final boolean sampling;

  private final StartedThreads started = new StartedThreads();
  private final TimeSource time;
  private final Consumer<ActivitySample> log;
  private volatile boolean stopped;
  private volatile @Nullable Stall stall;

  // The rest belongs to the sampler's thread.
  private final CpuMeter cpu = new CpuMeter();
  private final IndirectWork indirect = new IndirectWork();
  private RepeatFilter repeats = new RepeatFilter();
  private Snapshot calls;
  private Moment now;
  private Moment previousRound;
  private Moment lastProgress;
  private @Nullable Moment lastProgressCall;

  /** When the thread's CPU time last counted as progress. */
  private @Nullable Moment lastBusy;

  /** Whether the last dump showed progress that the thread's CPU time does not show. */
  private boolean seenWorking;

  /** Whether the thread has been dumped during the current wait. */
  private boolean waitExamined;

  private @Nullable Thread outsideOfPools;

  /** The sample that readers rely on; null if there is none, or a report has superseded it. */
  private @Nullable ActivitySample stored;

  /** The evidence that readers see. A report supersedes it, even in a sample of progress. */
  private Optional<ThreadEvidence> shown = Optional.empty();

  /** Null unless the agent has {@link AgentProgress#openWaits}. */
  private @Nullable ExecutingThreadWatch executing;

  /** Null unless the executing thread is being watched, and is not known to be working. */
  private @Nullable BackgroundWatch background;

  /**
   * Whether virtual threads of the agent may be alive, and how often that has changed in a wait.
   */
  private boolean virtualAlive;

  private int virtualChanges;

  /** What was last stored about the executing thread, and how often the agent had changed then. */
  private ExecutingThread storedPlace = ExecutingThread.UNKNOWN;

  private long storedPlaceChanges;

  /** A sample that only says where the executing thread is, for an agent without another sample. */
  private @Nullable ActivitySample placeOnly;

  AgentWatch(
      TimeSource time,
      Consumer<ActivitySample> log,
      ProgressCalls progressCalls,
      boolean sampling) {
    this.progressCalls = progressCalls;
    this.sampling = sampling;
    this.progress = new AgentProgress(time);
    this.time = time;
    this.log = log;
    this.calls = progress.snapshot();
    this.now = calls.at();
    this.previousRound = now;
    this.lastProgress = calls.at();
  }

  /** Makes the calling thread the agent's own, until it runs the returned action. */
  Runnable pin() {
    progress.pin();
    return sampling ? started.followCallingThread() : () -> {};
  }

  Runnable asOwnWork(Runnable stages) {
    return sampling ? () -> started.runAsOneOfThem(stages) : stages;
  }

  void stop() {
    stopped = true;
  }

  /** Returns where the thread is stalled, unless the agent has made progress since that sample. */
  Optional<ActivitySample> currentStall() {
    return Optional.ofNullable(stall)
        .filter(it -> it.changes() == progress.snapshot().changes() && !progressCalls.hasNew())
        .map(Stall::sample);
  }

  /** Finds out whether the agent has made a call since the last round. */
  void check() {
    Snapshot latest = progress.snapshot();
    previousRound = now;
    now = time.now();
    if (latest.changes() != calls.changes()) {
      if (!latest.reportedAt().equals(calls.reportedAt())) {
        stored = stored != null && stored.progressing() ? stored : null;
        shown = Optional.empty();
        lastBusy = null;
      }
      calls = latest;
      cpu.reset();
      indirect.reset();
      waitExamined = false;
      progressedAt(latest.at());
    }
    progressCalls.take(now).ifPresent(this::calledProgressAt);
  }

  /** Finds out what the agent's thread is doing, without pausing it. */
  void measure(ThreadProbe probe, int gcPercent) {
    if (isQuiet() && cpu.isBusy(calls.thread(), probe, now.nanos(), gcPercent)) {
      lastBusy = now;
      progressedAt(now);
    }
    checkExecutingThread();
  }

  private void checkExecutingThread() {
    OpenWaits waits = sampling ? progress.openWaits(now).orElse(null) : null;
    if (waits == null) {
      executing = null;
      return;
    }
    if (executing == null || executing.waitNumber != waits.number()) {
      executing = new ExecutingThreadWatch(waits.number());
      background = null;
      virtualAlive = false;
      virtualChanges = 0;
    }
    executing.check(waits);
    if (virtualChanges < MOST_VIRTUAL_CHANGES && started.virtual.mayBeAlive() != virtualAlive) {
      virtualAlive = !virtualAlive;
      virtualChanges++;
    }
    if (executing.place() == ExecutingThread.IN_WAIT && !calls.waiting()) {
      progress.blockedFor(Math.min(since(previousRound), since(calls.at())));
    }
  }

  /** Returns whether the threads that the agent has started may be all that is working. */
  boolean dependsOnBackground() {
    return executing != null
        && executing.place() != ExecutingThread.ELSEWHERE
        && (virtualAlive || !started.isEmpty());
  }

  boolean dependsOnVirtualThreads() {
    return virtualAlive && dependsOnBackground();
  }

  /**
   * Checks the threads that the agent has started, without pausing them.
   *
   * @param others the threads of the application that execute no agent
   * @param working the IDs of those that are working, with the virtual ones, if they are known
   */
  void checkBackground(List<Thread> others, Optional<Set<Long>> working, ThreadProbe probe) {
    if (!dependsOnBackground()) {
      background = null;
      return;
    }
    if (background == null) {
      background = new BackgroundWatch();
    }
    VirtualWork virtual = VirtualWork.NONE;
    if (virtualAlive && working.isEmpty()) {
      virtual = VirtualWork.UNSEEN;
    } else if (working.isPresent() && started.virtual.includeAny(working.get())) {
      virtual = VirtualWork.WORKING;
    }
    background.check(started.among(others), virtual, probe);
  }

  /** Adds the threads of which only a dump can tell what they are doing during a wait. */
  void requestDumps(Set<Thread> immediate, Set<Thread> regular) {
    if (executing != null && executing.needsDump()) {
      immediate.add(thread());
    }
    if (background != null) {
      immediate.addAll(background.toDumpNow());
      regular.addAll(background.toDumpLater());
    }
  }

  void readDuringWait(Map<Thread, ThreadDump> dumps) {
    ThreadDump own = dumps.get(thread());
    if (own != null && executing != null && executing.needsDump()) {
      executing.read(own);
    }
    if (background != null) {
      background.read(dumps);
    }
  }

  private void calledProgressAt(Moment at) {
    lastProgressCall = at;
    // The work that has led up to the call must not count as progress after it.
    lastBusy = null;
    cpu.reset();
    indirect.reset();
    if (at.nanos() - lastProgress.nanos() >= 0) {
      progressedAt(at);
    }
  }

  private boolean hasCalledProgressWithin(long nanos) {
    return lastProgressCall != null && since(lastProgressCall) < nanos;
  }

  private void progressedAt(Moment at) {
    stall = null;
    lastProgress = at;
    seenWorking = false;
    repeats = new RepeatFilter();
  }

  /** Returns whether the agent should be working, but has made no call for a whole round. */
  boolean isQuiet() {
    return sampling
        && !calls.waiting()
        && since(calls.at()) >= ThreadSampler.ROUND_NANOS
        && !hasCalledProgressWithin(ThreadSampler.ROUND_NANOS);
  }

  /** Returns whether the agent should be working, but its own thread is doing little or nothing. */
  boolean isPausing() {
    return sampling && !calls.waiting() && since(lastProgress) >= ThreadSampler.ROUND_NANOS;
  }

  Thread thread() {
    return calls.thread();
  }

  private boolean isProgressing() {
    return !seenWorking && since(lastProgress) < STALL_NANOS;
  }

  /** Returns the agent's thread if its stack is needed. */
  Optional<Thread> threadToDump() {
    Thread thread = calls.thread();
    boolean needed =
        sampling
            && !isProgressing()
            && thread.isAlive()
            && (!calls.waiting() || (!waitExamined && thread != outsideOfPools));
    return needed ? Optional.of(thread) : Optional.empty();
  }

  /**
   * Brings the stored sample up to date.
   *
   * @param dump the thread that {@link #threadToDump} returned, if it was dumped in this round
   */
  void update(Optional<ThreadDump> dump, JvmLoad jvm) {
    if (!sampling && lastProgressCall == null) {
      return;
    }
    if (isProgressing()) {
      whileProgressing(jvm.gcPercent());
    } else if (progress.snapshot().changes() != calls.changes() || progressCalls.hasNew()) {
      // The agent has moved on since the check, so the dump may belong to its next step.
      return;
    } else if (calls.waiting()) {
      whileWaiting(dump);
    } else {
      whileStalled(dump, jvm);
    }
    storePlace();
    ActivitySample due = stored != null ? stored : placeOnly;
    if (due != null && !stopped) {
      // The log skips a sample that it has written, so this also retries a failed write.
      log.accept(due);
    }
  }

  /** Stores where the executing thread is, and leaves the rest of the sample as readers know it. */
  private void storePlace() {
    if (executing != null
        && progress.openWaits(now).map(OpenWaits::number).orElse(0L) != executing.waitNumber) {
      // The wait has ended since the check, and readers would apply the sample to the next one.
      executing = null;
    }
    ExecutingThread place = place();
    // Readers ignore a sample from before the agent's last report or arrival.
    boolean isNews =
        place != storedPlace
            || (place != ExecutingThread.UNKNOWN && calls.changes() != storedPlaceChanges);
    storedPlace = place;
    storedPlaceChanges = calls.changes();
    if (stored != null && (isNews || stored.executingThread() != place)) {
      store(stored.progressing(), shown);
    } else if (executing == null) {
      placeOnly = null;
    } else if (isNews) {
      placeOnly = sample(false, Optional.empty(), false);
    }
  }

  private ExecutingThread place() {
    if (executing == null) {
      return ExecutingThread.UNKNOWN;
    }
    return background == null ? executing.place() : background.place().orElse(executing.place());
  }

  private void whileProgressing(int gcPercent) {
    Optional<ThreadEvidence> evidence =
        lastBusy != null && since(lastBusy) < STALL_NANOS
            ? Optional.of(StackReader.withoutStack(calls.thread(), State.COMPUTING, gcPercent))
            : Optional.empty();
    if (stored == null
        ? isReportOld()
        : !stored.progressing()
            || !shown.equals(evidence)
            || stored.selfReported() != isSelfReported(true)) {
      store(true, evidence);
    }
  }

  private void whileWaiting(Optional<ThreadDump> dump) {
    Optional<ThreadEvidence> inPool =
        dump.map(it -> StackReader.read(it, false, 0)).filter(it -> it.pool().isPresent());
    if (dump.isPresent()) {
      waitExamined = true;
      outsideOfPools = inPool.isEmpty() ? calls.thread() : null;
    }
    Optional<ThreadEvidence> blocked = inPool.filter(it -> it.state() == State.AT_SYNC_POINT);
    if (blocked.isPresent() || isOutdated()) {
      store(false, blocked);
    }
  }

  private void whileStalled(Optional<ThreadDump> dump, JvmLoad jvm) {
    Optional<ThreadEvidence> evidence =
        !sampling || calls.thread().isAlive()
            ? dump.flatMap(
                it -> indirect.read(it, DerivedWaits.awaitsStages(calls.thread()), cpu, jvm))
            : Optional.of(StackReader.withoutStack(calls.thread(), State.ENDED, 0));
    if (evidence.isEmpty()) {
      // Do not let readers assume progress until the next dump, unless that would hide a lack of
      // memory.
      boolean showsThrashing = jvm.gcPercent() >= GcMeter.THRASHING && shown.isPresent();
      if (!seenWorking && !showsThrashing && isOutdated()) {
        store(false, evidence);
      }
    } else if (evidence.get().state().isProgress()) {
      boolean known =
          seenWorking
              && shown.map(ThreadEvidence::state).equals(evidence.map(ThreadEvidence::state))
              && shown
                  .map(ThreadEvidence::gcPercent)
                  .equals(evidence.map(ThreadEvidence::gcPercent));
      progressedAt(now);
      seenWorking = true;
      if (!known) {
        store(true, evidence);
      }
    } else {
      seenWorking = false;
      if (repeats.isNews(evidence.get())) {
        store(false, evidence);
      }
    }
  }

  /** Returns whether readers are wrong about the last progress, now that progress has stopped. */
  private boolean isOutdated() {
    return stored == null
        ? isReportOld() || isSelfReported(false)
        : stored.progressing() || !stored.lastProgress().equals(lastProgress.wall());
  }

  private boolean isReportOld() {
    return lastProgress.nanos() - calls.reportedAt().nanos() >= LAG_NANOS;
  }

  private void store(boolean progressing, Optional<ThreadEvidence> thread) {
    shown = thread;
    stored = sample(progressing, thread, isSelfReported(progressing));
    placeOnly = null;
    stall =
        progressing || thread.isEmpty() || calls.waiting()
            ? null
            : new Stall(stored, calls.changes());
  }

  private ActivitySample sample(
      boolean progressing, Optional<ThreadEvidence> thread, boolean selfReported) {
    return new ActivitySample(
        lastProgress,
        progressing,
        calls.steps(),
        calls.longestStep(),
        thread,
        Optional.empty(),
        selfReported,
        false,
        !progressing && isUnmeasured(),
        place(),
        thread.filter(any -> !progressing).map(StackReader::waitsFor).orElse(WaitsFor.NOBODY));
  }

  /** Returns whether the agent counts as stalled although its thread may be working unseen. */
  private boolean isUnmeasured() {
    return isQuiet() && !isProgressing() && !cpu.isKnown() && calls.thread().isAlive();
  }

  private boolean isSelfReported(boolean progressing) {
    return progressing
        ? hasCalledProgressWithin(STALL_NANOS)
        : !calls.waiting() && lastProgress.equals(lastProgressCall);
  }

  private long since(Moment earlier) {
    return now.nanos() - earlier.nanos();
  }
}
