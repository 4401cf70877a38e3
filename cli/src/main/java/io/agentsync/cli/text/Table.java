package io.agentsync.cli.text;

import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A table with aligned columns and a header. On a terminal that is too narrow, it first drops
 * columns, then shortens cells or wraps the last column.
 */
public final class Table {

  private static final String GAP = "  ";

  /** By default, no cell is made shorter than this while a column can be dropped instead. */
  private static final int LEAST = 24;

  /** The indent of wrapped text that has no room beside the other columns. */
  private static final String BELOW = "    ";

  private final List<List<Cell>> rows = new ArrayList<>();
  private final Set<String> hidden = new HashSet<>();

  /**
   * A cell.
   *
   * @param shorter returns the text for a given width; null if the cell cannot be shortened
   * @param least the width below which it is shortened only if no column can be dropped
   */
  public record Cell(
      Tone tone, CharSequence text, @Nullable IntFunction<String> shorter, int least) {

    public Cell(Tone tone, CharSequence text, @Nullable IntFunction<String> shorter) {
      this(tone, text, shorter, LEAST);
    }

    public Cell atLeast(int columns) {
      return new Cell(tone, text, shorter, columns);
    }
  }

  /** A column: its header, and its cell for an item. */
  public record Column<T>(String header, Function<T, Cell> cell) {}

  public Table(String... header) {
    rows.add(List.of(header).stream().map(text -> cell(Tone.MUTED, text)).toList());
  }

  /** Returns a table with one row per item. */
  public static <T> Table of(List<Column<T>> columns, List<T> items) {
    Table table = new Table(columns.stream().map(Column::header).toArray(String[]::new));
    for (T item : items) {
      List<Cell> row = new ArrayList<>();
      for (Column<T> column : columns) {
        row.add(column.cell().apply(item));
      }
      table.rows.add(row);
    }
    return table;
  }

  public static Cell cell(CharSequence text) {
    return cell(Tone.PLAIN, text);
  }

  public static Cell cell(Tone tone, CharSequence text) {
    return new Cell(tone, text, null);
  }

  /** Returns a cell with a text that is shortened in the middle, so that both ends are kept. */
  public static Cell shortened(Tone tone, String text) {
    return new Cell(tone, text, columns -> TextWidth.withoutMiddle(text, columns));
  }

  /** Returns a cell with free text, which is shortened at its end. */
  public static Cell truncated(String text) {
    String line = TextEscaper.message(text);
    return new Cell(Tone.PLAIN, line, columns -> TextWidth.withoutEnd(line, columns));
  }

  /** Returns a cell with as many names as fit, and the number of the others. */
  public static Cell names(Collection<String> names) {
    List<String> all = NameOrder.shown(names);
    return new Cell(
        Tone.PLAIN, Phrases.listOr("-", all), columns -> TextWidth.fitting(all, columns));
  }

  public Table row(Cell... cells) {
    rows.add(List.of(cells));
    return this;
  }

  /** Leaves out a column, even if there is room for it. */
  public void hide(String header) {
    hidden.add(header);
  }

  /**
   * Returns the lines, the header first.
   *
   * @param dispensable the headers of the columns that may be dropped, the least useful first
   */
  public List<String> lines(TextStyle style, String... dispensable) {
    Layout layout = layout(style, dispensable);
    StringBuilder line = new StringBuilder();
    return rows.stream().map(row -> line(row, layout.columns, layout.widths, style, line)).toList();
  }

  /** Returns whether {@link #lines} neither drops nor shortens any of the given columns. */
  public boolean fits(Set<String> headers, TextStyle style, String... dispensable) {
    Layout layout = layout(style, dispensable);
    int[] whole = layout(style.unlimited(false)).widths;
    return IntStream.range(0, whole.length)
        .filter(column -> headers.contains(header(column)))
        .allMatch(
            column -> layout.columns.contains(column) && layout.widths[column] >= whole[column]);
  }

  /** The columns that are shown, and the width of every column. */
  private static final class Layout {
    final List<Integer> columns;
    final int[] widths;

    Layout(List<Integer> columns, int[] widths) {
      this.columns = columns;
      this.widths = widths;
    }
  }

