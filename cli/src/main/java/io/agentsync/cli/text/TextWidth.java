package io.agentsync.cli.text;

import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.SafeText;
import java.util.List;
import java.util.Optional;
import org.jline.utils.WCWidth;

/**
 * Measures text in columns of a terminal, where an East Asian character takes two, and cuts it. An
 * escape of {@link TextEscaper} stands for one character, so it is never cut.
 */
public final class TextWidth {

  /** Replaces the middle of a text that does not fit. */
  public static final String GAP = "..";

  /** The width of an escape, and so of the widest piece that is never cut. */
  public static final int OF_ESCAPE = 6;

  private static final String ELLIPSIS = "...";

  private TextWidth() {}

  public static int of(String text) {
    return TextEscaper.isPlain(text, true)
        ? text.length()
        : text.codePoints().map(TextWidth::of).sum();
  }

  private static int of(int character) {
    if (character == '\n') {
      // It is shown as a space, but its width in the table is -1.
      return 1;
    }
    // Most calls need no table of widths, and never load the library.
    return TextEscaper.isPlain(Character.toString(character), true)
        ? 1
        : WCWidth.wcwidth(character);
  }

  /** Returns the longest beginning of a text that fits. */
  public static String head(String text, int columns) {
    int used = 0;
    int i = 0;
    while (i < text.length()) {
      int c = text.codePointAt(i);
      used += of(c);
      if (used > columns) {
        break;
      }
      i += Character.charCount(c);
    }
    return text.substring(0, escapeAround(text, i).orElse(i));
  }

  /** Returns the longest end of a text that fits. */
  public static String tail(String text, int columns) {
    int used = 0;
    int i = text.length();
    while (i > 0) {
      int c = text.codePointBefore(i);
      used += of(c);
      if (used > columns) {
        break;
      }
      i -= Character.charCount(c);
    }
    return text.substring(escapeAround(text, i).map(start -> start + OF_ESCAPE).orElse(i));
  }

  /** Returns the start of the escape that a cut before an index would split. */
  private static Optional<Integer> escapeAround(String text, int cut) {
    for (int start = Math.max(0, cut - OF_ESCAPE + 1); start < cut; start++) {
      if (SafeText.hasEscapeAt(text, start)) {
        return Optional.of(start);
      }
    }
    return Optional.empty();
  }

  /** Returns a text without its middle if it does not fit. */
  public static String withoutMiddle(String text, int columns) {
    if (of(text) <= columns) {
      return text;
    }
    int room = Math.max(1, columns - GAP.length());
    String end = tail(text, room / 2);
    return head(text, room - of(end)) + GAP + end;
  }

  /** Returns a text without its end if it does not fit. */
  public static String withoutEnd(String text, int columns) {
    return of(text) <= columns
        ? text
        : head(text, Math.max(1, columns - ELLIPSIS.length())).stripTrailing() + ELLIPSIS;
  }

  /** Returns whether one text is the other without its middle. */
  public static boolean shortens(String shortened, String text) {
    int gap = shortened.indexOf(GAP);
    return gap >= 0
        && text.length() > shortened.length()
        && text.startsWith(shortened.substring(0, gap))
        && text.endsWith(shortened.substring(gap + GAP.length()));
  }

  /** Returns the names that fit a number of columns, and how many more there are. */
  public static String fitting(List<String> names, int columns) {
    // Each name takes at least one column, which bounds the search in a long list.
    for (int shown = Math.min(names.size(), columns); shown > 1; shown--) {
      String text = Phrases.first(names, shown);
      if (of(text) <= columns) {
        return text;
      }
    }
    if (names.size() < 2) {
      return withoutMiddle(Phrases.first(names, 1), columns);
    }
    String rest = ", +" + (names.size() - 1);
    return withoutMiddle(names.get(0), Math.max(1, columns - rest.length())) + rest;
  }
}
