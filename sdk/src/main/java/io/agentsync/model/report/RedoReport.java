package io.agentsync.model.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code redo} did or, in a dry run, would do (JOB-13).
 *
 * @param workers the workers that have to repeat their work, each with the name under which it is
 *     shown
 * @param labels the short names of the workers that were named, or else of the last run's workers,
 *     sorted
 * @param arguments the words that select the workers in {@code labels} in a command
 * @param dropped how many results are lost
 * @param earlier how many of the lost results belong to workers that are not in {@code labels}
 * @param kept how many results of the stage's other workers stay
 * @param refusal present if nothing was done
 */
public record RedoReport(
    String job,
    String stage,
    boolean dryRun,
    Map<String, String> workers,
    List<String> labels,
    List<String> arguments,
    int dropped,
    int earlier,
    int kept,
    Optional<Refusal> refusal) {

  /** Why a stage cannot be redone as it was asked for. */
  public record Refusal(Kind kind, String message) {}

  /** The kinds of refusals. */
  public enum Kind {
    /** A name fits no worker. */
    UNKNOWN,
    /** A name fits several workers. */
    AMBIGUOUS,
    /** A lead or one of the workers is still at work. */
    IN_USE
  }
}
