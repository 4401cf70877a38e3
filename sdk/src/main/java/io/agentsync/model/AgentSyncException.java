package io.agentsync.model;

import org.jspecify.annotations.Nullable;

/**
 * The base class of all exceptions defined by this library. Messages are written for people and may
 * change between releases, so programs should rely on the exception's type instead.
 */
public class AgentSyncException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with a message. */
  public AgentSyncException(String message) {
    super(message);
  }

  /** Creates an exception with a message and a cause. */
  public AgentSyncException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
