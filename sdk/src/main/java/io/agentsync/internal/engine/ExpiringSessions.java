package io.agentsync.internal.engine;

import java.time.Duration;
import java.util.Set;

/** A store in which a killed process looks alive until its session has expired. */
public interface ExpiringSessions {

  /** Returns how long a session of this client outlasts its last contact with the server. */
  Duration sessionTimeout();

  /** Returns whether a session's timeout has yet to begin, because the server was restarted. */
  default boolean anyHasExtraTime(Set<String> sessions) {
    return false;
  }
}
