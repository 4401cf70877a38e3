package io.agentsync.internal.inspect;

import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.Collection;

/** Keeps one bad journal from hiding the others. */
public final class Unreadable {
  private Unreadable() {}

  /** Runs a step, and notes its failure as a problem, unless the whole store is unreachable. */
  public static void attempt(Collection<Problem> problems, Runnable step) {
    try {
      step.run();
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
    }
  }
}
