package io.agentsync.internal.command;

import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The tool's judgment of whether the stored results of a stage are still the answers of its
 * commands (JOB-16). A result is known by the position of its input, which is 0 for a single
 * command.
 */
public interface ResultReview {

  /**
   * A result that the stage would reuse.
   *
   * @param call the call by which the same run of {@code resume} has already received it
   * @param ofOtherCommand whether another command line has made it, as only a worker of {@code
   *     exec} can
   * @param received whether a lead in the same run has already received it from such a worker
   */
  record Stored(
      int input,
      Origin origin,
      Optional<StageCall> call,
      boolean ofOtherCommand,
      boolean received) {}

  /** What becomes of the results. */
  sealed interface Decision {}

  /**
   * The stage runs, and reuses all results but some.
   *
   * @param accepted what is to change about the origins of results that are reused
   */
  record Proceed(Set<Integer> repeated, Map<Integer, Origin> accepted) implements Decision {}

  /**
   * The stage runs no command, and fails.
   *
   * @param doubted the results that are held back
   * @param failure what their workers deliver instead
   * @param refusal what the caller gets once the stop has been recorded
   */
  record Stop(Set<Integer> doubted, String failure, RuntimeException refusal) implements Decision {}

  /** Judges some results. This may be called again if the gather changes meanwhile. */
  Decision judge(List<Stored> results);

  /** Returns the call that is to be recorded once the stage has finished, if there is one. */
  Optional<StageCall> call();
}
