package io.agentsync.cli.text;

import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.SafeText;

/**
 * Escapes text from a store before it is printed. IDs, reasons and paths come from files that any
 * program may have written, and could control the terminal or deceive the reader.
 */
public final class TextEscaper {

  private TextEscaper() {}

  /** Escapes what {@link SafeText} considers unsafe. */
  public static String text(String text) {
    return isPlain(text, true) ? text : SafeText.of(text);
  }

  /**
   * Escapes a message, and joins its lines. A stored message mixes our line breaks with a user's,
   * so none may begin a new line. Use {@link #text} first for a value that has to stay exact.
   */
  public static String message(String text) {
    return text(FreeText.inOneLine(text));
  }

  /** Escapes everything beyond ASCII, too. */
  public static String ascii(String text) {
    return isPlain(text, false) ? text : SafeText.ascii(text);
  }

  /**
   * Returns whether a text has only printable ASCII characters, as nearly all have.
   *
   * @param orMarks whether the marks of states may be among them; they are one column wide, too
   */
  static boolean isPlain(String text, boolean orMarks) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c < ' ' || c > '~') && !(orMarks && (c == '·' || (c >= 0x2500 && c < 0x27c0)))) {
        return false;
      }
    }
    return true;
  }
}
