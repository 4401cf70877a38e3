package io.agentsync.cli.command.agent;

import io.agentsync.model.text.FreeText;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An error in the output of a command.
 *
 * @param end the index of the first line after the error and its stack trace
 */
record PrintedError(String message, int end) {

  private static final int MOST_LINES = 8;
  private static final int LONGEST_BEFORE_CAUSE = 240;

  private static final Pattern UNFINISHED =
      Pattern.compile("[:{\\[,]$|validation errors? for \\S+$");
  private static final Pattern NOT_A_MESSAGE =
      Pattern.compile(
          "Traceback |Exception in thread |[\\w.$]+(?:Error|Exception): |\\s+(?:at  |\\.\\.\\. |from \\S+:\\d)|note: |stack backtrace:|During task with name|\\s*For (?:further information|troubleshooting)");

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

  /** Adds the root cause, unless the message already says the same. */
  PrintedError causedBy(String root) {
    if (message.contains(root.substring(root.indexOf(": ") + 1).strip())) {
      return this;
    }
    return new PrintedError(
        "%s (caused by %s)".formatted(FreeText.truncate(message, LONGEST_BEFORE_CAUSE), root), end);
  }

  static boolean isIndented(String line) {
    return line.startsWith(" ") || line.startsWith("\t");
  }
}
