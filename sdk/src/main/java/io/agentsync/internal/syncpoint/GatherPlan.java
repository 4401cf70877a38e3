package io.agentsync.internal.syncpoint;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * What a lead asks of a gather (G-3).
 *
 * @param workers the names of the workers, sorted; empty if only their number is known
 * @param size the number of workers
 * @param atLeast the minimum number of results; empty if all are needed
 */
public record GatherPlan(
    Set<String> workers, int size, Optional<Integer> atLeast, Duration timeout, EndRules endRules) {
  /** Creates a plan that waits for every worker. */
  public GatherPlan(Set<String> workers, int size, Optional<Integer> atLeast, Duration timeout) {
    this(workers, size, atLeast, timeout, EndRules.USUAL);
  }

  /**
   * Creates a plan.
   *
   * @throws InvalidRequestException if it has no workers, or fewer than {@code atLeast}
   */
  public GatherPlan {
    workers = Names.sorted(workers);
    if (size < 1) {
      throw new InvalidRequestException(
          "A gather needs at least one worker, but has %d. Name the workers, or give their number."
              .formatted(size));
    }
    int least = atLeast.orElse(size);
    if (least < 1 || least > size) {
      throw new InvalidRequestException(
          "%s is not possible with %s."
              .formatted(
                  endRules.quorum() ? "A quorum of " + least : "\"At least " + least + "\"",
                  size == 1
                      ? "1 worker. Use 1"
                      : "%1$d workers. Use a number from 1 to %1$d".formatted(size)));
    }
  }

  /** Returns whether a worker can have a place in this plan. */
  boolean admits(String worker) {
    return workers.isEmpty() || workers.contains(worker);
  }

  /** Returns how many results a success needs. */
  int needed() {
    return atLeast.orElse(size);
  }

  /** Returns whether a lead with the other plan shares this plan's outcome. */
  boolean agreesWith(GatherPlan other) {
    return size == other.size
        && needed() == other.needed()
        && endRules.quorum() == other.endRules.quorum()
        && workers.equals(other.workers);
  }

  String words() {
    String who =
        workers.isEmpty()
            ? "any %d %s".formatted(size, size == 1 ? "worker" : "workers")
            : Phrases.few(workers);
    if (endRules.quorum()) {
      return "the first %d of %s".formatted(needed(), who);
    }
    return needed() == size ? who : "at least %d of %s".formatted(needed(), who);
  }
}
