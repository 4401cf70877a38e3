package io.agentsync.internal.sampling;

/** A wait at a sync point that knows which threads are blocked on its future. */
public interface FutureWait {

  /** How a thread is using a future. If it uses several, the last of these constants counts. */
  enum Use {
    NONE,
    /** It is blocked in a {@code get} with a timeout. */
    TIMED,
    /** A {@code get} has timed out, so the thread may be doing other work between its calls. */
    POLLING,
    /** It is blocked in {@code join}, or in a {@code get} without a timeout. */
    BLOCKED;

    public Use or(Use other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /** Returns whether the arrival itself tells readers that the agent is blocked. */
  boolean isDeclaredBlocking();

  /** Returns how a thread is using the future, or a derived future that needs its result. */
  Use useBy(Thread thread);
}
