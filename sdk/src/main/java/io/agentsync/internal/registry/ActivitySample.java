package io.agentsync.internal.registry;

import io.agentsync.model.Moment;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What an agent's own process has observed about the agent. A sample describes a state, and stays
 * valid until the next sample, or until the agent reports a new action or status.
 *
 * @param progressed when the agent last made progress
 * @param progressing whether the agent keeps making progress. Its process then promises to write
 *     another sample when that stops, so readers take the latest sign of life as progress.
 * @param earlierSteps how many steps the agent has completed
 * @param longestEarlierStep the longest of those steps
 * @param selfReported whether the last progress was a call to {@code Agent.progress}
 * @param stopped whether a Java agent was interrupted or shut down in this state
 * @param unmeasured whether the JVM cannot measure the work of the thread, as for a virtual thread
 * @param executingThread where the thread that executes the agent is, while the agent has a wait
 *     that it has not declared to be blocking
 * @param waitsFor who may rightly keep it blocked for any time
 */
public record ActivitySample(
    Moment progressed,
    boolean progressing,
    int earlierSteps,
    Duration longestEarlierStep,
    Optional<ThreadEvidence> thread,
    Optional<ProcessEvidence> processes,
    boolean selfReported,
    boolean stopped,
    boolean unmeasured,
    ExecutingThread executingThread,
    WaitsFor waitsFor) {

  /** The stored detail of a blocked process that is {@code sync-diag wait}. */
  public static final String OBSERVING = "observing a sync point";

  /** Where the thread of an agent's block or execution is while the agent's future is pending. */
  public enum ExecutingThread {
    UNKNOWN,
    /** It is blocked on that future, and no thread that the agent has started is working. */
    IN_WAIT,
    /** It or such a thread is working, so the agent may still arrive at another sync point. */
    ELSEWHERE,
    /** It is not known to be working, but virtual threads that could not be examined may be. */
    UNSEEN
  }

  /** Creates a sample that says nothing about what can be measured, or about a pending future. */
  public ActivitySample(
      Moment progressed,
      boolean progressing,
      int earlierSteps,
      Duration longestEarlierStep,
      Optional<ThreadEvidence> thread,
      Optional<ProcessEvidence> processes,
      boolean selfReported,
      boolean stopped) {
    this(
        progressed,
        progressing,
        earlierSteps,
        longestEarlierStep,
        thread,
        processes,
        selfReported,
        stopped,
        false,
        ExecutingThread.UNKNOWN,
        WaitsFor.NOBODY);
  }

  public Instant lastProgress() {
    return progressed.wall();
  }

  public ActivitySample asStopped() {
    return new ActivitySample(
        progressed,
        progressing,
        earlierSteps,
        longestEarlierStep,
        thread,
        processes,
        selfReported,
        true,
        unmeasured,
        executingThread,
        waitsFor);
  }

  public ActivitySample waitingFor(WaitsFor value) {
    return new ActivitySample(
        progressed,
        progressing,
        earlierSteps,
        longestEarlierStep,
        thread,
        processes,
        selfReported,
        stopped,
        unmeasured,
        executingThread,
        value);
  }
}
