package io.agentsync.cli.help;

import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.internal.machine.UserShell;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** Formats the help for the tool or one subcommand, for a terminal that is 80 columns wide. */
public final class HelpText {

  private static final int WIDTH = 80;
  private static final int LONGEST_TERM = 24;
  private static final int GROUP_COLUMN = 15;
  private static final int SUBCOMMAND_COLUMN = 14;

  /** The subcommands that are best known by their spelling as an option. */
  private static final List<Flag> FLAGS =
      List.of(
          new Flag("list", "List the sync points, and the agents that are missing."),
          new Flag("stats", "Show what is wrong now, and which agents fail or are slow."),
          new Flag("monitor", "Watch the sync points and the agents live."),
          new Flag("diagnose", "Explain why agents are waiting, and what to do about it."),
          new Flag("registry", "List the registered agents, and whether they are alive."),
          new Flag("cleanup", "Move completed sync points and jobs to the history."));

  private record Flag(String subcommand, String meaning) {}

  private final StringBuilder text = new StringBuilder();

  private HelpText() {}

  public static String of(CommandLine subcommand) {
    SubcommandHelp help = SubcommandHelp.of(subcommand);
    HelpText text = new HelpText();
    text.paragraph(help.description()).line("").line("Usage: " + help.synopsis());
    if (subcommand.getParent() == null) {
      // One line for each group and example, so that this screen fits in 24 rows.
      FLAGS.forEach(it -> text.entry("--" + it.subcommand(), it.meaning(), GROUP_COLUMN));
      text.line("").groups();
      int column = longest(help.examples()) + 4;
      text.line("").line("Examples:");
      help.examples().forEach((command, meaning) -> text.entry(command, meaning, column));
      text.line("");
      text.line("For options and exit codes: sync-diag help SUBCOMMAND, or sync-diag help --all");
    } else {
      text.line("").line(help.examples().size() == 1 ? "Example:" : "Examples:");
      help.examples().forEach((command, meaning) -> text.line("  # " + meaning).command(command));
      text.section("Arguments:", help.arguments());
      text.section("Options:", help.options());
      help.notes().forEach(note -> text.line("").paragraph(note));
      text.line("").line("For global options and exit codes, run: sync-diag help --all");
    }
    return text.text.toString();
  }

  /** Returns all subcommands, the global options and the exit codes. */
  public static String ofAll(CommandLine tool) {
    SubcommandHelp help = SubcommandHelp.of(tool);
    HelpText text = new HelpText();
    text.line("Usage: " + help.synopsis());
    text.line("").paragraph(SubcommandHelp.WITHOUT_SUBCOMMAND);
    for (SubcommandGroup group : SubcommandGroup.values()) {
      text.section(group.title() + ":", SubcommandHelp.subcommands(tool, group), SUBCOMMAND_COLUMN);
    }
    text.line("").paragraph(SubcommandHelp.FLAG_SPELLING);
    text.section("Global options (before or after the subcommand):", help.options());
    text.section("Exit codes:", ExitCode.table());
    return text.line("")
        .line("For help on a subcommand, run: sync-diag help SUBCOMMAND")
        .text
        .toString();
  }

  private HelpText section(String title, Map<String, String> entries) {
    return section(title, entries, Math.min(longest(entries), LONGEST_TERM) + 4);
  }

  private HelpText section(String title, Map<String, String> entries, int column) {
    if (!entries.isEmpty()) {
      line("").line(title);
      entries.forEach((term, meaning) -> entry(term, meaning, column));
    }
    return this;
  }

  private void groups() {
    for (SubcommandGroup group : SubcommandGroup.values()) {
      String title = group.title() + ":";
      wrap(
          title + " ".repeat(GROUP_COLUMN - title.length()),
          " ".repeat(GROUP_COLUMN),
          group.names().stream()
              .filter(name -> FLAGS.stream().noneMatch(it -> it.subcommand().equals(name)))
              .collect(Collectors.joining(", ")));
    }
  }

  /** Continues a long command on a second line, in the shells that use a backslash for that. */
  private void command(String command) {
    String whole = "  " + command;
    if (whole.length() <= WIDTH || UserShell.ofPlatform() != UserShell.POSIX) {
      line(whole);
    } else {
      int option = whole.lastIndexOf(" --", WIDTH - 2);
      line(whole.substring(0, option) + " \\").line("   " + whole.substring(option));
    }
  }

  private void entry(String term, String meaning, int column) {
    String start = "  " + term;
    if (start.length() + 2 > column) {
      line(start);
      start = "";
    }
    wrap(start + " ".repeat(column - start.length()), " ".repeat(column), meaning);
  }

  private HelpText paragraph(String words) {
    wrap("", "", words);
    return this;
  }

  /** Breaks lines only at spaces, so that paths and options stay whole. */
  private void wrap(String first, String next, String words) {
    StringBuilder line = new StringBuilder(first);
    boolean empty = true;
    for (String word : words.split(" ", -1)) {
      if (!empty && line.length() + 1 + word.length() > WIDTH) {
        line(line.toString());
        line.setLength(0);
        line.append(next);
        empty = true;
      }
      line.append(empty ? "" : " ").append(word);
      empty = false;
    }
    line(line.toString());
  }

  private HelpText line(String line) {
    text.append(line).append('\n');
    return this;
  }

  private static int longest(Map<String, String> entries) {
    return entries.keySet().stream().mapToInt(String::length).max().orElse(0);
  }
}
