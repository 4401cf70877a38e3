package io.agentsync.model;

import java.util.List;
import java.util.Optional;

/**
 * How a job stands, as {@code sync-diag jobs} shows it. No outcome but {@code CANCELED} is final,
 * because the job can be run again.
 *
 * @param reason what the job is waiting for, or why it has not completed, in words for people
 * @param stages the steps, fan-outs and other gathers so far, in the order in which they began
 */
public record JobStatus(String id, Outcome outcome, Optional<String> reason, List<Stage> stages) {

  public JobStatus {
    stages = List.copyOf(stages);
  }

  /** The state of the job as a whole. */
  public enum Outcome {
    /** Its program, a lead or a worker is at work. */
    RUNNING,
    COMPLETED,
    /** It has finished without some results, or after making up for a failure. */
    PARTIAL,
    FAILED,
    CANCELED,
    /**
     * It was stopped before its end, or has results to redo, and continues when it is run again.
     */
    ABANDONED
  }

  /**
   * The progress of one stage.
   *
   * @param workers how many workers it has, as far as that is known
   * @param done how many of them have a result
   * @param failed how many of them have failed or were lost
   */
  public record Stage(String id, int workers, int done, int failed) {}
}
