package io.agentsync.internal.sampling;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * The virtual threads that one agent has started. Nothing says cheaply whether they have ended, so
 * each gets an object that only such threads refer to, and counts until that has been collected.
 * This class is thread-safe.
 *
 * @param <T> the type of those objects
 */
final class StartedVirtualThreads<T> {

  /** Threads share an object, but not for so long that only a full collection would remove it. */
  private static final long SHARE_NANOS = Duration.ofMillis(500).toNanos();

  private final Set<Long> ids = new HashSet<>();
  private final Deque<WeakReference<T>> ofThreads = new ArrayDeque<>();
  private long sharedSince;

  /** Notes a new thread, and returns the object that it has to refer to. */
  synchronized T add(long id, T fresh) {
    if (id <= FullDumps.LAST_ID) {
      ids.add(id);
    }
    long now = System.nanoTime();
    T shared = ofThreads.isEmpty() ? null : ofThreads.getLast().get();
    if (shared != null && now - sharedSince < SHARE_NANOS) {
      return shared;
    }
    forgetEnded();
    ofThreads.add(new WeakReference<>(fresh));
    sharedSince = now;
    return fresh;
  }

  synchronized boolean mayBeAlive() {
    forgetEnded();
    return !ofThreads.isEmpty();
  }

  /** Returns whether the agent has started any of the threads with these IDs. */
  synchronized boolean includeAny(Set<Long> dumped) {
    return dumped.stream().anyMatch(ids::contains);
  }

  private void forgetEnded() {
    ofThreads.removeIf(it -> it.refersTo(null));
  }
}
