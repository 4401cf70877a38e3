package io.agentsync.cli.jobs;

import io.agentsync.cli.testing.PastedCommand;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.text.Programs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** What the reader of a mail, or of {@code stats --check -q}, learns from it. */
record PrintedAlarms(String text) {

  private static final Pattern ALARM =
      Pattern.compile(
          "(?m)^(?:New|sync-diag): (?:(?:agent|sync point) ([\\w-]+)|job [\\w-]+: its program)");

  static PrintedAlarms of(Tool.Ran ran) {
    return new PrintedAlarms(ran.out() + ran.err());
  }

  /** Returns the agent or the wait of each alarm. */
  List<String> subjects() {
    return ALARM
        .matcher(text)
        .results()
        .map(it -> it.group(1) == null ? Programs.AGENT : it.group(1))
        .toList();
  }

  /** Returns the words by which a screen shows each of the {@link #subjects}. */
  List<String> shownSubjects() {
    return subjects().stream().map(it -> it.equals(Programs.AGENT) ? "program" : it).toList();
  }

  /** Returns the suggested commands. */
  List<String> commands() {
    return text.lines()
        .filter(line -> line.toLowerCase(Locale.ROOT).contains("what to do: "))
        .map(line -> line.substring(line.lastIndexOf("sync-diag --store")))
        .toList();
  }

  /** Returns the subcommand of each suggested command. */
  List<String> subcommands() {
    return commands().stream().map(it -> it.split(" ", -1)[3]).distinct().toList();
  }

  /** Pastes the suggested commands, and returns all that they print. */
  String follow(Tool tool) throws IOException, InterruptedException {
    List<String> screens = new ArrayList<>();
    for (String command : commands()) {
      screens.add(PastedCommand.run(command, tool).out());
    }
    return String.join("\n", screens);
  }

  /** Returns whether a screen has these words, wherever its lines are wrapped. */
  static boolean shows(String screen, String words) {

    return screen.replaceAll("\\s+", " ").contains(words);
  }
}
