package io.agentsync.internal.session.agents;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.sampling.SampledAgents;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.Caller.Kind;
import io.agentsync.internal.thread.StagePool;
import io.agentsync.journal.JournalName;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Follows what a session's agents are doing between changes of the registry: their steps, their
 * waits and their samples.
 */
public final class ActivityTracker {

  /** The thread that runs an agent's code, and what it has to run when that code is over. */
  private record Execution(Thread thread, Runnable end) {}

  private final TimeSource time;
  private final Heartbeats heartbeats;
  private final ActivityLog activityLog;
  private final SampledAgents sampled;
  private final WantedArrivals arrivals = new WantedArrivals();
  private final WaitingTimes waitingTimes;
  private final Map<JournalName, Execution> executing = new ConcurrentHashMap<>();

  ActivityTracker(TimeSource time, Heartbeats heartbeats, ActivityLog activityLog) {
    this.time = time;
    this.heartbeats = heartbeats;
    this.activityLog = activityLog;
    this.waitingTimes = new WaitingTimes(time);
    this.sampled = new SampledAgents(time, this::write);
  }

  public SampledAgents sampled() {
    return sampled;
  }

  public WantedArrivals arrivals() {
    return arrivals;
  }

  /**
   * Follows the progress of an agent that the calling thread has just registered as held by this
   * session, with or without sampling that thread.
   */
  public void watch(JournalName agent, boolean sampling) {
    // Threads run in real time, so samples would make a test with its own clock unpredictable.
    if (time == SystemTime.INSTANCE || time instanceof StoreClock) {
      sampled.add(agent, sampling);
    }
  }

  /** Notes that the calling thread runs an agent's code, until {@link #endExecution}. */
  public void beginExecution(JournalName agent) {
    executing.put(agent, new Execution(Thread.currentThread(), sampled.pin(agent)));
  }

  public void endExecution(JournalName agent, Thread thread) {
    Execution own = executing.get(agent);
    if (own != null && own.thread().equals(thread)) {
      executing.remove(agent, own);
      if (thread.equals(Thread.currentThread())) {
        own.end().run();
      }
    }
  }

  /** Returns whether the calling thread is running an agent's block or execution. */
  public boolean isOwnThread(JournalName agent) {
    Execution own = executing.get(agent);
    return own != null && own.thread().equals(Thread.currentThread());
  }

  /** Describes the calling thread, which is making an agent arrive. */
  public Caller caller(JournalName agent) {
    if (StagePool.current().isPresent()) {
      return Caller.STAGE;
    }
    Thread calling = Thread.currentThread();
    Execution own = executing.get(agent);
    boolean background = own != null && !own.thread().equals(calling);
    return new Caller(background ? Kind.BACKGROUND_THREAD : Kind.THREAD, calling.threadId());
  }

  private boolean write(JournalName agent, ActivitySample sample) {
    return heartbeats
        .held(agent)
        .map(held -> activityLog.write(agent, held.since().wall(), sample))
        .orElse(true);
  }

  void sampleAgain(JournalName agent) {
    sampled.registeredAgain(agent);
    activityLog.forget(agent);
  }

  public void stopSampling(JournalName agent) {
    sampled.remove(agent);
    activityLog.forget(agent);
  }

  /** Notes that an agent has reported its status. */
  void beginStep(JournalName agent, boolean hasExpectedDuration) {
    sampled.reported(agent);
    arrivals.beginStep(agent, hasExpectedDuration);
  }

  /** Notes that an agent waits at a sync point, so that its heartbeats can report it. */
  public void waitAt(Object call, JournalName agent, String point) {
    heartbeats.waitAt(call, agent, point);
    sampled.beginWait(call, agent);
    waitingTimes.begin(call, agent);
  }

  public void stopWaiting(Object call, JournalName agent) {
    heartbeats.stopWaiting(call, agent);
    sampled.endWait(call, agent);
    waitingTimes.end(call, agent);
  }

  /** Returns how long an agent has waited in this process since this was last asked. */
  Duration takeWaitingTime(JournalName agent) {
    return waitingTimes.take(agent);
  }

  /** Forgets an agent whose registration has ended. */
  void forget(JournalName agent) {
    arrivals.forget(agent);
    var _ = waitingTimes.take(agent);
  }
}
