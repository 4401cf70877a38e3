package io.agentsync.cli.testing;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import java.time.Duration;
import java.util.Collection;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets a test that has moved the clock wake a session, and wait until the session has reacted. */
final class PromptedNotifier implements Notifier {
  private final Notifier real;
  private final Supplier<Collection<JournalName>> awaited;
  private final Queue<CountDownLatch> prompts = new ConcurrentLinkedQueue<>();
  private volatile @Nullable CountDownLatch delivered;

  PromptedNotifier(Notifier real, Supplier<Collection<JournalName>> awaited) {
    this.real = real;
    this.awaited = awaited;
  }

  /**
   * Notifies the session of each journal at which it is waiting, and returns whether it still is.
   */
  boolean poll() throws InterruptedException {
    CountDownLatch handled = new CountDownLatch(1);
    prompts.add(handled);
    real.wake();
    while (!awaited.get().isEmpty()) {
      if (handled.await(2, TimeUnit.MILLISECONDS)) {
        return !awaited.get().isEmpty();
      }
    }
    prompts.remove(handled);
    return false;
  }

  /** The listening thread handles each notification before it calls this again. */
  @Override
  public Set<JournalName> await(Duration maxWait) {
    CountDownLatch handled = delivered;
    if (handled != null) {
      handled.countDown();
    }
    delivered = prompts.poll();
    return delivered == null ? real.await(maxWait) : Set.copyOf(awaited.get());
  }

  @Override
  public void notifySessions(Set<String> sessions, JournalName journal) {
    real.notifySessions(sessions, journal);
  }

  @Override
  public void watch(Space space) {
    real.watch(space);
  }

  @Override
  public void wake() {
    real.wake();
  }

  @Override
  public void close() {
    real.close();
  }
}
