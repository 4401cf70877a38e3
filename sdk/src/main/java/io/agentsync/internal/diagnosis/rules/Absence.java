package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.model.Severity;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Why an agent is missing, and how much that matters. The cause may lie with other agents. */
public record Absence(RootCause cause, Severity severity) {

  static Absence error(RootCause cause) {
    return new Absence(cause, Severity.ERROR);
  }

  Absence with(UnaryOperator<RootCause> change) {
    return new Absence(change.apply(cause), severity);
  }

  Reason reason() {
    return cause.reason();
  }

  boolean urgent() {
    return severity != Severity.INFO;
  }

  boolean is(Trait trait) {
    return cause.is(trait);
  }

  /** Returns when the agent ended, if it is not running. */
  Optional<Instant> endedAt() {
    return reason().sign().at().filter(any -> is(Trait.NOT_RUNNING));
  }
}