  private Layout layout(TextStyle style, String... dispensable) {
    List<Integer> columns = new ArrayList<>();
    for (int i = 0; i < rows.get(0).size(); i++) {
      columns.add(i);
    }
    int[] widths = new int[columns.size()];
    columns.removeIf(column -> hidden.contains(header(column)));
    for (List<Cell> row : rows) {
      for (int column : columns) {
        widths[column] = Math.max(widths[column], width(row.get(column).text(), style));
      }
    }
    if (style.width().isPresent()) {
      int room = style.width().getAsInt();
      for (String header : dispensable) {
        if (least(columns, widths) > room) {
          columns.removeIf(column -> header(column).equals(header));
        }
      }
      shorten(columns, widths, room);
    }
    return new Layout(columns, widths);
  }

  /**
   * Returns the lines of a table whose last column is prose. That column wraps within its own
   * width, or moves below its row if the other columns leave too little room.
   */
  public List<String> wrapped(TextStyle style) {
    return wrappedRows(style).stream().flatMap(List::stream).toList();
  }

  /** Returns the lines of {@link #wrapped} for each row, the header first. */
  public List<List<String>> wrappedRows(TextStyle style) {
    if (style.width().isEmpty()) {
      return lines(style).stream().map(List::of).toList();
    }
    int room = style.width().getAsInt();
    int last = rows.get(0).size() - 1;
    List<String> whole = lines(style.unlimited(false));
    if (whole.stream().allMatch(line -> TextWidth.of(line) <= room)) {
      return lines(style).stream().map(List::of).toList();
    }
    int start = whole.get(0).length() - header(last).length();
    if (room - start >= LEAST) {
      return lines(style.unlimited(style.colour())).stream()
          .map(line -> TextWrapper.column(line, room, start))
          .toList();
    }
    hide(header(last));
    List<String> others = lines(style);
    List<List<String>> lines = new ArrayList<>();
    lines.add(style.wrap(others.get(0)));
    for (int i = 1; i < rows.size(); i++) {
      Cell prose = rows.get(i).get(last);
      lines.add(
          style.wrap(List.of(others.get(i), BELOW + style.paint(prose.tone(), prose.text()))));
    }
    return lines;
  }

  private String header(int column) {
    return rows.get(0).get(column).text().toString();
  }

  private boolean flexible(int column) {
    return rows.stream().anyMatch(row -> row.get(column).shorter() != null);
  }

  /** Returns the width of the table if long cells are shortened as far as is comfortable. */
  private int least(List<Integer> columns, int[] widths) {
    int sum = -GAP.length();
    for (int column : columns) {
      sum += GAP.length() + Math.min(widths[column], least(column));
    }
    return sum;
  }

  private int least(int column) {
    return rows.stream()
        .map(row -> row.get(column))
        .filter(cell -> cell.shorter() != null)
        .mapToInt(cell -> Math.max(cell.least(), header(column).length()))
        .max()
        .orElse(Integer.MAX_VALUE);
  }

  /** Takes the missing room from the columns that have the most to spare. */
  private void shorten(List<Integer> columns, int[] widths, int room) {
    List<Integer> flexible = columns.stream().filter(this::flexible).toList();
    int width = -GAP.length();
    for (int column : columns) {
      width += GAP.length() + widths[column];
    }
    int[] least = IntStream.range(0, widths.length).map(this::least).toArray();
    for (; width > room; width--) {
      flexible.stream()
          .filter(column -> widths[column] > 1)
          // A header is never cut, so a narrower column would not line up with it.
          .max(
              Comparator.comparing((Integer column) -> widths[column] > header(column).length())
                  .thenComparingInt(column -> widths[column] - least[column]))
          .ifPresent(column -> widths[column]--);
    }
  }

  private static String line(
      List<Cell> row, List<Integer> columns, int[] widths, TextStyle style, StringBuilder line) {
    line.setLength(0);
    int pending = 0;
    for (int column : columns) {
      Cell cell = row.get(column);
      CharSequence text = cell.text();
      int width = width(text, style);
      if (width > widths[column] && cell.shorter() != null) {
        text = cell.shorter().apply(widths[column]);
        width = width(text, style);
      }
      for (; pending > 0; pending--) {
        line.append(' ');
      }
      line.append(style.paint(cell.tone(), text));
      pending = Math.max(0, widths[column] - width) + GAP.length();
    }
    return line.toString().stripTrailing();
  }

  private static int width(CharSequence text, TextStyle style) {
    return TextWidth.of(style.shown(text));
  }
}
