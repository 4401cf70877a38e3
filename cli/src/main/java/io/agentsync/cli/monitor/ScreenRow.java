package io.agentsync.cli.monitor;

import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;

/** Builds one row of the screen, never wider than the screen. */
final class ScreenRow {

  static final int GAP = 2;

  private final StringBuilder painted = new StringBuilder();
  private final int columns;
  private final TextStyle style;
  private int used;

  ScreenRow(ScreenSize size, TextStyle style) {
    this.columns = size.columns();
    this.style = style;
  }

  /** Appends as much of the text as fits. */
  ScreenRow put(Tone tone, String text) {
    return cell(tone, text, Math.min(room(), TextWidth.of(style.shown(text))));
  }

  /** Appends a cell of that width: the text is padded with spaces, or visibly cut. */
  ScreenRow cell(Tone tone, String text, int width) {
    int wide = Math.min(width, room());
    if (wide <= 0) {
      return this;
    }
    String shown = cut(style.shown(text), wide, style);
    painted.append(style.paint(tone, shown));
    used += TextWidth.of(shown);
    return gap(wide - TextWidth.of(shown));
  }

  ScreenRow gap(int spaces) {
    int fitting = Math.min(spaces, room());
    if (fitting > 0) {
      painted.append(" ".repeat(fitting));
      used += fitting;
    }
    return this;
  }

  /** Appends the text at the right end, if it fits. */
  ScreenRow right(Tone tone, String text) {
    int width = TextWidth.of(style.shown(text));
    return width < room() ? gap(room() - width).put(tone, text) : this;
  }

  int room() {
    return columns - used;
  }

  String text() {
    return painted.toString().stripTrailing();
  }

  /** Returns the beginning of a text, with a sign that there is more. */
  static String cut(String shown, int columns, TextStyle style) {
    if (TextWidth.of(shown) <= columns) {
      return shown;
    }
    return TextWidth.head(shown, columns - 1) + (style.unicode() ? "…" : "~");
  }

  /** Returns the end of a text, such as a path, with a sign that there is more. */
  static String cutFront(String shown, int columns, TextStyle style) {
    if (TextWidth.of(shown) <= columns) {
      return shown;
    }
    return (style.unicode() ? "…" : "~") + TextWidth.tail(shown, Math.max(0, columns - 1));
  }
}
