package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.RepairReport;
import java.util.Optional;

/**
 * The effect of a repair on a barrier or a gather.
 *
 * @param found the wait as it was read before the repair
 */
public record WaitRepair(RepairReport report, WaitStatus found) {

  /** Returns the gather as it was before the repair; empty for a barrier. */
  public Optional<GatherStatus> gather() {
    return found.gather();
  }

  /** Returns the wait as it was before the repair. */
  public WaitStatus before() {
    return found.with(report.before(), gather());
  }
}
