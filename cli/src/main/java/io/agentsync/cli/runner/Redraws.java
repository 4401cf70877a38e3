package io.agentsync.cli.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reduces text for a terminal to the last state of each line that a spinner or a bar redraws. */
final class Redraws {

  /** Colors and cursor movements, titles and links, and character sets, as in ECMA-48. */
  static final Pattern ESCAPES =
      Pattern.compile("\\e(?:\\[[0-?]*+[ -/]*+[@-~]|\\][^\\a\\e\\n]*+\\a?|[ -/]*+[0-~])");

  /** Goes to the first column, far to the left, up or to a saved place, or erases the line. */
  private static final Pattern RETURNS =
      Pattern.compile("\\e(?:\\[(?:[01]?G|[12]K|\\d{2,4}D|u)|8)|(?=\\e\\[\\d{0,3}[AF])");

  private static final Pattern LEFT = Pattern.compile("\\e\\[(\\d?)D");
  private static final Pattern UP = Pattern.compile("\\e\\[(\\d{0,3})[AF]");
  private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\t]]++");

  private Redraws() {}

  /** Returns a text in which every way to redraw a whole line is a carriage return. */
  static String withReturns(String raw) {
    return RETURNS.matcher(raw).replaceAll("\r");
  }

  /** Returns the lines without control characters. A line is kept until text replaces it. */
  static String lastState(String raw) {
    List<String> lines = new ArrayList<>();
    for (String written : withReturns(raw).split("\n", -1)) {
      String line = lastStateOfLine(written);
      if (!line.isEmpty()) {
        int up = UP.matcher(written).results().mapToInt(it -> count(it.group(1))).sum();
        lines.subList(Math.max(0, lines.size() - up), lines.size()).clear();
      }
      lines.add(line);
    }
    return String.join("\n", lines);
  }

  private static String lastStateOfLine(String written) {
    Matcher left = LEFT.matcher(written);
    String line =
        ESCAPES
            .matcher(left.replaceAll(it -> "\b".repeat(count(it.group(1)))))
            .replaceAll("")
            .stripTrailing();
    StringBuilder shown = new StringBuilder();
    for (int i = line.lastIndexOf('\r') + 1; i < line.length(); i++) {
      if (line.charAt(i) != '\b') {
        shown.append(line.charAt(i));
      } else if (!shown.isEmpty()) {
        shown.setLength(shown.offsetByCodePoints(shown.length(), -1));
      }
    }
    return CONTROLS.matcher(shown).replaceAll("");
  }

  private static int count(String digits) {
    return digits.isEmpty() ? 1 : Math.max(1, Integer.parseInt(digits));
  }
}
