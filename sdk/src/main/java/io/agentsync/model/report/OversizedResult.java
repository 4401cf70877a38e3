package io.agentsync.model.report;

import io.agentsync.model.AgentSyncException;
import java.util.stream.Stream;

/**
 * Marks an exception as the refusal of a result beyond the limit on one large result (G-17). The
 * mark is a suppressed exception, because the refusal's class, message and cause are all stored.
 */
public final class OversizedResult extends AgentSyncException {
  private static final long serialVersionUID = 1;

  private OversizedResult() {
    super("The result is too large.");
    setStackTrace(new StackTraceElement[0]);
  }

  public static <E extends Throwable> E mark(E refusal) {
    refusal.addSuppressed(new OversizedResult());
    return refusal;
  }

  public static boolean isReasonFor(Throwable thrown) {
    return Stream.of(thrown.getSuppressed()).anyMatch(OversizedResult.class::isInstance);
  }
}
