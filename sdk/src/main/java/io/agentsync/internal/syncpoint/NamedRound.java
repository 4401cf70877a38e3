package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.InvalidRequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A call is for the generation that was completed as the {@code round}-th one of the run (SP-4).
 *
 * @param round 1 for the first
 * @param received the last generation of which the agent has the outcome; 0 if none
 */
public record NamedRound(long round, long received) implements Lookback {

  @Override
  public boolean needsHistory(Head head) {
    return round <= head.completed();
  }

  /** Returns the lookback of a call that has no use for the failures before its round. */
  public static NamedRound withoutFailures(long round) {
    return new NamedRound(round, Long.MAX_VALUE);
  }

  @Override
  public boolean namesLatest(SyncPoint point) {
    return round == point.completed();
  }

  /** The failures between this round and the one before are mentioned, too. */
  @Override
  public boolean needsOlder(Head head) {
    return needsHistory(head) || (round == head.completed() + 1 && head.after() > received);
  }

  @Override
  public Past past(SyncPoint point, JoinRequest request) {
    long completed = point.completed();
    if (round > completed + 1) {
      throw refusal(round, completed, request.syncId(), request.store());
    }
    List<EndedGeneration> missed = new ArrayList<>();
    // The next round is the usual one, and must not cost as much as the whole journal.
    List<EndedGeneration> known = point.oldOutcomes().endedAfter(round > completed ? received : 0);
    long at = completed - known.stream().filter(EndedGeneration::completed).count();
    for (EndedGeneration past : known) {
      if (past.completed() && ++at == round) {
        return new Past(Optional.of(past), missed);
      } else if (past.completed()) {
        missed.clear();
      } else if (past.number() > received && request.fits(past.spec())) {
        missed.add(past);
      }
    }
    if (round <= completed) {
      throw refusal(round, completed, request.syncId(), request.store());
    }
    return new Past(Optional.empty(), missed);
  }

  /** Returns the error for a round that is neither the next one nor in the history. */
  public static InvalidRequestException refusal(
      long round, long completed, String syncId, String store) {
    String why =
        round > completed
            ? "cannot start, because round %d has not completed".formatted(completed + 1)
            : "is no longer in the history, which is limited to 30 days and 64 MiB";
    return new InvalidRequestException(
        "Round %d of \"%s\" in %s %s. Specify round %d, or omit the round to use the next one."
            .formatted(round, syncId, store, why, completed + 1));
  }
}
