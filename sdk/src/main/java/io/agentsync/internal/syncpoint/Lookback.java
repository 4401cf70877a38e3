package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.Moment;
import java.util.List;
import java.util.Optional;

/** Decides which of the ended generations concern a call. */
public interface Lookback {

  /**
   * The ended generations that concern a call.
   *
   * @param answer the generation that the call is for; empty if it is for the open or the next one
   * @param missed the failed generations before it, which the result mentions
   */
  record Past(Optional<EndedGeneration> answer, List<EndedGeneration> missed) {}

  /** Returns whether a generation before a journal with that head may concern the call. */
  boolean needsHistory(Head head);

  /** The same for the head of an archived journal, once the call has needed the history. */
  default boolean needsOlder(Head head) {
    return needsHistory(head);
  }

  /**
   * Finds the ended generations that concern the call.
   *
   * @throws io.agentsync.model.InvalidRequestException if the call cannot be for any generation
   */
  Past past(SyncPoint point, JoinRequest request);

  /** Returns whether the call asks for the latest completed round by its number. */
  default boolean namesLatest(SyncPoint point) {
    return false;
  }

  /**
   * Returns whether the call may be asking for the outcome of an arrival that its session made at
   * that moment. A call that names its generation or round always may.
   */
  default boolean mayReturnTo(Moment arrived) {
    return true;
  }

  /** Returns the lookback that applies, given what is known of the sync point. */
  default Lookback in(SyncPoint point) {
    return this;
  }

  /** Returns the same for a decision that is made at the given moment. */
  default Lookback asOf(Moment now) {
    return this;
  }

  /** Returns what holds once the agent has decided to arrive in a generation. */
  default Lookback decidedFor(long generation) {
    return this;
  }
}
