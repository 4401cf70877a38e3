package io.agentsync.internal.session.watch;

import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;

/**
 * Spaces out the diagnoses of a large gather while its workers keep delivering, since each one
 * reads all results again. A gather that has stopped changing costs no read, and is diagnosed as
 * often as any other wait. This class is not thread-safe.
 */
final class GatherPace {

  /** One diagnosis is skipped for this many deliveries, so each reads about as much on average. */
  private static final int DELIVERIES_PER_SKIP = 50;

  private String lastOp = "";
  private int skipped;

  /** Returns whether a diagnosis that is due should take place. */
  boolean allows(Generation open) {
    if (!(open instanceof Gather gather)) {
      return true;
    }
    boolean quiet = gather.lastOp().equals(lastOp);
    lastOp = gather.lastOp();
    skipped = quiet || skipped >= gather.arrived().size() / DELIVERIES_PER_SKIP ? 0 : skipped + 1;
    return skipped == 0;
  }
}
