package io.agentsync.testkit;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Waits for notifications of a session on a thread of its own, as every process does, and collects
 * them.
 */
final class NotificationListener implements AutoCloseable {

  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  private final Notifier notifier;
  private final Set<JournalName> received = ConcurrentHashMap.newKeySet();
  private final Thread thread;
  private volatile boolean over;

  NotificationListener(Notifier notifier) {
    this.notifier = notifier;
    notifier.watch(Records.SPACE);
    this.thread =
        Thread.ofPlatform().daemon().name("testkit-notifications").unstarted(this::collect);
    thread.start();
  }

  void watch(Space space) {
    notifier.watch(space);
  }

  boolean received(JournalName journal) {
    return received.contains(journal);
  }

  void notifySessions(Set<String> sessions, JournalName journal) {
    notifier.notifySessions(sessions, journal);
  }

  @Override
  public void close() {
    over = true;
    notifier.wake();
    try {
      thread.join(Eventually.MAX_WAIT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    notifier.close();
  }

  private void collect() {
    while (!over) {
      received.addAll(notifier.await(MAX_WAIT));
    }
  }
}
