package io.agentsync.internal.delivery;

import io.agentsync.model.StoreException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The starts and deliveries of one fan-out that are being retried, because the store is full or
 * failing (SP-12). This class is thread-safe.
 */
public final class DelayedWrites {

  /** Is called for the first delay that a full store causes, and for the first other delay. */
  public interface Listener {
    void delayed(StoreException cause, boolean full);
  }

  private final Listener listener;
  private final Set<Boolean> reported = new HashSet<>();
  private int count;

  public DelayedWrites() {
    this((cause, full) -> {});
  }

  public DelayedWrites(Listener listener) {
    this.listener = listener;
  }

  void begin(StoreException cause, boolean full) {
    boolean isFirst;
    synchronized (this) {
      count++;
      isFirst = reported.add(full);
    }
    if (isFirst) {
      listener.delayed(cause, full);
    }
  }

  synchronized void end() {
    count--;
    notifyAll();
  }

  public synchronized boolean any() {
    return count > 0;
  }

  /** Waits until every write has succeeded or was given up, and returns false at the limit. */
  public synchronized boolean awaitNone(long limit, TimeUnit unit) throws InterruptedException {
    long end = System.nanoTime() + unit.toNanos(limit);
    while (count > 0 && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return count == 0;
  }
}
