package io.agentsync.internal.session;

import io.agentsync.model.NotDurableException;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.io.IOException;
import java.util.concurrent.TimeoutException;

/** Tells the errors of a store that are worth retrying from those that are not (SP-12). */
public final class StoreErrors {

  /** The JDK has no type for these errors, and PostgreSQL passes on the system's words too. */
  private static final String FULL =
      "(?is).*(no space left|not enough space|quota exceeded|could not extend file).*";

  private static final String TOO_MANY_FILES = "(?is).*too many open files.*";

  private StoreErrors() {}

  /** Returns false for errors such as a wrong path, password or permission. */
  public static boolean mayPass(StoreException error) {
    Throwable cause = error.getCause();
    if (error instanceof StoreUnreachableException
        || error instanceof StoreBusyException
        || error instanceof NotDurableException
        || cause instanceof TimeoutException) {
      return true;
    }
    // A failed write is a plain IOException, whereas a file that cannot be opened has a subclass.
    return (cause != null && cause.getClass() == IOException.class)
        || isFull(error)
        || hasCause(error, TOO_MANY_FILES);
  }

  public static boolean isFull(StoreException error) {
    return hasCause(error, FULL);
  }

  private static boolean hasCause(StoreException error, String pattern) {
    Throwable cause = error.getCause();
    return cause != null && String.valueOf(cause.getMessage()).matches(pattern);
  }
}
