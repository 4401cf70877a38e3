package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.DeliverOperation.Content;
import java.time.Instant;

/**
 * What a gather remembers of a worker's first success, which is final (G-5). That is enough to tell
 * a repeated result from a new one without keeping the result itself.
 *
 * @param cameAgain whether the worker has started or delivered again while the gather was open
 * @param carriedOver whether it was delivered in an earlier attempt (JOB-4)
 */
public record FirstResult(Instant at, int hash, boolean cameAgain, boolean carriedOver) {

  static FirstResult of(GatherRecord.Deliver record) {
    return new FirstResult(record.at().wall(), record.payload().hashCode(), false, false);
  }

  /** Returns whether a delivery only repeats this result. */
  public boolean isRepeatedBy(Content content) {
    return content.failure().isEmpty() && content.result().hashCode() == hash;
  }

  FirstResult withReturn() {
    return new FirstResult(at, hash, true, carriedOver);
  }

  FirstResult inNextAttempt() {
    return new FirstResult(at, hash, false, true);
  }
}
