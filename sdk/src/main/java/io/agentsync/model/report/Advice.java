package io.agentsync.model.report;

import io.agentsync.model.text.Text;

/**
 * A suggested step, before an {@link Audience} turns it into a remedy.
 *
 * @param text what to do, as a sentence that leads up to the command if there is one
 */
public record Advice(Text text, Action action) {

  public Advice(String text, Action action) {
    this(Text.of(text), action);
  }

  /** Returns advice that only a person can follow. */
  public static Advice manual(CharSequence text) {
    return new Advice(Text.of(text), new Action.Manual());
  }

  /** Returns the advice to run a job again, after an action that gives it a new attempt. */
  public static Advice runAgain(Action nextAttempt) {
    return new Advice(
        nextAttempt.command().isEmpty()
            ? "Run the program again with the same job ID. It repeats only the workers without a result."
            : "To repeat only the workers without a result, run the job again with the same ID, starting with:",
        nextAttempt);
  }

  /** Returns this advice with other sentences before it. */
  public Advice after(CharSequence sentences) {
    return new Advice(Text.of(sentences).followedBy(text), action);
  }

  public boolean hasCommand() {
    return !action.command().isEmpty();
  }
}
