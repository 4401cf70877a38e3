package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.text.Frames;
import java.util.Optional;

/** What a running agent is doing instead of arriving. */
public enum Activity {
  /** It is computing or doing I/O. */
  WORKING(Outlook.PROGRESS),
  /** It has recently reported a step or arrived somewhere. */
  ADVANCING(Outlook.PROGRESS),
  UNKNOWN(Outlook.NO_EVIDENCE),
  /** Its command has exited and left a process running, which nothing samples. */
  DETACHED(Outlook.NO_EVIDENCE),
  /** It has been calling {@code progress()}, and the calls have stopped. */
  STALLED(Outlook.SLOW_OR_HUNG),
  /** Its thread is not computing, and the JVM cannot measure whether it receives data. */
  UNMEASURED(Outlook.SLOW_OR_HUNG),
  NETWORK(Outlook.SLOW_OR_HUNG),
  SLEEP(Outlook.SLOW_OR_HUNG),
  WAITING(Outlook.SLOW_OR_HUNG),
  SYNC_POINT(Outlook.SLOW_OR_HUNG),
  /** It is waiting for the outcome of some sync point, without arriving there. */
  OBSERVING(Outlook.SLOW_OR_HUNG),
  /** Its wait is over, and its thread is waiting for the stages that follow. */
  STAGES(Outlook.SLOW_OR_HUNG),
  THREAD_ENDED(Outlook.BLOCKED),
  GARBAGE_COLLECTION(Outlook.BLOCKED),
  LOCK(Outlook.BLOCKED),
  DEADLOCKED(Outlook.BLOCKED),
  STANDARD_INPUT(Outlook.BLOCKED),
  PIPE(Outlook.BLOCKED),
  FILE_LOCK(Outlook.BLOCKED),
  /** It tried to arrive at this sync point, and was rejected. */
  REJECTED(Outlook.BLOCKED);

  /** What an activity suggests about the agent's arrival, the most hopeful first. */
  public enum Outlook {
    PROGRESS,
    NO_EVIDENCE,
    SLOW_OR_HUNG,
    BLOCKED
  }

  /**
   * A JVM that spends this much of its time collecting garbage is busy without getting anywhere.
   */
  private static final int THRASHING_PERCENT = 50;

  private final Outlook outlook;

  Activity(Outlook outlook) {
    this.outlook = outlook;
  }

  public Outlook outlook() {
    return outlook;
  }

  /** Returns whether there is a sign of progress, which alone justifies recommending more time. */
  public boolean isProgress() {
    return outlook == Outlook.PROGRESS;
  }

  /**
   * Returns whether a lack of progress was measured. In any other wait, data may be arriving
   * unseen.
   */
  public boolean isStandstill() {
    return switch (this) {
      case STALLED, DEADLOCKED, STANDARD_INPUT, PIPE, FILE_LOCK -> true;
      default -> false;
    };
  }

  public static Activity of(ThreadEvidence thread) {
    if (thread.gcPercent() >= THRASHING_PERCENT
        && thread.state() != ThreadEvidence.State.DEADLOCKED) {
      return GARBAGE_COLLECTION;
    }
    return switch (thread.state()) {
      case COMPUTING, RECEIVING, DELEGATING -> WORKING;
      case NETWORK -> NETWORK;
      case LOCK -> LOCK;
      case DEADLOCKED -> DEADLOCKED;
      case WAITING -> {
        if (thread.call().equals(Optional.of("AgentSynchronizer.awaitSyncPoint"))) {
          yield OBSERVING;
        }
        yield Frames.areInOurFuture(thread.frames()) ? STAGES : WAITING;
      }
      case AT_SYNC_POINT -> SYNC_POINT;
      case ENDED -> THREAD_ENDED;
    };
  }

  public static Activity of(ProcessEvidence processes) {
    if (processes.detached()) {
      return DETACHED;
    }
    if (processes.working()) {
      return WORKING;
    }
    if (processes.blocked().isEmpty()) {
      return WAITING;
    }
    ProcessEvidence.Blocked first = processes.blocked().getFirst();
    return switch (first.on()) {
      case STANDARD_INPUT -> STANDARD_INPUT;
      case PIPE -> PIPE;
      case FILE_LOCK -> FILE_LOCK;
      case NETWORK -> NETWORK;
      case SLEEP -> SLEEP;
      case OTHER -> first.detail().equals(ActivitySample.OBSERVING) ? OBSERVING : WAITING;
    };
  }
}
