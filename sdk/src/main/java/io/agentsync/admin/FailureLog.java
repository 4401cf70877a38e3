package io.agentsync.admin;

import io.agentsync.model.text.Secrets;
import io.agentsync.model.text.Throwables;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the exceptions of workers, and remembers them so that code further up need not repeat the
 * stack trace.
 */
public final class FailureLog {
  private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);
  private static final Set<Throwable> LOGGED =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private FailureLog() {}

  /** Logs a worker's failure with its stack trace, as masked text if that holds a secret. */
  public static void log(String gatherId, String worker, Throwable thrown) {
    LOGGED.add(thrown);
    try {
      String trace = Throwables.trace(thrown);
      String masked = Secrets.mask(trace);
      if (masked.equals(trace)) {
        LOG.warn("Worker {} of the gather \"{}\" failed.", worker, gatherId, thrown);
      } else {
        LOG.warn("Worker {} of the gather \"{}\" failed.\n{}", worker, gatherId, masked);
      }
    } catch (RuntimeException | LinkageError | StackOverflowError unprintable) {
      LOG.warn(
          "The stack trace of worker {} cannot be printed. It threw {}",
          worker,
          Secrets.mask(Throwables.withRoot(thrown)));
    }
  }

  /** Returns whether an exception has been logged, apart from a future's wrapper. */
  public static boolean has(Throwable thrown) {
    boolean wrapper = thrown instanceof CompletionException || thrown instanceof ExecutionException;
    return LOGGED.contains(thrown) || (wrapper && LOGGED.contains(thrown.getCause()));
  }
}
