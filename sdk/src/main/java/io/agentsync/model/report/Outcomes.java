package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import java.util.Optional;

/**
 * Names outcomes for people. Programs get {@code FORCED} both when an operator has forced a gather
 * and when it has met only its minimum. People read {@code PARTIAL} for the latter.
 */
public final class Outcomes {
  public static final String PARTIAL = "PARTIAL";

  private Outcomes() {}

  /** Returns whether a gather has succeeded because it met its minimum. */
  public static boolean isPartial(GatherStatus gather) {
    SyncStatus point = gather.point();
    // An operator is also the actor after excusing the last worker that was awaited.
    return point.outcome().orElse(null) == SyncOutcome.FORCED
        && (point.actor().isEmpty()
            || (!point.excused().isEmpty()
                && point.missing().isEmpty()
                && gather.unnamed() == 0
                && gather.succeeded().size() >= gather.atLeast().orElse(Integer.MAX_VALUE)));
  }

  /**
   * Returns whether a gather was ended by its quorum, its excuses or an operator, so that {@code
   * resume} leaves it alone (JOB-10).
   */
  public static boolean endedOnPurpose(GatherStatus gather) {
    SyncStatus point = gather.point();
    SyncOutcome outcome = point.outcome().orElse(null);
    return outcome != null
        && (outcome == SyncOutcome.COMPLETED
            || point.actor().isPresent()
            || (outcome.success()
                && gather
                    .expected()
                    .equals(Optional.of(point.excused().size() + gather.succeeded().size()))));
  }

  /** Returns the word for the outcome that a call got at a gather. */
  public static String word(SyncOutcome outcome, GatherStatus gather) {
    return outcome == SyncOutcome.FORCED && isPartial(gather) ? PARTIAL : outcome.name();
  }
}
