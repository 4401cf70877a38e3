package io.agentsync.model;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the store's server cannot be reached. The request may or may not have taken effect,
 * and a retry may succeed once the connection is restored.
 */
public final class StoreUnreachableException extends StoreException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for a failed connection.
   *
   * @param place the store, or a place in it
   * @param reason which servers were tried and what to do next
   * @param cause the underlying error, if any
   */
  public StoreUnreachableException(String place, String reason, @Nullable Throwable cause) {
    super(place, reason, cause);
  }
}
