package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.Moment;

/**
 * The lookback of an agent whose sync point may have lost its tombstone, and started again at
 * generation 1, since the agent received its last outcome (J-7).
 *
 * @param usual applies if the numbers have continued
 * @param restarted applies otherwise
 */
public record UnlessRestarted(Received last, Lookback usual, Lookback restarted)
    implements Lookback {

  /** The generation whose outcome an agent has received. */
  public record Received(long number, String nonce) {

    /** Returns whether the sync point has started again since then. */
    public boolean isForeignTo(SyncPoint point) {
      return point.oldOutcomes().newestEnded() < number
          || point.oldOutcomes().ended(number).filter(it -> !it.nonce().equals(nonce)).isPresent();
    }
  }

  @Override
  public Lookback in(SyncPoint point) {
    return last.isForeignTo(point) ? restarted : this;
  }

  @Override
  public boolean needsHistory(Head head) {
    return head.after() >= last.number() || usual.needsHistory(head);
  }

  @Override
  public boolean needsOlder(Head head) {
    return head.after() >= last.number() || usual.needsOlder(head);
  }

  @Override
  public boolean namesLatest(SyncPoint point) {
    return usual.namesLatest(point);
  }

  @Override
  public boolean mayReturnTo(Moment arrived) {
    return usual.mayReturnTo(arrived);
  }

  @Override
  public Lookback asOf(Moment now) {
    return new UnlessRestarted(last, usual.asOf(now), restarted.asOf(now));
  }

  @Override
  public Past past(SyncPoint point, JoinRequest request) {
    return usual.past(point, request);
  }
}
