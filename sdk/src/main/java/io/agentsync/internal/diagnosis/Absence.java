package io.agentsync.internal.diagnosis;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.model.Severity;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.CauseTraits.Trait;

/** Why an agent is missing, and how much that matters. */
record Absence(CauseFacts cause, Severity severity) {

  static Absence error(CauseFacts cause) {
    return new Absence(cause, Severity.ERROR);
  }

  static Absence warning(CauseFacts cause) {
    return new Absence(cause, Severity.WARNING);
  }

  static Absence info(CauseFacts cause) {
    return new Absence(cause, Severity.INFO);
  }

  boolean urgent() {
    return severity != Severity.INFO;
  }

  boolean is(Trait trait) {
    return CauseTraits.of(cause.kind()).is(trait);
  }
}
