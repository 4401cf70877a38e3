package io.agentsync.model;

import io.agentsync.model.text.Frames;
import io.agentsync.model.text.FreeText;
import java.util.List;
import java.util.Optional;

/**
 * A sample of a Java agent's thread. It contains names and line numbers, but no arguments or data.
 *
 * @param name the thread's name
 * @param state what the thread is doing
 * @param call the library call that the thread is in, such as {@code HttpClient.send}
 * @param caller the innermost frame of the application's own code, such as {@code
 *     Reviewer.askModel(Reviewer.java:88)}
 * @param frames the innermost frames of the stack, innermost first
 * @param lockOwners the thread that holds the lock that this thread wants, then the thread that
 *     holds the lock that that thread wants, and so on; in a deadlock, the last name closes the
 *     cycle
 * @param pool the name of the thread pool that the thread belongs to, if any
 * @param gcPercent the share of recent time that the JVM spent collecting garbage, or 0 if that
 *     share is small or unknown
 * @param busyThreads up to three threads of the same JVM that are computing while this one waits
 */
public record ThreadEvidence(
    String name,
    State state,
    Optional<String> call,
    Optional<String> caller,
    List<String> frames,
    List<String> lockOwners,
    Optional<String> pool,
    int gcPercent,
    List<String> busyThreads) {

  // These limits keep a description to about 300 characters.
  private static final int LONGEST_NAME = 40;
  private static final int LONGEST_CALL = 50;
  private static final int LONGEST_FRAME = 100;

  /** What a thread is doing. */
  public enum State {
    /** It is using CPU time, which counts as progress. */
    COMPUTING,
    /** It keeps receiving data from the network, which counts as progress. */
    RECEIVING,
    /**
     * It is waiting for other threads, which are computing. That counts as progress, because the
     * JVM holds no other agent.
     */
    DELEGATING,
    /** It is waiting for the network. The other side may be slow or hung. */
    NETWORK,
    /** It is waiting for a lock. */
    LOCK,
    /** It is waiting for a lock that will never be released, because threads are deadlocked. */
    DEADLOCKED,
    /** It is waiting for something else, such as a future, a queue, a pipe or a timer. */
    WAITING,
    /** It is waiting for other agents at a sync point. */
    AT_SYNC_POINT,
    /** It has ended without closing the agent. Another thread may be continuing its work. */
    ENDED;

    /** Returns whether a thread in this state is making progress. */
    public boolean isProgress() {
      return this == COMPUTING || this == RECEIVING || this == DELEGATING;
    }
  }

  public ThreadEvidence {
    frames = List.copyOf(frames);
    lockOwners = List.copyOf(lockOwners);
    busyThreads = List.copyOf(busyThreads);
  }

  /** Creates a sample of a JVM in which no other thread is known to be computing. */
  public ThreadEvidence(
      String name,
      State state,
      Optional<String> call,
      Optional<String> caller,
      List<String> frames,
      List<String> lockOwners,
      Optional<String> pool,
      int gcPercent) {
    this(name, state, call, caller, frames, lockOwners, pool, gcPercent, List.of());
  }

  /**
   * Describes the sample as a lowercase clause, such as {@code its thread main is blocked on the
   * network in HttpClient.send, called from Reviewer.askModel(Reviewer.java:88)}.
   */
  public String describe() {
    String gc =
        gcPercent == 0
            ? ""
            : "; when last sampled, its JVM was spending "
                + gcPercent
                + "% of its time on garbage collection";
    // The user has not chosen the name of a thread that the library has started.
    String which = name.startsWith("agent-sync-") ? "" : shown(name) + " ";
    return "its thread " + which + activity() + others() + gc;
  }

  private String others() {
    if (busyThreads.isEmpty()) {
      return "";
    }
    String example = busyThreads.size() == 1 ? "" : "such as ";
    return "; other threads in its JVM are computing (" + example + shown(busyThreads.get(0)) + ")";
  }

  /** Messages reserve the word "waiting" for a wait at a sync point, or for its stages. */
  private String activity() {
    return switch (state) {
      case COMPUTING -> "is computing" + place();
      case RECEIVING -> "is receiving data from the network" + place();
      case DELEGATING -> "is blocked" + place();
      case NETWORK -> "is blocked on the network" + place();
      case LOCK -> "is blocked on a lock" + holder() + place() + upgrade();
      case DEADLOCKED -> deadlock();
      case WAITING ->
          isIdle()
              ? "has finished its task without closing the agent, and is idle"
              : (Frames.areInOurFuture(frames) ? "is waiting for a future" : "is blocked")
                  + place();
      case AT_SYNC_POINT -> "is waiting at a sync point" + place();
      case ENDED -> "has ended without closing the agent";
    };
  }

  private String place() {
    Optional<String> from = caller.map(frame -> FreeText.truncate(frame, LONGEST_FRAME));
    return call.isPresent()
        ? " in "
            + FreeText.truncate(call.get(), LONGEST_CALL)
            + from.map(", called from "::concat).orElse("")
        : from.map(" in "::concat).orElse("");
  }

  private String holder() {
    return lockOwners.isEmpty() ? "" : " held by thread " + shown(lockOwners.get(0));
  }

  /** The JVM does not record who holds a read lock, so the thread may be waiting for itself. */
  private String upgrade() {
    return lockOwners.isEmpty() && call.filter(it -> it.contains("$WriteLock.lock")).isPresent()
        ? "; if it holds the read lock itself, it will never get the write lock"
        : "";
  }

  private String deadlock() {
    int others = lockOwners.size() - 1;
    if (others < 1) {
      return "is deadlocked" + place();
    } else if (!lockOwners.get(others).equals(name)) {
      // The cycle does not lead back to this thread.
      return "is blocked on a lock held by the deadlocked thread "
          + shown(lockOwners.get(0))
          + place();
    }
    String more =
        others == 1 ? "" : others == 2 ? " and 1 other" : " and " + (others - 1) + " others";
    return "is deadlocked with thread " + shown(lockOwners.get(0)) + more + place();
  }

  /** Returns whether the thread is back in its pool, waiting for another task. */
  private boolean isIdle() {
    return caller.isEmpty()
        && call.filter(it -> it.endsWith(".getTask") || it.endsWith(".awaitWork")).isPresent();
  }

  private static String shown(String thread) {
    return FreeText.truncate(thread, LONGEST_NAME);
  }
}
