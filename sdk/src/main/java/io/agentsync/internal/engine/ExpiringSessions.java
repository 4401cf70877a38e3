package io.agentsync.internal.engine;

import java.time.Duration;
import java.util.Set;

/** A store in which a killed process looks alive until its session has expired. */
public interface ExpiringSessions {

  /**
   * Returns the given sessions that would have expired by now if their processes had been killed
   * before a silence began.
   *
   * @param silence the time up to now in which they have given no sign of life
   */
  Set<String> outlived(Set<String> sessions, Duration silence);

  /**
   * Returns how long a killed process's session can last. Servers check for expiry at intervals, of
   * at most half a timeout.
   */
  static Duration longestLife(Duration sessionTimeout) {
    return sessionTimeout.plus(sessionTimeout.dividedBy(2)).plusSeconds(1);
  }
}
