package io.agentsync.model;

import org.jspecify.annotations.Nullable;

/** The server does not allow this client to write. Reading may still work. */
public final class ReadOnlyStoreException extends StoreException {

  private static final long serialVersionUID = 1L;

  /** Creates the exception, with the same parameters as a {@link StoreException}. */
  public ReadOnlyStoreException(String place, String reason, @Nullable Throwable cause) {
    super(place, reason, cause);
  }
}
