package io.agentsync.internal.syncpoint;

import io.agentsync.model.Severity;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Why an arrival was withdrawn. Only a {@link Death} affects what a call gets. */
public sealed interface WithdrawalReason {
  /** Another process has found the arrival's process dead (SP-26). */
  enum Death implements WithdrawalReason {
    WHILE_WAITING,
    /** The team had been started again too. Only stored records have this reason. */
    BEFORE_RESTART
  }

  /** {@code executeAll} has ended the wait after a failure (SP-21). */
  record Failure(CauseFacts cause) implements WithdrawalReason {}

  /**
   * The caller has given up, and its process knew what was holding up the wait (SP-21).
   *
   * @param severity how serious the cause was while the wait lasted
   * @param foundAt when the facts of the cause were true
   */
  record GaveUp(CauseFacts cause, Severity severity, Instant foundAt) implements WithdrawalReason {
    /** Returns what still holds after some of the missing agents have arrived. */
    public Optional<GaveUp> afterArrivalOf(Set<String> agents) {
      if (agents.isEmpty()) {
        return Optional.of(this);
      }
      return agents.stream().anyMatch(cause::involves)
          ? Optional.empty()
          : Optional.of(new GaveUp(cause.withoutOtherAgents(), severity, foundAt));
    }
  }
}
