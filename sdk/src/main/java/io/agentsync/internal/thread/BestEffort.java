package io.agentsync.internal.thread;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Runs several tasks so that a failure in one does not prevent the others from running. */
public final class BestEffort {

  private static final int MOST_ATTEMPTS = 100;
  private static final long PAUSE_NANOS = Duration.ofMillis(10).toNanos();

  private static volatile @Nullable Consumer<Throwable> observer;

  private @Nullable Throwable last;

  /** Does nothing but load this class, which Java cannot do later if the heap is full. */
  public static void load() {}

  public void run(Runnable work) {
    note(errorOf(work));
  }

  /** Runs work that has to happen; while the heap is full, tries again for a second. */
  public void insist(Runnable work) {
    Throwable error = errorOf(work);
    for (int i = 1; i < MOST_ATTEMPTS && error instanceof OutOfMemoryError; i++) {
      LockSupport.parkNanos(PAUSE_NANOS);
      error = errorOf(work);
    }
    note(error);
  }

  private static @Nullable Throwable errorOf(Runnable work) {
    try {
      work.run();
      return null;
    } catch (RuntimeException | Error e) {
      return e;
    }
  }

  private void note(@Nullable Throwable error) {
    last = error == null ? last : error;
  }

  /** Throws the last error, if there was one. */
  public void throwLast() {
    if (last instanceof Error error) {
      throw error;
    } else if (last != null) {
      throw (RuntimeException) last;
    }
  }

  /** Sets the observer of all errors that threads of this library catch and survive. */
  public static void observe(Consumer<Throwable> errors) {
    observer = errors;
  }

  /** Passes an error that the calling thread survives to the observer, if there is one. */
  public static void report(Throwable error) {
    Consumer<Throwable> present = observer;
    if (present != null) {
      present.accept(error);
    }
  }

  /** Reports the error of a task that has ended, which its executor would keep to itself. */
  static void reportFailureOf(Runnable task) {
    if (observer != null && task instanceof Future<?> end && end.isDone() && !end.isCancelled()) {
      try {
        end.get();
      } catch (ExecutionException e) {
        report(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Logs an unexpected error; a full heap does not end the calling thread. */
  public static void log(Logger log, String message, Throwable error) {
    report(error);
    try {
      log.error(message, error);
    } catch (OutOfMemoryError | LinkageError again) {
      // There is no memory left to log it, or there was none to load the logger.
    }
  }
}
