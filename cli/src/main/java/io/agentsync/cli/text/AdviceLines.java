package io.agentsync.cli.text;

import io.agentsync.model.text.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fits advice to the terminal without spoiling the commands in it. A command that is too long is
 * continued with a backslash, so that it still works when it is pasted into a shell.
 */
public final class AdviceLines {

  private static final String INDENT = "  ";
  private static final String CONTINUED = " \\";

  /** One shell word. A comma or a semicolon belongs to the surrounding sentence if it is last. */
  private static final String WORD = "(?:'[^']*+'|\"[^\"]*+\"|\\\\.|[^ '\"\\\\;,]++|,(?=\\S))++";

  private static final Pattern COMMAND =
      Pattern.compile("(?:^|(?<=: ))((?:sync-diag|chmod)(?: " + WORD + ")++)(?:[;,] ?)?");

  /** What stays on one line: a word, or an option with its value. */
  private static final Pattern ARGUMENT = Pattern.compile("(?:--store |--run |--job )?" + WORD);

  private AdviceLines() {}

  /** Returns advice on one line if it fits, and otherwise each command on lines of its own. */
  public static List<String> of(String indent, String advice, TextStyle style) {
    String shown = style.shown(advice);
    if (fits(indent + shown, style)) {
      return List.of(indent + shown);
    }
    List<String> lines = new ArrayList<>();
    Matcher command = COMMAND.matcher(shown);
    int from = 0;
    for (; command.find(); from = command.end()) {
      lines.addAll(prose(indent, shown.substring(from, command.start()), style));
      lines.addAll(
          command(command.start() == 0 ? indent : indent + INDENT, command.group(1), style));
    }
    lines.addAll(prose(indent, shown.substring(from), style));
    return lines;
  }

  /** Returns a command, broken only between its arguments. */
  public static List<String> command(String indent, String command, TextStyle ofProse) {
    TextStyle style = ofProse.verbatim();
    String shown = style.shown(command);
    // cmd.exe and PowerShell continue a line in different ways.
    if (fits(indent + shown, style) || ShellWord.usesDoubleQuotes()) {
      return List.of(style.paint(Tone.STRONG, indent + shown));
    }
    List<String> lines = new ArrayList<>();
    Matcher argument = ARGUMENT.matcher(shown);
    String margin = indent;
    int from = 0;
    while (argument.find()) {
      String longer = margin + shown.substring(from, argument.end()) + CONTINUED;
      int start = argument.start();
      if (start > from && shown.charAt(start - 1) == ' ' && !fits(longer, style)) {
        lines.add(margin + shown.substring(from, start - 1) + CONTINUED);
        margin = indent + INDENT;
        from = start;
      }
    }
    lines.add(margin + shown.substring(from));
    return lines.stream().map(line -> style.paint(Tone.STRONG, line)).toList();
  }

  private static List<String> prose(String indent, String text, TextStyle style) {
    return text.isBlank() ? List.of() : style.wrap(indent + text.strip());
  }

  private static boolean fits(String line, TextStyle style) {
    return TextWidth.of(line) <= style.width().orElse(Integer.MAX_VALUE);
  }
}
