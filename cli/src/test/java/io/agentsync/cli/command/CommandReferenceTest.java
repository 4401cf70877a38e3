package io.agentsync.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.help.SubcommandGroup;
import io.agentsync.cli.help.SubcommandHelp;
import io.agentsync.cli.invocation.Console;
import io.agentsync.cli.invocation.GlobalOptions;
import io.agentsync.cli.testing.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Generates docs/sync-diag.md from the help. {@code scripts/screens} rewrites the page. */
class CommandReferenceTest {
  private static final Path PAGE = Path.of("..", "docs", "sync-diag.md");
  private static final boolean WRITE = Boolean.getBoolean("agentsync.screens.write");

  /**
   * What the help writes as plain text, but Markdown should show as code. The help has to put the
   * commands of other programs in backticks itself.
   */
  private static final Pattern CODE =
      Pattern.compile(
          "`[^`]+`|(?<![\\w-])(?:-o (?:jsonl?|html|nagios)|--changed (?:keep|repeat)|--[a-z][a-z-]*|-[a-z]\\b|\\$[A-Z_]+|~/[\\w./-]*\\w"
              + "|ID#N|@FILE|TERM=dumb|-(?= ))");

  private static final String INTRODUCTION =
      """
      # sync-diag

      <!-- Generated from the help by CommandReferenceTest. Edit the help text, then run scripts/screens. -->

      `sync-diag` is the command-line tool of agent-sync. Scripts use it to wait for each other at
      [sync points](concepts.md#sync-points), which are barriers across processes. Operators use it to find out why an agent
      is waiting and to repair the wait. Without a subcommand, it lists the sync points and prints statistics.

      This page has the same content as the built-in help. `ID` stands for a sync point, and `ID#N` for its Nth
      [generation](concepts.md#generations). The [reference](reference.md) covers
      [store locations](reference/stores.md#store-locations), [durations](reference.md#durations),
      [output formats](reference.md#output-formats), [environment variables](reference.md#environment-variables) and
      [exit codes](reference.md#exit-codes).
      """;

  private final StringBuilder page = new StringBuilder(INTRODUCTION);

  @Test
  void theReferencePageMatchesTheHelp() throws IOException {
    CommandLine tool = CommandTree.of(Console.ofProcess(), new GlobalOptions());
    page.append("\n## Subcommands\n");
    for (SubcommandGroup group : SubcommandGroup.values()) {
      page.append("\n| ").append(group.title()).append(" | Purpose |\n|---|---|\n");
      SubcommandHelp.subcommands(tool, group)
          .forEach((name, purpose) -> row("[`%1$s`](#%1$s)".formatted(name), purpose));
    }
    paragraph(SubcommandHelp.FLAG_SPELLING);
    page.append("\n## Global options\n");
    paragraph("These options can come before or after any subcommand.");
    table("Option", SubcommandHelp.of(tool).options());
    for (SubcommandGroup group : SubcommandGroup.values()) {
      page.append("\n## ").append(group.title()).append('\n');
      group.in(tool).forEach(this::section);
    }

    if (WRITE) {
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE))
        .as("docs/sync-diag.md is out of date; run scripts/screens")
        .isEqualTo(page.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"as with find -print0.", "run `sh -c 'cat \"$1\" - | wc' sh {}` instead"})
  void theCommandOfAnotherProgramIsLeftWhole(String help) {
    assertThat(markdown(help)).isEqualTo(help);
  }

  @Test
  void everyShortOptionThatThePageMarksIsOneOfTheTools() {
    Set<String> options = new HashSet<>();
    CommandLine tool = CommandTree.of(Console.ofProcess(), new GlobalOptions());
    for (SubcommandGroup group : SubcommandGroup.values()) {
      group.in(tool).forEach(it -> options.addAll(it.getCommandSpec().optionsMap().keySet()));
    }

    assertThat(Page.of("docs/sync-diag.md").spans())
        .filteredOn(span -> span.matches("-\\w+"))
        .isNotEmpty()
        .isSubsetOf(options);
  }

  private void section(CommandLine subcommand) {
    SubcommandHelp help = SubcommandHelp.of(subcommand);
    page.append("\n### ").append(subcommand.getCommandName()).append('\n');
    paragraph(help.description());
    page.append("\n```text\nUsage: ").append(help.synopsis()).append("\n```\n");
    help.notes().forEach(this::paragraph);
    table("Argument", help.arguments());
    table("Option", help.options());
    page.append("\n```sh\n");
    help.examples()
        .forEach((command, meaning) -> page.append("# " + meaning + "\n" + command + "\n"));
    page.append("```\n");
  }

  private void table(String heading, Map<String, String> entries) {
    if (!entries.isEmpty()) {
      page.append("\n| ").append(heading).append(" | Description |\n|---|---|\n");
      entries.forEach((term, meaning) -> row("`" + term.replace(", ", "`, `") + "`", meaning));
    }
  }

  private void row(String term, String meaning) {
    page.append("| ")
        .append(term.replace("|", "\\|"))
        .append(" | ")
        .append(markdown(meaning))
        .append(" |\n");
  }

  /** Appends a paragraph, wrapped at 120 columns, but not within code. */
  private void paragraph(String text) {
    String evenBackticksFollow = "(?=[^`]*+(?:`[^`]*+`[^`]*+)*+$)";
    page.append('\n')
        .append(markdown(text).replaceAll("(.{1,120})(?: " + evenBackticksFollow + "|$)", "$1\n"));
  }

  private static String markdown(String text) {
    return CODE.matcher(text)
        .replaceAll(code -> Matcher.quoteReplacement("`" + code.group().replace("`", "") + "`"));
  }
}
