package io.agentsync.cli.text;

import io.agentsync.model.text.ShellWord;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Fits advice to the terminal without spoiling the commands in it. A command that is too long is
 * continued with a backslash, so that it still works when it is pasted into a shell.
 */
public final class AdviceLines {

  private static final String INDENT = "  ";
  private static final String CONTINUED = " \\";

  /** The options that stay on one line with their values. */
  private static final Set<String> WITH_VALUE = Set.of("--store", "--run", "--job");

  private AdviceLines() {}

  /**
   * Returns advice on one line if it fits. Otherwise, a command gets lines of its own, unless it is
   * in the middle of a sentence.
   */
  public static List<String> of(String indent, CharSequence advice, TextStyle style) {
    String whole = indent + style.shown(advice).stripLeading();
    if (fits(whole, style)) {
      return List.of(whole);
    }
    List<Text.Part> parts = style.names().show(Text.of(advice)).parts();
    List<String> lines = new ArrayList<>();
    String prose = "";
    for (int i = 0; i < parts.size(); i++) {
      String next = i + 1 < parts.size() ? parts.get(i + 1).toString() : ";";
      if (parts.get(i) instanceof Text.Command it
          && (prose.isBlank() || prose.endsWith(": "))
          && (next.startsWith(";") || next.startsWith(","))) {
        lines.addAll(prose(indent, prose, !lines.isEmpty(), style));
        lines.addAll(command(lines.isEmpty() ? indent : indent + INDENT, it.words(), style));
        prose = "";
      } else {
        prose += style.shown(new Text(List.of(parts.get(i))));
      }
    }
    lines.addAll(prose(indent, prose, !lines.isEmpty(), style));
    return lines;
  }

  /** Returns a command, broken only between its arguments. */
  public static List<String> command(String indent, List<String> words, TextStyle style) {
    String whole = indent + style.shown(Text.command(words));
    // cmd.exe and PowerShell continue a line in different ways.
    if (fits(whole, style) || ShellWord.usesDoubleQuotes()) {
      return List.of(style.paint(Tone.STRONG, whole));
    }
    List<String> lines = new ArrayList<>();
    String line = "";
    for (int from = 0, to; from < words.size(); from = to) {
      to = Math.min(words.size(), from + (WITH_VALUE.contains(words.get(from)) ? 2 : 1));
      String argument = style.shown(Text.command(words.subList(from, to)));
      if (from == 0) {
        line = indent + argument;
      } else if (fits(line + " " + argument + CONTINUED, style)) {
        line += " " + argument;
      } else {
        lines.add(line + CONTINUED);
        line = indent + INDENT + argument;
      }
    }
    lines.add(line);
    return lines.stream().map(it -> style.paint(Tone.STRONG, it)).toList();
  }

  /** The punctuation after a command is left out, so that it is not copied with the command. */
  private static List<String> prose(
      String indent, String text, boolean followsCommand, TextStyle style) {
    String rest = (followsCommand && !text.isEmpty() ? text.substring(1) : text).strip();
    return rest.isEmpty() ? List.of() : style.wrap(indent + rest);
  }

  private static boolean fits(String line, TextStyle style) {
    return TextWidth.of(line) <= style.width().orElse(Integer.MAX_VALUE);
  }
}
