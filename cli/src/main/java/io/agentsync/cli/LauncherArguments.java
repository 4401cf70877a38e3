package io.agentsync.cli;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.live.UserEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Recovers the arguments on Windows, where Java replaces the characters that the system's code page
 * lacks. Environment variables arrive unchanged, so {@code sync-diag.cmd} passes its command line
 * in one.
 */
final class LauncherArguments {

  private LauncherArguments() {}

  /**
   * Returns the arguments as they were typed.
   *
   * @param received the arguments of {@code main}
   * @throws CommandException if no launcher was used, and characters may have been lost
   */
  static List<String> of(List<String> received, Map<String, String> environment) {
    String line = environment.get(UserEnvironment.ARGUMENTS);
    if (line != null) {
      return split(line);
    }
    if (received.stream().anyMatch(word -> word.contains("?"))) {
      throw CommandException.usage(
          "an argument contains a question mark, which Java on Windows also puts in place of"
              + " characters that it cannot read. Start the tool with sync-diag.cmd, which keeps"
              + " all characters.");
    }
    return received;
  }

  /** Splits a command line by the rules of Microsoft's C runtime. */
  static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean begun = false;
    boolean quoted = false;
    int backslashes = 0;
    int next = 0;
    while (next < line.length()) {
      char c = line.charAt(next++);
      if (!quoted && (c == ' ' || c == '\t')) {
        if (begun) {
          words.add(word.toString());
        }
        word.setLength(0);
        begun = false;
      } else if (c != '"') {
        word.append(c);
        begun = true;
      } else {
        // Before a quote, two backslashes stand for one, and an odd one escapes the quote.
        word.setLength(word.length() - (backslashes + 1) / 2);
        if (backslashes % 2 == 1) {
          word.append(c);
        } else if (quoted && line.startsWith("\"", next)) {
          word.append(c);
          next++;
        } else {
          quoted = !quoted;
        }
        begun = true;
      }
      backslashes = c == '\\' ? backslashes + 1 : 0;
    }
    if (begun) {
      words.add(word.toString());
    }
    return words;
  }
}
