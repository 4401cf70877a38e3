package io.agentsync.internal.syncpoint;

import java.util.List;
import java.util.Optional;

/**
 * The first phase that a team has not completed (SP-23).
 *
 * @param round 1 for the first pass through the phases
 * @param index 0 for the first phase
 */
public record PhasePosition(long round, int index) {

  /**
   * Returns the position at which the phases have completed these numbers of rounds, if there is
   * one.
   */
  public static Optional<PhasePosition> of(List<Long> completed) {
    long rounds = completed.get(completed.size() - 1);
    int index = completed.indexOf(rounds);
    for (int i = 0; i < completed.size(); i++) {
      if (completed.get(i) != (i < index ? rounds + 1 : rounds)) {
        return Optional.empty();
      }
    }
    return Optional.of(new PhasePosition(rounds + 1, index));
  }

  public PhasePosition next(int phases) {
    return index + 1 < phases
        ? new PhasePosition(round, index + 1)
        : new PhasePosition(round + 1, 0);
  }
}
