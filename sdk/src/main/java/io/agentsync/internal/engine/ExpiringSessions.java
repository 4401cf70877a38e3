package io.agentsync.internal.engine;

import java.time.Duration;

/** A store in which a killed process looks alive until its session has expired. */
public interface ExpiringSessions {

  /** Returns how long a session of this client outlasts its last contact with the server. */
  Duration sessionTimeout();
}
