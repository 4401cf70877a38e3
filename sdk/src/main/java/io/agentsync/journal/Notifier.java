package io.agentsync.journal;

import java.time.Duration;
import java.util.Set;

/**
 * Sends and receives notifications between sessions: "this journal has changed, read it".
 *
 * <p>Notifications are only hints. One may be lost, late or repeated, so a process that waits also
 * reads the journal once a second.
 */
public interface Notifier extends AutoCloseable {

  /**
   * Notifies sessions that a journal has changed. Any thread may call this. It does not wait for
   * the sessions, does not fail, and skips those that are dead or unknown.
   */
  void notifySessions(Set<String> sessions, JournalName journal);

  /**
   * Includes the journals of a space in what {@link #await} reports. Only engines that watch
   * journals themselves need this.
   */
  void watch(Space space);

  /**
   * Waits for a notification, for {@link #wake}, or for the end of the time. Only one thread calls
   * this.
   *
   * <p>An interrupt may end this wait early, and stays set. A wait that begins with the flag set
   * has its full length, so a thread that waits in a loop does not spin.
   *
   * @return the journals that may have changed; may be empty
   */
  Set<JournalName> await(Duration maxWait);

  /** Ends the present {@link #await}, or else the next one. */
  void wake();

  @Override
  void close();
}
