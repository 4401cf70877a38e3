package io.agentsync.internal.directory;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * A notifier that also restores deleted files of its session, every four seconds, on the thread
 * that waits for notifications. So a waiting process needs no other thread for that.
 */
final class SessionKeepingNotifier implements Notifier {

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(4);

  private final Notifier notifier;
  private final DirectorySession session;
  private final OnceLogger failure;
  private long nextCheck = System.nanoTime() + INTERVAL_NANOS;

  SessionKeepingNotifier(Notifier notifier, DirectorySession session) {
    this.notifier = notifier;
    this.session = session;
    this.failure =
        new OnceLogger(
            LoggerFactory.getLogger(SessionKeepingNotifier.class),
            "the files of session "
                + session.id()
                + " cannot be checked; other processes may not know that it is alive");
  }

  @Override
  public void notifySessions(Set<String> sessions, JournalName journal) {
    notifier.notifySessions(sessions, journal);
  }

  @Override
  public void watch(Space space) {
    notifier.watch(space);
  }

  @Override
  public Set<JournalName> await(Duration patience) {
    long now = System.nanoTime();
    if (now - nextCheck >= 0) {
      nextCheck = now + INTERVAL_NANOS;
      restoreFiles();
    }
    return notifier.await(patience);
  }

  @Override
  public void wake() {
    notifier.wake();
  }

  @Override
  public void close() {
    notifier.close();
  }

  private void restoreFiles() {
    try {
      session.restoreFiles();
      failure.ends();
    } catch (StoreException e) {
      failure.begins(e);
    }
  }
}
