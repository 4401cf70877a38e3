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
  private static final int LONGEST_DISPLAY_NAME = 200;

  private FreeText() {}

  /** Returns an agent's action in the form in which it is stored. */
  public static String action(@Nullable String text) {
    return text == null ? "" : toStore(text, LONGEST_ACTION);
  }

  /** Returns the reason for a failure or a repair in the form in which it is stored. */
  public static String reason(String text) {
    return toStore(text, LONGEST_REASON);
  }

  /**
   * Returns a worker's display name in the form in which it is stored. A long name loses its
   * middle, because paths and URLs often differ only at the end.
   */
  public static String displayName(String text) {
    String name = SafeText.of(Secrets.mask(text).strip());
    if (name.codePointCount(0, name.length()) <= LONGEST_DISPLAY_NAME) {
      return name;
    }
    int half = LONGEST_DISPLAY_NAME / 2;
    return truncate(name, half - 1) + name.substring(name.offsetByCodePoints(name.length(), -half));
  }

  /** Returns whether a text may be the beginning of what a {@link #displayName} was made from. */
  public static boolean begins(String text, String displayName) {
    String beginning = SafeText.of(Secrets.mask(text).stripLeading());
    int kept = LONGEST_DISPLAY_NAME / 2 - 1;
    boolean shortened = displayName.codePointCount(0, displayName.length()) >= LONGEST_DISPLAY_NAME;
    return !beginning.isEmpty()
        && (displayName.startsWith(beginning)
            || (shortened && displayName.startsWith(truncate(beginning, kept))));
  }

  /** Returns the text with its {@linkplain Secrets secrets} masked, and then truncated. */
  public static String toStore(String text, int limit) {
    return text.isEmpty() ? text : truncate(Secrets.mask(text), limit);
  }

  /** Replaces each line break and its indentation with a space. */
  public static String inOneLine(String text) {
    return text.indexOf('\n') < 0 ? text : text.replaceAll("\\r?\\n\\s*", " ");
  }

  /** Returns the text, or its first {@code limit} code points followed by an ellipsis. */
  public static String truncate(String text, int limit) {
    return text.codePointCount(0, text.length()) <= limit
        ? text
        : text.substring(0, text.offsetByCodePoints(0, limit)) + "…";
  }
}
