package io.agentsync.internal.engine;

import io.agentsync.model.StoreException;
import org.jspecify.annotations.Nullable;

/** The server does not allow this client to write. Reading may still work. */
public final class ReadOnlyStoreException extends StoreException {

  private static final long serialVersionUID = 1L;

  public ReadOnlyStoreException(String place, String reason, @Nullable Throwable cause) {
    super(place, reason, cause);
  }
}
