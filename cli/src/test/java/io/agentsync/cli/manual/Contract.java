package io.agentsync.cli.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tables of the pages in {@code docs/internals/contract}. */
final class Contract {

  private static final Path PAGES = Path.of("..", "docs", "internals", "contract");

  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  /**
   * A row of a table.
   *
   * @param section the heading above it, without marks
   * @param header the table's header cells
   * @param cells its own
   */
  record Row(String section, List<String> header, List<String> cells) {

    String cell(String column) {
      return cells.get(header.indexOf(column));
    }

    /** Returns the code spans of a cell. */
    List<String> code(String column) {
      return CODE.matcher(cell(column)).results().map(found -> found.group(1)).toList();
    }

    /** Returns the only code span of a cell. */
    String word(String column) {
      return code(column).get(0);
    }

    /** Returns the words of all code spans of a cell. */
    List<String> words(String column) {
      return code(column).stream().flatMap(code -> Stream.of(code.split(" ", -1))).toList();
    }

    @Override
    public String toString() {
      return section + ": " + cells.get(0);
    }
  }

  private Contract() {}

  static List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    String section = "";
    List<String> header = List.of();
    for (String line : lines()) {
      if (line.startsWith("#")) {
        section = line.replaceAll("^#+ |`", "");
      }
      if (!line.startsWith("|")) {
        header = List.of();
      } else if (header.isEmpty()) {
        header = cells(line);
      } else if (!line.startsWith("|---")) {
        rows.add(new Row(section, header, cells(line)));
      }
    }
    return rows;
  }

  static List<Row> rows(String section) {
    return rows().stream().filter(row -> row.section().equals(section)).toList();
  }

  private static List<String> cells(String line) {
    return Pattern.compile("\\|([^|]*)(?=\\|)")
        .matcher(line)
        .results()
        .map((MatchResult found) -> found.group(1).strip())
        .toList();
  }

  private static List<String> lines() {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> pages = Files.list(PAGES)) {
      for (Path page : pages.sorted().toList()) {
        lines.addAll(Files.readAllLines(page));
      }
      return lines;
    } catch (IOException e) {
      throw new AssertionError(PAGES + " cannot be read", e);
    }
  }
}
