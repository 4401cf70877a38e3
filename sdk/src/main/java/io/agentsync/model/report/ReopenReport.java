package io.agentsync.model.report;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What reopening a job did or, in a dry run, would do (JOB-4).
 *
 * @param gathers every gather that was considered, sorted by ID
 */
public record ReopenReport(String job, boolean dryRun, List<Item> gathers) {

  /** What became of a gather. Only {@code REOPENED} is a change. */
  public enum Effect {
    REOPENED,
    ALREADY_OPEN,
    /** It has succeeded without some workers, so it is reopened only by its ID. */
    PARTIAL,
    /** Every worker has succeeded. */
    COMPLETE
  }

  /**
   * One gather.
   *
   * @param attempt the newest attempt after the call
   * @param succeeded the workers whose results are kept
   * @param remaining the workers without a result, as far as their names are known
   * @param reachedQuorum the quorum of the attempt that was found, if these results reach it
   */
  public record Item(
      String id,
      Effect effect,
      long attempt,
      Set<String> succeeded,
      Set<String> remaining,
      Optional<Integer> reachedQuorum) {}

  /** Returns the IDs of the gathers that got a new attempt. */
  public List<String> reopened() {
    return gathers.stream().filter(it -> it.effect() == Effect.REOPENED).map(Item::id).toList();
  }
}
