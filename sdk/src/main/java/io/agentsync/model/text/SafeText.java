package io.agentsync.model.text;

import java.util.HexFormat;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Escapes characters that could control a terminal, reorder a line or hide text. */
public final class SafeText {

  private static final int BLACK_FLAG = 0x1f3f4;

  /** The flag of a region such as Scotland. Anywhere else, tag characters are hidden text. */
  private static final Pattern REGION_FLAG =
      Pattern.compile("\\x{1f3f4}[\\x{e0030}-\\x{e0039}\\x{e0061}-\\x{e007a}]{3,6}\\x{e007f}");

  private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");

  private SafeText() {}

  /** Escapes control, direction and invisible characters, but not the parts of emoji and words. */
  public static String of(String text) {
    return escape(text, SafeText::isUnsafe);
  }

  /** Escapes everything but printable ASCII. */
  public static String ascii(String text) {
    return escape(text, c -> c < ' ' || c > '~');
  }

  /** Reverses the escapes, for a name that someone has copied from the output. */
  public static String unescape(String shown) {
    return ESCAPE
        .matcher(shown)
        .replaceAll(
            it -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(it.group(1), 16))));
  }

  /** Returns whether an escape begins at an index. */
  public static boolean hasEscapeAt(String shown, int index) {
    return shown.charAt(index) == '\\'
        && ESCAPE.matcher(shown).region(index, shown.length()).lookingAt();
  }

  private static String escape(String text, IntPredicate wanted) {
    int start = endOfPrintable(text, 0);
    if (start == text.length()) {
      return text;
    }
    StringBuilder shown = new StringBuilder(text.length() + 16).append(text, 0, start);
    while (start < text.length()) {
      int c = text.codePointAt(start);
      int end = start + Character.charCount(c);
      if (wanted.test(c)) {
        for (char unit : Character.toChars(c)) {
          shown.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
      } else {
        if (c == BLACK_FLAG) {
          Matcher flag = REGION_FLAG.matcher(text).region(start, text.length());
          end = flag.lookingAt() ? flag.end() : end;
        }
        shown.append(text, start, end);
      }
      start = endOfPrintable(text, end);
      shown.append(text.substring(end, start));
    }
    return shown.toString();
  }

  /** Printable ASCII is never escaped, and most texts have little else. */
  private static int endOfPrintable(String text, int start) {
    int length = text.length();
    for (int end = start; end < length; end++) {
      char c = text.charAt(end);
      if (c < ' ' || c > '~') {
        return end;
      }
    }
    return length;
  }

  private static boolean isUnsafe(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.PRIVATE_USE ->
          true;
      // These include the bidirectional controls, the zero-width characters and the tags.
      case Character.FORMAT -> !isSpelling(c);
      case Character.UNASSIGNED -> !isNewerThanThisJava(c);
      default -> isHangulFiller(c);
    };
  }

  private static boolean isSpelling(int c) {
    return c == 0x200c // zero-width non-joiner
        || c == 0x200d // zero-width joiner
        || c == 0x2060 // word joiner
        || c == 0x180e // Mongolian vowel separator
        || (c >= 0x0600 && c <= 0x0605) // Arabic number signs
        || c == 0x06dd; // Arabic end of verse
  }

  /** Unicode adds emoji and ideographs to these ranges every year. */
  private static boolean isNewerThanThisJava(int c) {
    return (c >= 0x1f000 && c <= 0x1faff) || (c >= 0x20000 && c <= 0x3fffd);
  }

  private static boolean isHangulFiller(int c) {
    return c == 0x115f || c == 0x1160 || c == 0x3164 || c == 0xffa0;
  }
}
