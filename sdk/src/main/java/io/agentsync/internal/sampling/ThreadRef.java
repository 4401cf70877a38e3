package io.agentsync.internal.sampling;

import org.jspecify.annotations.Nullable;

/**
 * A thread that the JVM has named to us. For a virtual thread, nothing leads from the ID to the
 * {@code Thread}.
 *
 * @param name the thread's name, or its number if it has none, as is usual for virtual threads
 */
record ThreadRef(long id, String name) {

  static ThreadRef of(Thread thread) {
    return of(thread.threadId(), thread.getName());
  }

  static ThreadRef of(long id, @Nullable String name) {
    return new ThreadRef(id, name == null || name.isEmpty() ? "#" + id : name);
  }

  /** Returns the next ID, by constructing a thread that is never started. IDs are consecutive. */
  static long drawId() {
    return new Thread(null, null, "", 0, false).threadId();
  }
}
