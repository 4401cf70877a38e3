package io.agentsync.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.OptionSpec;

@Tag("needs-time")
class UsageTest {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lsit                          | did you mean: sync-diag list",
        "--lsit                        | unknown option --lsit",
        "--lst                         | did you mean: sync-diag list",
        "list --jsno                   | did you mean: sync-diag list --json",
        "list --outfile=               | --outfile must be followed by a file name",
        "zzzzzzzz                      | unknown subcommand \"zzzzzzzz\"",
        "statz                         | did you mean: sync-diag stats",
        "--register                    | must be followed by an agent ID",
        "register                      | 'AGENT'",
        "register a!                   | A-Z a-z 0-9",
        "register a --meta colour      | not in the form KEY=VALUE",
        "registry --status busy        | ACTIVE, INACTIVE, SYNCING, ERROR, UNKNOWN",
        "registry --stale-after soon   | 500ms",
        "list --capability c           | list has no option --capability",
        "status a                      | 'STATUS'",
        "status a busy                 | ACTIVE, INACTIVE, SYNCING, ERROR, UNKNOWN",
        "heartbeat a b                 | unexpected argument",
        "--stats --registry            | cannot combine the subcommands",
        "--list --cleanup              | cannot combine the subcommands --list and --cleanup",
        "--list --list                 | --list appears twice",
        "--list list                   | the subcommand list appears twice",
        "list --list                   | cannot combine the subcommands list and --list",
        "list cleanup                  | cannot combine the subcommands list and cleanup",
        "list --diagnose p             | cannot combine the subcommands list and --diagnose",
        "--diagnose p list             | cannot combine the subcommands diagnose and list",
        "-q list --extend p            | cannot combine the subcommands list and --extend",
        "-q force --excuse p b         | cannot combine the subcommands force and --excuse",
        "--store x --run r wait --abort=p | cannot combine the subcommands wait and --abort",
        "-o json --color=never doctor --list | cannot combine the subcommands doctor and --list",
        "--explain                     | explain needs the ID",
        "--explain --json              | explain needs the ID",
        "diagnose --all p              | not both",
        "help lst                      | did you mean: sync-diag help list",
        "diagnose a b                  | unexpected argument",
        "--list=p                      | --list does not take a value",
        "force                         | 'ID'",
        "excuse                        | 'ID'",
        "excuse p                      | 'AGENT'",
        "excuse p a!                   | A-Z a-z 0-9",
        "excuse p a b                  | unexpected argument",
        "--excuse                      | must be followed by a sync point ID",
        "extend p                      | missing the DURATION argument",
        "extend p soon                 | \"soon\" is not a duration",
        "cleanup --older-than 5        | needs a unit",
        "extend p 0s                   | An extension of 0s is out of range. Use at least 1ms",
        "extend p 5m 5m                | unexpected argument",
        "--extend --force p            | must be followed by a sync point ID",
        "--force p --extend p 5m       | cannot combine the subcommands --force and --extend",
        "extend p 5m --older-than 1d   | it works with cleanup",
        "list --dry-run                | it works with force, abort, excuse",
        "sync p --agent a --loss-grace soon | 1h30m or 7d, or use off",
        "sync p --agent a --loss-grace -1s  | \"-1s\" is not a duration",
        "sync p                        | --agent",
        "sync p --agent a --timeout 1s | --timeout needs --with",
        "sync p --agent a --with b --timeout 0s | at least 1ms",
        "sync p --agent a --quorum 1   | --quorum needs --with",
        "sync p --agent a --with b --quorum 0 | Use 1 or more",
        "sync p --agent a --with b --at-least 0 | Use 1 or more",
        "sync p --agent a --with b --at-least 3 | from 1 to 2",
        "sync p --agent a --with b --at-least 1 --quorum 1 | cannot be combined",
        "sync p --agent a --with b --round 1 | --round needs --run",
        "sync p --agent a --with b --payload {x | --payload is not valid JSON",
        "sync p --agent a --with b --payload 1e999999999 | too large",
        "sync p --agent a --with b --status bad | OK, FAILED, ABSTAIN",
        "sync p --agent a --with b, c  | --with b,c",
        "sync p --agent a --with ,     | A-Z a-z 0-9",
        "sync p --agent a --with b --payload {\"a\":1,\"a\":2} | duplicate key \"a\"",
        "sync p --agent a --with b --payload 1,2    | (line 1, column 2)",
        "sync p --agent a --with b --payload b.json | or @FILE",
        "sync p --agent a --with b --payload /*x*/1 | comments are not allowed (line 1, column 1)",
        "sync p --agent a --with b --payload @      | file name is missing",
        "sync p --agent a --with b --payload @/no   | /no (No such file",
        "sync p --agent a --with b --payload @/etc  | /etc (Is a directory)",
        "sync p --agent a --with b --payload @/dev/null | input is empty",
        "sync p --agent a --with b --payload @/dev/zero | larger than 1 MiB",
        "sync p --agent a --with b --payload - --payload - | only once",
        "force p --reason --dry-run    | if that is the value, use --reason=--dry-run",
        "--run n! list                 | A-Z a-z 0-9",
        "cleanup --stale-agents=soon   | such as 500ms",
        "sync p! --agent a --with b    | A-Z a-z 0-9",
        "sync p --agent a! --with b    | A-Z a-z 0-9",
        "sync p --agent a --with b,c!  | A-Z a-z 0-9",
        "--older-than 7d               | --older-than needs a subcommand; it works with cleanup",
        "list --older-than 7d          | it works with cleanup",
        "diagnose p --state error      | it works with list, cleanup",
        "list --state bogus            | READY, SYNCING, COMPLETED, ERROR",
        "list --sort bogus             | '--sort'",
        "list --limit many             | \"many\" is not a whole number",
        "list --limit 0                | must be at least 1, but is 0",
        "list --agent a!               | A-Z a-z 0-9",
        "sync p --agent a -o jsonl     | sync does not support -o jsonl",
        "-o jsonl                      | the overview does not support -o jsonl",
        "--monitor=5                   | --monitor does not take a value",
        "monitor --list                | cannot combine the subcommands monitor and --list",
        "list --count 1                | list has no option --count",
        "monitor --count 0             | must be at least 1, but is 0",
        "monitor --interval 1ms        | --interval must be at least 100ms",
        "monitor --monitor-duration 0  | greater than zero",
        "monitor --monitor-duration x  | \"x\" is not a duration",
        "list -o xml                   | 'xml'",
        "list --json -o plain          | --json conflicts with",
        "list --color blue             | 'blue'",
        "list --store a --store b      | only once",
        "cleanup --older-than 7x       | such as 500ms, 90s, 5m, 1h30m or 7d",
        "cleanup --older-than          | --older-than needs a value, as in --older-than=DURATION",
        "register a --meta             | --meta needs a value, as in --meta=KEY=VALUE",
        "list -qx                      | unknown option -x",
        "list --json=x                 | --json does not take a value",
        "-- list                       | the subcommand list must come before --",
        "diagnose p#x                  | invalid generation number",
        "withdraw p --agent a          | withdraw needs a generation number",
        "cleanup --older-than -1s      | --older-than",
        "cleanup --state ready         | COMPLETED, ERROR or both",
        "diagnose p!                   | A-Z a-z 0-9",
        "force p!                      | A-Z a-z 0-9",
      })
  void aMistakeExitsWith2_andOneHelpfulLine(String call, String says) {
    Ran ran = Tool.on(directory).run(call.split(" "));
    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err().lines()).hasSize(1);
    assertThat(ran.err())
        .startsWith("sync-diag: ")
        .contains(says)
        .doesNotContain("java", "io.agentsync", "positional", "option option", "parameter", "PT0");
    Ran nagios = Tool.on(directory).run(("-o nagios " + call).split(" "));
    assertThat(nagios.code()).as("for Nagios").isEqualTo(3);
    assertThat(nagios.lines()).singleElement().asString().startsWith("AGENT-SYNC UNKNOWN: ");
    assertThat(nagios.err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "``           | it is empty",
        "{\"a\":1     | it is incomplete (line 1, column 7)",
        "{a:1}        | keys need double quotes (line 1, column 2)",
        "['a']        | strings need double quotes (line 1, column 2)",
        "[abc]        | unquoted text abc (line 1, column 2)",
        "[NaN]        | unquoted text NaN (line 1, column 5)",
        "{\"a\":1,}   | trailing comma (line 1, column 8)",
        "[1}          | unexpected \"}\" (line 1, column 3)",
        "[1 2]        | unexpected \"2\" (line 1, column 4)",
        "01           | invalid number (line 1, column 2)",
        "+1           | invalid number (line 1, column 2)",
        "{}{}         | extra text after the value (line 1, column 3)",
        "\"\\q\"      | invalid escape sequence (line 1, column 3)",
        "\"a\tb\"     | unescaped line break or control character (line 1, column 3)",
      })
  void invalidJsonIsDescribedWithoutParserJargon(String payload, String problem) {
    assertThat(withPayload(payload)).contains("--payload is not valid JSON: " + problem + "; use");
  }

  @Test
  void jsonBeyondTheLimitsOfTheParserIsDescribedWithoutItsJargon() {
    assertThat(withPayload("[".repeat(2_000))).contains("JSON: it is nested too deeply; use");
    assertThat(withPayload("1".repeat(2_000))).contains("JSON: a number or key is too long; use");
  }

  private String withPayload(String payload) {
    return Tool.on(directory).run("sync", "p", "--agent=a", "--payload=" + payload).err();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "-h", "help"})
  void theHelpOfTheToolHasExamples_andFitsATerminal(String call) {
    Ran ran = Tool.in(Map.of()).run(call);
    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEmpty();
    assertThat(ran.lines().get(0)).contains("barrier");
    assertThat(ran.out()).contains("\nExamples:\n", "sync-diag resume", "sync-diag fanout");
    assertThat(ran.out()).contains("sync-diag help SUBCOMMAND", "sync-diag help --all");
    assertThat(ran.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--list", "--stats", "--monitor", "--diagnose", "--registry", "--cleanup"})
  void theHelpShowsEachOfTheSixFlags(String flag) {
    assertThat(Tool.in(Map.of()).run("--help").out())
        .containsPattern("(?s)\n  " + flag + " .*\nMeeting:");
  }

  @Test
  void theHelpAndTheManualPageGroupTheSubcommandsByPurpose() {
    assertThat(Tool.in(Map.of()).run("--help").out()).containsPattern("\nRepairing: .* abort,");
    assertThat(Tool.in(Map.of()).run("help", "--all").out()).contains("\nRepairing:\n  force ");
    assertThat(Tool.in(Map.of()).run("__complete", "--script=man").out())
        .contains("REPAIRING\n.SS sync\\-diag force ");
  }

  @Test
  void helpAllHasAllModes_globalOptionsAndExitCodes() {
    Ran ran = Tool.in(Map.of()).run("help", "--all");
    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEmpty();
    for (String subcommand : Modes.all().keySet()) {
      assertThat(ran.out()).containsPattern("\n  " + subcommand + " +[A-Z]");
    }
    for (OptionSpec option : Modes.tool().getCommandSpec().options()) {
      assertThat(ran.out()).containsPattern("\n  (-., )?" + option.longestName() + "\\b");
    }
    for (ExitCode each : ExitCode.values()) {
      assertThat(ran.out()).containsPattern("\n  " + each.code() + " +\\S");
    }
    assertThat(ran.lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void theHelpOfEachModeBeginsWithExamples_andOmitsGlobalOptions() {
    for (String subcommand : Modes.all().keySet()) {
      Ran ran = Tool.in(Map.of()).run("help", subcommand);
      assertThat(ran.code()).isZero();
      assertThat(ran.err()).isEmpty();
      assertThat(ran.lines().get(4)).startsWith("Example");
      assertThat(ran.lines().get(6)).startsWith("  sync-diag " + subcommand);
      assertThat(ran.out())
          .contains("\nUsage: sync-diag " + subcommand + " [OPTIONS]")
          .doesNotContain("--store", "\u001b");
      assertThat(ran.lastLine()).endsWith("sync-diag help --all");
      assertThat(ran.lines()).allMatch(line -> line.length() <= 80);
      assertThat(Tool.in(Map.of()).run(subcommand, "--help")).isEqualTo(ran);
      assertThat(Tool.in(Map.of()).run("-h", subcommand)).isEqualTo(ran);
    }
  }

  @Test
  void theHelpListsTheFormatsOfASubcommandThatHasExtraOnes() {
    assertThat(Tool.in(Map.of()).run("help", "stats").out())
        .contains("Output formats (-o): table, plain, json, prometheus, nagios.");
  }

  @Test
  void versionNamesToolAndJava() {
    Ran ran = Tool.in(Map.of()).run("-V");
    assertThat(ran.code()).isZero();
    assertThat(ran.lines().stream().filter(it -> !it.startsWith("Commit "))).hasSize(2);
    assertThat(ran.lines().get(0)).startsWith("sync-diag ");
    assertThat(ran.lines().get(1)).isEqualTo("Java " + System.getProperty("java.version"));
  }

  @Test
  void aFileAndAnUnknownSchemeAreRefusedAsStores() {
    Ran file = Tool.in(Map.of()).run("--store", "/etc/passwd", "list");
    assertThat(file.code()).isEqualTo(4);
    assertThat(file.err()).startsWith("sync-diag: /etc/passwd").contains("is a file");
    Ran unknown = Tool.in(Map.of()).run("--store", "gopher://x", "list");
    assertThat(unknown.code()).isEqualTo(2);
    assertThat(unknown.err()).contains("gopher");
  }
}
