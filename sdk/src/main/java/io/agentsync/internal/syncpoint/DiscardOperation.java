package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Discard;
import io.agentsync.model.Moment;
import java.util.Optional;

/**
 * Ends an open gather for a cleanup, unless it has changed since the cleanup read it (G-9). Returns
 * whether the gather has now ended without such a change.
 *
 * @param after the {@linkplain Gather#lastOp last record} that the cleanup saw
 */
public record DiscardOperation(String after) implements Operation<Boolean> {

  @Override
  public Step<Boolean> next(SyncPoint point, Moment now, String freshOp) {
    Optional<Gather> unchanged = point.gather().filter(it -> it.lastOp().equals(after));
    return unchanged.filter(Gather::open).isPresent()
        ? new Step.Append<>(new Discard(freshOp, after, now), this)
        : new Step.Done<>(unchanged.isPresent());
  }
}
