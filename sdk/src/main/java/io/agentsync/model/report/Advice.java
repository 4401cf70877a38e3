package io.agentsync.model.report;

/**
 * A suggested step, before an {@link Audience} turns it into a remedy.
 *
 * @param text what to do, as a sentence that leads up to the command if there is one
 */
public record Advice(String text, Action action) {

  /** Returns advice that only a person can follow. */
  public static Advice manual(String text) {
    return new Advice(text, new Action.Manual());
  }

  public boolean hasCommand() {
    return !action.command().isEmpty();
  }
}
