package io.agentsync.model.text;

import org.jspecify.annotations.Nullable;

/**
 * Masks and truncates the actions and reasons that agents and operators report. Such text often
 * quotes a log or an exception, and reporting a problem must not fail because the text is too long.
 * The limits ensure that the text fits in its record even if every character has to be escaped.
 */
public final class FreeText {

  private static final int LONGEST_ACTION = 4_000;
  private static final int LONGEST_REASON = 16_000;

  private FreeText() {}

  /** Returns an agent's action in the form in which it is stored. */
  public static String action(@Nullable String text) {
    return text == null ? "" : toStore(text, LONGEST_ACTION);
  }

  /** Returns the reason for a failure or a repair in the form in which it is stored. */
  public static String reason(String text) {
    return toStore(text, LONGEST_REASON);
  }

  /** Returns the text with its {@linkplain Secrets secrets} masked, and then truncated. */
  public static String toStore(String text, int limit) {
    return text.isEmpty() ? text : truncate(Secrets.mask(text), limit);
  }

  /** Returns the text, or its first {@code limit} code points followed by an ellipsis. */
  public static String truncate(String text, int limit) {
    return text.codePointCount(0, text.length()) <= limit
        ? text
        : text.substring(0, text.offsetByCodePoints(0, limit)) + "…";
  }
}
