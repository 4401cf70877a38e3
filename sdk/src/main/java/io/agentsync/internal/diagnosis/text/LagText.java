package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.RootCause.Behind;
import io.agentsync.model.text.Text;

/** Adds that a waiting script is behind its team. */
final class LagText {

  private LagText() {}

  static Wording addTo(Wording usual, CauseText text) {
    Behind behind = text.cause().behind().orElse(null);
    if (behind == null) {
      return usual;
    }
    Text script = Text.agent(behind.agent());
    Text missed =
        Text.format(
            "%s missed generation %s, and has been behind the team since",
            script, behind.generation());
    if (!text.cause().isExplainedByLag()) {
      return new Wording(usual.message(), Text.of(usual.evidence(), "; ", missed), usual.advice());
    }
    return new Wording(
        missed,
        Text.of(
            "a script does not receive the outcome of a generation that went on without it; ",
            usual.evidence()),
        "To keep scripts in step, run them with the phases subcommand, or in a run with --round");
  }
}
