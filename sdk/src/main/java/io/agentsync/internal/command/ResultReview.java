package io.agentsync.internal.command;

import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import io.agentsync.model.report.StageHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The judgment of whether the stored results of a stage are still the answers of its commands or
 * workers (JOB-16). A result is known by the position of its input, which is 0 for a single
 * command.
 */
public interface ResultReview {

  /**
   * A result that the stage would reuse.
   *
   * @param workers the names that it is stored under
   * @param call the call by which the same run of {@code resume} has already received it
   * @param ofOtherCommand whether another command line has made it, as only a worker of {@code
   *     exec} can
   * @param received whether a lead in the same run has already received it from such a worker
   */
  record Stored(
      int input,
      List<String> workers,
      Origin origin,
      Optional<StageCall.At> call,
      boolean ofOtherCommand,
      boolean received) {}

  /**
   * A result of a batch that belongs to none of its present inputs and command.
   *
   * @param name the display name of its input
   * @param attempt the newest attempt that has asked for it
   */
  record Former(String worker, String name, Origin origin, long attempt) {}

  /**
   * What the store has.
   *
   * @param former empty unless the review {@link #adopts}
   * @param unanswered the inputs that may adopt one of those results
   * @param works what the commands of this stage have done
   * @param job reads all stages of the job
   */
  record Records(
      List<Stored> results,
      List<Former> former,
      List<Integer> unanswered,
      List<CommandWork.By> works,
      Supplier<List<StageHistory>> job) {}

  /** What becomes of the results. */
  sealed interface Decision {}

  /** A {@link Former} result, and the origin with which an input takes it over. */
  record Adoption(String worker, Origin origin) {}

  /**
   * The stage runs, and reuses all results but some.
   *
   * @param accepted what is to change about the origins of results that are reused
   */
  record Proceed(
      Set<Integer> repeated, Map<Integer, Origin> accepted, Map<Integer, Adoption> adopted)
      implements Decision {}

  /**
   * The stage runs no command, and fails.
   *
   * @param doubted the results that are held back
   * @param failure what their workers deliver instead
   * @param refusal what the caller gets once the stop has been recorded
   */
  record Stop(Set<Integer> doubted, String failure, RuntimeException refusal) implements Decision {}

  /** Judges some results. This may be called again if the gather changes meanwhile. */
  Decision judge(Records records);

  /** Returns the call that is to be recorded once the stage has finished, if there is one. */
  Optional<StageCall> call();

  /** Returns whether a batch may take over the results of its previous command. */
  default boolean adopts() {
    return false;
  }

  /** Returns a second review for a batch that has succeeded, if its files call for one. */
  default Optional<ResultReview> atEnd() {
    return Optional.empty();
  }
}
