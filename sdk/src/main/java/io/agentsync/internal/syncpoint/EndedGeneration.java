package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The outline of a generation that has ended: enough to decide which calls it concerns. For their
 * results, the whole generation is read again ({@link Step.ReadAgain}).
 *
 * @param arrived the agents that had arrived, sorted
 * @param claims the times of the last arrivals, by session; only if the clock of the session cannot
 *     be compared with {@code endedAt}
 * @param diedOut see {@link Generation#hasDiedOut}
 */
public record EndedGeneration(
    long number,
    String nonce,
    Spec spec,
    SyncOutcome outcome,
    Moment endedAt,
    Set<String> arrived,
    Map<String, Moment> claims,
    boolean diedOut) {

  static EndedGeneration of(Generation generation) {
    End end = generation.end().orElseThrow();
    // The arrivals that a failed call has left for reports must not decide any outcome.
    boolean withdrawn = generation instanceof Barrier barrier && barrier.withdrawn();
    Map<String, Moment> elsewhere = new HashMap<>();
    for (Arrive arrival : generation.claims.inOrder()) {
      if (!arrival.at().comparableWith(end.at())) {
        arrival.session().ifPresent(session -> elsewhere.put(session, arrival.at()));
      }
    }
    return new EndedGeneration(
        generation.number(),
        generation.nonce(),
        generation.spec(),
        end.outcome(),
        end.at(),
        withdrawn ? Set.of() : generation.arrived(),
        Map.copyOf(elsewhere),
        generation.hasDiedOut());
  }

  boolean completed() {
    return outcome.success();
  }
}
