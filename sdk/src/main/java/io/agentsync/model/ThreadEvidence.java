package io.agentsync.model;

import java.util.List;
import java.util.Optional;

/**
 * A sample of the thread that last called a Java agent. It contains names and line numbers, but no
 * arguments or data.
 *
 * @param name the thread's name
 * @param state what the thread is doing
 * @param call the library call that the thread is in, such as {@code HttpClient.send}
 * @param caller the innermost frame of the application's own code, such as {@code
 *     Reviewer.askModel(Reviewer.java:88)}
 * @param frames the innermost frames of the stack, innermost first
 * @param lockOwners the thread that holds the lock that this thread wants, then the thread that
 *     holds the lock that that thread wants, and so on
 * @param pool the name of the thread pool that the thread belongs to, if any
 * @param gcPercent the share of recent time that the JVM spent collecting garbage, or 0 if that
 *     share is small or unknown
 */
public record ThreadEvidence(
    String name,
    State state,
    Optional<String> call,
    Optional<String> caller,
    List<String> frames,
    List<String> lockOwners,
    Optional<String> pool,
    int gcPercent) {

  /** What a thread is doing. */
  public enum State {
    /** It is using CPU time, which counts as progress. */
    COMPUTING,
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
    ENDED
  }

  public ThreadEvidence {
    frames = List.copyOf(frames);
    lockOwners = List.copyOf(lockOwners);
  }

  /**
   * Describes the sample as a lowercase clause, such as {@code its thread main is waiting for the
   * network in HttpClient.send, called from Reviewer.askModel(Reviewer.java:88)}.
   */
  public String describe() {
    return "its thread "
        + name
        + call.map(" is in "::concat).orElse(" is " + state)
        + caller.map(", called from "::concat).orElse("");
  }
}
