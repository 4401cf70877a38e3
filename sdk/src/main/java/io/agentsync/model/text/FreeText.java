package io.agentsync.model.text;

import org.jspecify.annotations.Nullable;

/**
 * Truncates the text with which agents and operators report what is happening. Such text often
 * quotes a log or an exception, and reporting a problem must not fail because of its length. The
 * limits let the text fit into its record even if every character has to be escaped.
 */
public final class FreeText {

  private static final int LONGEST_ACTION = 4_000;
  private static final int LONGEST_REASON = 16_000;

  private FreeText() {}

  /** Returns the action of an agent as it is stored. */
  public static String action(@Nullable String text) {
    return text == null ? "" : truncate(text, LONGEST_ACTION);
  }

  /** Returns the reason for a failure or a repair as it is stored. */
  public static String reason(String text) {
    return truncate(text, LONGEST_REASON);
  }

  /** Returns the text, or its first {@code limit} code points followed by an ellipsis. */
  public static String truncate(String text, int limit) {
    return text.codePointCount(0, text.length()) <= limit
        ? text
        : text.substring(0, text.offsetByCodePoints(0, limit)) + "…";
  }
}
