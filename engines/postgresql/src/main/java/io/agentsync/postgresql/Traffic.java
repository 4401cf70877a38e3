package io.agentsync.postgresql;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts the signs that the server is responding, so that a slow response is not mistaken for an
 * outage. The JDBC driver creates its sockets itself, so they find their counter through the thread
 * that reads them.
 */
final class Traffic {

  private static final ThreadLocal<@Nullable Traffic> OF_THREAD = new ThreadLocal<>();

  private final AtomicLong count = new AtomicLong();

  /** Notes that the current thread has received something from the server. */
  static void received() {
    Traffic traffic = OF_THREAD.get();
    if (traffic != null) {
      traffic.count.incrementAndGet();
    }
  }

  /** Counts what the current thread receives, until it calls {@link #stop}. */
  void start() {
    OF_THREAD.set(this);
  }

  void stop() {
    OF_THREAD.remove();
  }

  long count() {
    return count.get();
  }
}
