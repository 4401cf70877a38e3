package io.agentsync.cli.runner;

import io.agentsync.model.text.FreeText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An error in the output of a command.
 *
 * @param end the index of the first line after the error and its stack trace
 */
record PrintedError(String message, int end) {

  private static final int MOST_LINES = 8;
  private static final int LONGEST_BEFORE_NOTE = 240;
  private static final int LONGEST_OF_SEVERAL = 160;

  private static final Pattern UNFINISHED =
      Pattern.compile("[:{\\[,]$|validation errors? for \\S+$|Command failed: ");
  private static final Pattern NOT_A_MESSAGE =
      Pattern.compile(
          "Traceback |Exception in thread |[\\w.$]+(?:Error|Exception): |\\s+(?:at \\S|\\.\\.\\. |from \\S+:\\d)|note: |stack backtrace:|During task with name|\\s*For (?:further information|troubleshooting)");

  /** Reads a message. More lines belong to it only if the first one is visibly unfinished. */
  static PrintedError at(List<String> lines, int first) {
    StringBuilder message = new StringBuilder(lines.get(first).strip());
    int end = first + 1;
    if (UNFINISHED.matcher(message).find()) {
      while (end < Math.min(lines.size(), first + MOST_LINES)
          && !lines.get(end).isBlank()
          && !NOT_A_MESSAGE.matcher(lines.get(end)).lookingAt()) {
        message.append(' ').append(lines.get(end++).strip());
      }
    }
    return new PrintedError(message.toString(), end);
  }

  /** Adds the causes, outermost first, unless the message already says the same. */
  PrintedError causedBy(List<String> causes) {
    List<String> news = new ArrayList<>();
    for (String cause : causes) {
      String text = cause.substring(cause.indexOf(": ") + 1).strip();
      if (!message.contains(text) && news.stream().noneMatch(it -> it.contains(text))) {
        news.add(cause);
      }
    }
    return new PrintedError(withNote(message, "caused by ", news), end);
  }

  /** Adds lines in parentheses, and shortens the message to leave room for them. */
  static String withNote(String message, String label, List<String> lines) {
    return lines.isEmpty()
        ? message
        : "%s (%s%s)"
            .formatted(FreeText.truncate(message, LONGEST_BEFORE_NOTE), label, join(lines));
  }

  /** Puts a few lines on one, so that a long line cannot displace the others. */
  static String join(List<String> lines) {
    return lines.size() == 1
        ? lines.get(0)
        : lines.stream()
            .map(line -> FreeText.truncate(line, LONGEST_OF_SEVERAL))
            .collect(Collectors.joining(" | "));
  }

  static boolean isIndented(String line) {
    return line.startsWith(" ") || line.startsWith("\t");
  }
}
