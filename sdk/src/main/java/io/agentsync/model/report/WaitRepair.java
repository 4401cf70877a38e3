package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.RepairReport;
import java.util.Optional;

/**
 * The effect of a repair on a barrier or a gather.
 *
 * @param gather the gather as it was before the repair; empty for a barrier
 */
public record WaitRepair(RepairReport report, Optional<GatherStatus> gather) {
  /** Returns the wait as it was before the repair. */
  public WaitStatus before() {
    return new WaitStatus(report.before(), gather);
  }
}
