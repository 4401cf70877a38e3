package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.reason.EarlierWait.Withdrew;
import io.agentsync.internal.diagnosis.reason.EndedAgent;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.syncpoint.WithdrawalReason.GaveUp;
import io.agentsync.model.Severity;
import io.agentsync.model.text.ExitCodes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What is holding up a wait, for the case that its caller gives up (SP-21).
 *
 * @param foundAt when its facts were true
 */
public record KnownCause(RootCause cause, Severity severity, Instant foundAt) {
  public static KnownCause of(GaveUp stored) {
    return new KnownCause(StoredReasons.read(stored.cause()), stored.severity(), stored.foundAt());
  }

  public GaveUp stored() {
    return new GaveUp(StoredReasons.write(cause), severity, foundAt);
  }

  public KnownCause with(RootCause other) {
    return new KnownCause(other, severity, foundAt);
  }

  /** Returns whether another cause would add nothing but later times. */
  public boolean saysTheSameAs(KnownCause other) {
    return key().equals(other.key());
  }

  private List<?> key() {
    return List.of(cause.key(), cause.agents(), cause.reason().sign().process(), severity);
  }

  /** Returns when the agent was stopped or gave up, if the cause says no more than that. */
  public Optional<Instant> stoppedAt() {
    return stopIn(cause);
  }

  static Optional<Instant> stopIn(RootCause cause) {
    Reason reason = cause.reason();
    if (reason instanceof Withdrew it) {
      return it.at();
    }
    boolean stopped =
        (reason instanceof Left left
                && (left.how() == Left.How.INTERRUPTED || left.how() == Left.How.STOPPED))
            || (reason instanceof EndedAgent ended && ended.clue().gaveUp())
            || (reason instanceof Exited exit && ExitCodes.isRequestToStop(exit.code()));
    return stopped ? reason.sign().at() : Optional.empty();
  }
}
