package io.agentsync.internal.session;

import io.agentsync.internal.engine.ShortageException;
import io.agentsync.model.NotDurableException;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.TimeoutException;

/** Tells the errors of a store that are worth retrying from those that are not (SP-12). */
public final class StoreErrors {

  /** Our engines throw a {@link ShortageException}. These English words are the fallback. */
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
        || error instanceof ShortageException
        || cause instanceof TimeoutException) {
      return true;
    }
    // A failed write is a plain IOException, whereas a file that cannot be opened has a subclass.
    return (cause != null && cause.getClass() == IOException.class)
        || isFull(error)
        || hasCause(error, TOO_MANY_FILES);
  }

  public static boolean isFull(StoreException error) {
    return (error instanceof ShortageException shortage && shortage.isFull())
        || hasCause(error, FULL);
  }

  private static boolean hasCause(StoreException error, String pattern) {
    Throwable cause = error.getCause();
    if (cause == null) {
      return false;
    }
    // The name of a file may contain any words.
    String said = cause instanceof FileSystemException e ? e.getReason() : cause.getMessage();
    return said != null && said.matches(pattern);
  }
}
