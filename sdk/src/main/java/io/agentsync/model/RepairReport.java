package io.agentsync.model;

import java.util.Optional;

/**
 * The effect that a repair had on a generation or, for a preview, would have.
 *
 * @param before the status before the repair
 * @param after the status after the repair
 * @param effective whether the repair changed or ended the generation; if not, {@code after} shows
 *     why
 * @param ended whether the repair ended the generation
 * @param actor the operator who made the repair
 * @param quorum the generation's quorum, or empty if all agents are required
 */
public record RepairReport(
    SyncStatus before,
    SyncStatus after,
    boolean effective,
    boolean ended,
    String actor,
    Optional<Integer> quorum) {

  /**
   * Returns a copy with {@code earlier} as its {@link #before} status, if the repair had no effect
   * and the generation is the same. Otherwise, returns this report.
   */
  public RepairReport foundAs(SyncStatus earlier) {
    return !effective && earlier.generation() == after.generation()
        ? new RepairReport(earlier, after, false, false, actor, quorum)
        : this;
  }

  /** Returns a copy of this report with the given run. */
  public RepairReport inRun(Optional<String> run) {
    return new RepairReport(before.inRun(run), after.inRun(run), effective, ended, actor, quorum);
  }
}
