package io.agentsync.internal.diagnosis.text;

import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;

/**
 * The words for one reason. The message and the evidence are lowercase clauses, because callers
 * combine them with other text. None of the three has a final period.
 *
 * @param message what is wrong
 * @param evidence how that is known
 * @param advice what to do next; without a text if only a command can help
 */
record Wording(String message, String evidence, Advice advice) {

  Wording(String message, String evidence, String advice) {
    this(message, evidence, Advice.manual(advice));
  }

  static Advice longerTimeout(String text) {
    return new Advice(text, new Action.LongerTimeout());
  }
}
