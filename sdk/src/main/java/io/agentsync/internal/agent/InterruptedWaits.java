package io.agentsync.internal.agent;

import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Cancels the waits of an {@link ExecutionGroup} that outlast their agent's interrupt, as one in
 * {@code join} does. This class is not thread-safe.
 */
final class InterruptedWaits {

  /** Lets the interrupt itself or {@link HopelessWaits} end a wait first, which says more. */
  private static final Duration GRACE = Duration.ofMillis(300);

  private final List<GroupMember> members;
  private IdentityHashMap<CompletableFuture<?>, Long> firstSeen = new IdentityHashMap<>();

  InterruptedWaits(List<GroupMember> members) {
    this.members = members;
  }

  /**
   * Cancels the waits whose grace period is over.
   *
   * @param cleanupsAreLate whether the time for meeting in a cleanup after an interrupt is over
   */
  void cancel(long nanos, boolean cleanupsAreLate) {
    IdentityHashMap<CompletableFuture<?>, Long> pending = new IdentityHashMap<>();
    for (GroupMember member : members) {
      for (CompletableFuture<?> wait : member.waitsAfterInterrupt(cleanupsAreLate)) {
        long since = firstSeen.getOrDefault(wait, nanos);
        pending.put(wait, since);
        if (nanos - since >= GRACE.toNanos()) {
          wait.cancel(false);
        }
      }
    }
    firstSeen = pending;
  }
}
