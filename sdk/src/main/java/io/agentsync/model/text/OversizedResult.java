package io.agentsync.model.text;

import java.util.stream.Stream;

/**
 * Marks an exception as the refusal of a result beyond the limit on one large result (G-17). The
 * mark is a suppressed exception, because the refusal's class, message and cause are all stored.
 */
public final class OversizedResult extends Exception {
  private static final long serialVersionUID = 1;

  private OversizedResult() {
    super(null, null, false, false);
  }

  public static <E extends Throwable> E mark(E refusal) {
    refusal.addSuppressed(new OversizedResult());
    return refusal;
  }

  public static boolean isReasonFor(Throwable thrown) {
    return Stream.of(thrown.getSuppressed()).anyMatch(OversizedResult.class::isInstance);
  }
}
