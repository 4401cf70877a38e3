package io.agentsync.admin;

import io.agentsync.internal.thread.BestEffort;
import java.util.function.Consumer;

/**
 * Lets {@code sync-diag} see the errors that library threads catch in order to keep running. The
 * library retries after running out of memory, because an application's heap may be full only
 * briefly. {@code sync-diag} has the heap to itself, so retrying would not help there.
 */
public final class SurvivedErrors {

  private SurvivedErrors() {}

  /** Sets the only observer in this process. It is called on the thread that caught the error. */
  public static void observe(Consumer<Throwable> observer) {
    BestEffort.observe(observer);
  }

  /** Passes an error to the observer, if there is one. */
  public static void report(Throwable error) {
    BestEffort.report(error);
  }
}
