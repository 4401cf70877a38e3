package io.agentsync.model.report;

import io.agentsync.model.text.Phrases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What reopening a job did or, in a dry run, would do (JOB-4).
 *
 * @param gathers every gather that was considered, sorted by ID
 */
public record ReopenReport(String job, boolean dryRun, List<Item> gathers) {

  /** What became of a gather. Only {@code REOPENED} and {@code EXTENDED} are changes. */
  public enum Effect {
    REOPENED,
    ALREADY_OPEN,
    /** It is open without a live lead, and {@code resume} has given it a whole timeout again. */
    EXTENDED,
    /** An operator has ended it as a failure, so {@code resume} leaves it alone. */
    ABORTED,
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
   * @param held those of them whose results a stop is holding back (JOB-16)
   * @param reachedQuorum the quorum of the attempt that was found, if these results reach it
   * @param running the remaining workers that have outlived the previous attempt, each with its
   *     process
   * @param endedLater the gathers whose results may be out of date once this one gains a result
   * @param kept how many of the results, held or not, belong to its last plan, and not to earlier
   *     inputs
   */
  public record Item(
      String id,
      Effect effect,
      long attempt,
      Set<String> succeeded,
      Set<String> remaining,
      Set<String> held,
      Optional<Integer> reachedQuorum,
      Map<String, String> running,
      Set<String> endedLater,
      int kept) {

    public Item before(Set<String> later) {
      return new Item(
          id, effect, attempt, succeeded, remaining, held, reachedQuorum, running, later, kept);
    }

    /** Says which gathers may be out of date, if there are any. */
    public Optional<String> outdated() {
      return endedLater.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "%s ended later than %s, and may now be out of date. A step runs again if its input changes, but other stored results stay until you use `redo`."
                  .formatted(Phrases.some(endedLater), id));
    }

    public Item as(Effect other) {
      return new Item(
          id, other, attempt, succeeded, remaining, held, reachedQuorum, running, endedLater, kept);
    }

    /** Says which processes keep their workers from starting again, if there are any. */
    public Optional<String> toStop() {
      List<String> names =
          running.entrySet().stream()
              .map(it -> "%s (%s)".formatted(it.getKey(), it.getValue()))
              .toList();
      return names.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "Still running from the previous attempt of %s: %s. Such a worker can still deliver, but cannot start a second time. If it hangs, stop its process first."
                  .formatted(id, Phrases.some(names)));
    }
  }

  /** Returns the IDs of the gathers that got a new attempt. */
  public List<String> reopened() {
    return gathers.stream().filter(it -> it.effect() == Effect.REOPENED).map(Item::id).toList();
  }
}
