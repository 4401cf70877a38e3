package io.agentsync.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Wraps colored lines between words. Each piece fits the screen and keeps its color. */
public final class TextWrapper {

  private static final char ESCAPE = '\u001b';
  private static final String PLAIN = "\u001b[0m";

  private static final Pattern COLOR = Pattern.compile(ESCAPE + "\\[[0-9;]*m");

  /** Deeper than the indent of details, so that a continuation line is not mistaken for one. */
  private static final int HANGING = 4;

  private final int columns;
  private final List<String> lines = new ArrayList<>();
  private final StringBuilder line = new StringBuilder();
  private String colour = "";
  private int used;

  private TextWrapper(int columns) {
    this.columns = Math.max(1, columns);
  }

  /**
   * Wraps a line. Continuation lines keep its indent, or get a hanging indent if it has none.
   *
   * @param columns the width of each piece; a piece always has at least one character
   */
  public static List<String> of(String painted, int columns) {
    String bare = COLOR.matcher(painted).replaceAll("");
    int indent = (int) bare.chars().takeWhile(c -> c == ' ').count();
    return hanging(painted, columns, indent == 0 ? HANGING : indent);
  }

  /** Wraps a line, and indents its continuation lines, by at most half of the columns. */
  public static List<String> hanging(String painted, int columns, int indent) {
    return column(painted, columns, Math.min(indent, Math.max(1, columns) / 2));
  }

  /** Wraps a line whose continuations start at a column, which must lie within the screen. */
  static List<String> column(String painted, int columns, int indent) {
    TextWrapper wrapper = new TextWrapper(columns);
    int i = 0;
    while (i < painted.length()) {
      int end = painted.charAt(i) == ESCAPE ? painted.indexOf('m', i) + 1 : wordEnd(painted, i);
      if (painted.charAt(i) == ESCAPE) {
        wrapper.colour(painted.substring(i, end));
      } else {
        wrapper.word(painted.substring(i, end), indent);
      }
      i = end;
    }
    wrapper.lines.add(wrapper.line.toString().stripTrailing());
    return wrapper.lines;
  }

  /** Returns the end of a word, including the spaces after it. */
  private static int wordEnd(String text, int start) {
    int i = start;
    while (i < text.length() && text.charAt(i) != ' ' && text.charAt(i) != ESCAPE) {
      i++;
    }
    while (i < text.length() && text.charAt(i) == ' ') {
      i++;
    }
    return i;
  }

  private void colour(String sequence) {
    line.append(sequence);
    colour = sequence.equals(PLAIN) ? "" : sequence;
  }

  private void word(String word, int indent) {
    if (used + TextWidth.of(word.stripTrailing()) > columns && used > indent) {
      next(indent);
    }
    String rest = word;
    while (used + TextWidth.of(rest.stripTrailing()) > columns) {
      String piece = TextWidth.head(rest, Math.max(1, columns - used));
      add(piece.isEmpty() ? rest.substring(0, 1) : piece);
      rest = rest.substring(Math.max(1, piece.length()));
      next(indent);
    }
    add(TextWidth.head(rest, Math.max(0, columns - used)));
  }

  private void add(String text) {
    line.append(text);
    used += TextWidth.of(text);
  }

  private void next(int indent) {
    lines.add(line.toString().stripTrailing() + (colour.isEmpty() ? "" : PLAIN));
    line.setLength(0);
    line.append(" ".repeat(indent)).append(colour);
    used = indent;
  }
}
