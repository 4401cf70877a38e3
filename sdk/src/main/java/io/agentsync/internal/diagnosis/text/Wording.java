package io.agentsync.internal.diagnosis.text;

import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Text;

/**
 * The words for one reason. The message and the evidence are lowercase clauses, because callers
 * combine them with other text. None of the three has a final period.
 *
 * @param message what is wrong
 * @param evidence how that is known
 * @param advice what to do next; without a text if only a command can help
 */
record Wording(Text message, Text evidence, Advice advice) {

  Wording(CharSequence message, CharSequence evidence, Advice advice) {
    this(Text.of(message), Text.of(evidence), advice);
  }

  Wording(CharSequence message, CharSequence evidence, CharSequence advice) {
    this(message, evidence, Advice.manual(advice));
  }

  /** Adds to the evidence. */
  Wording and(CharSequence more) {
    return new Wording(message, Text.of(evidence, more), advice);
  }

  Wording with(Advice other) {
    return new Wording(message, evidence, other);
  }

  /** Puts a check before the advice. */
  Wording after(CharSequence check) {
    return advice.text().isEmpty() ? this : with(advice.after(check));
  }

  static Advice longerTimeout(CharSequence text) {
    return new Advice(Text.of(text), new Action.LongerTimeout());
  }
}
