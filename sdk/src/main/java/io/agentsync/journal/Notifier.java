package io.agentsync.journal;

import java.time.Duration;
import java.util.Set;

/**
 * Sends and receives notifications between sessions. A notification says only that a journal has
 * changed and should be read.
 *
 * <p>Notifications make waits end sooner, but correctness never depends on them. They may be lost,
 * delayed or duplicated, so a waiting process also polls the journal once a second.
 */
public interface Notifier extends AutoCloseable {

  /**
   * Notifies the given sessions that a journal has changed. Any thread may call this method. It
   * does not wait for the recipients, never fails, and skips sessions that are dead or unknown.
   */
  void notifySessions(Set<String> sessions, JournalName journal);

  /**
   * Asks {@link #await} to report changes to the journals in a space. This matters only for engines
   * that watch journals instead of sending notifications.
   */
  void watch(Space space);

  /** Takes {@link #watch} back, once this process no longer uses the space. */
  default void unwatch(Space space) {}

  /**
   * Blocks until a notification arrives, {@link #wake} is called, or {@code maxWait} has elapsed.
   * Only one thread calls this method at a time.
   *
   * <p>An interrupt may end the wait early, and the interrupt status is preserved. If the status is
   * already set on entry, it does not shorten the wait, so a thread that calls this method in a
   * loop does not spin.
   *
   * @return the journals that may have changed, possibly none
   */
  Set<JournalName> await(Duration maxWait);

  /** Makes the current call to {@link #await} return, or the next call if none is in progress. */
  void wake();

  /** Stops receiving notifications and releases the notifier's resources. */
  @Override
  void close();
}
