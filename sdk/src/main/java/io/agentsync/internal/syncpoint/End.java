package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How a generation ended.
 *
 * @param reason why, if the outcome does not say it all
 * @param actor the operator that ended it, if one did
 * @param op the operation ID of the record that ended it
 * @param at when that record was written
 * @param cause the cause that this record names
 * @param due when the wait was over: at its deadline, or with this record if that came first
 */
public record End(
    SyncOutcome outcome,
    Optional<String> reason,
    Optional<String> actor,
    String op,
    Moment at,
    Optional<CauseFacts> cause,
    Instant due) {

  /** The actor with which a cleanup ends an open wait in order to remove it. */
  public static final String BY_CLEANUP = "cleanup";

  /** The actor in the records that agent-sync writes on its own, for example after a reboot. */
  public static final String BY_LIBRARY = "agent-sync";

  /** An agent that is waiting ends its wait within this time after the deadline. */
  private static final Duration TO_NOTICE = Duration.ofSeconds(2);

  /** Returns whether no one was there to end the wait at its deadline. */
  public boolean wasLate() {
    return at.wall().isAfter(due.plus(TO_NOTICE));
  }

  /** Creates an end for which the journal itself shows the cause. */
  End(SyncOutcome outcome, Optional<String> reason, Optional<String> actor, String op, Moment at) {
    this(outcome, reason, actor, op, at, Optional.empty(), at.wall());
  }
}
