package io.agentsync.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Tool.Ran;
import io.agentsync.cli.command.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.OptionSpec;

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
        "zzzzzzzz                      | unknown subcommand \"zzzzzzzz\"",
        "statz                         | did you mean: sync-diag stats",
        "--register                    | needs the id of an AGENT",
        "register                      | 'AGENT'",
        "register a!                   | A-Z a-z 0-9",
        "register a --meta colour      | not of the form KEY=VALUE",
        "registry --status busy        | ACTIVE, INACTIVE, SYNCING, ERROR, UNKNOWN",
        "registry --stale-after soon   | 500ms",
        "list --capability c           | list has no option --capability",
        "status a                      | 'STATUS'",
        "status a busy                 | ACTIVE, INACTIVE, SYNCING, ERROR, UNKNOWN",
        "heartbeat a b                 | one argument too many for heartbeat",
        "--stats --registry            | two modes",
        "--list --cleanup              | --list and --cleanup are two modes",
        "--list --list                 | two modes",
        "--list list                   | two modes",
        "list --list                   | list and --list are two modes",
        "list cleanup                  | list and cleanup are two modes",
        "list --diagnose p             | list and --diagnose are two modes",
        "--diagnose p list             | diagnose and list are two modes",
        "-q list --extend p            | list and --extend are two modes",
        "-q force --excuse p b         | force and --excuse are two modes",
        "--store x --run r wait --abort=p | wait and --abort are two modes",
        "-o json --color=never doctor --list | doctor and --list are two modes",
        "--explain                     | needs the ID",
        "--explain --json              | needs the ID",
        "diagnose --all p              | not both",
        "help lst                      | did you mean: sync-diag help list",
        "diagnose a b                  | one argument too many for diagnose",
        "--list=p                      | --list takes no value",
        "force                         | 'ID'",
        "excuse                        | 'ID'",
        "excuse p                      | 'AGENT'",
        "excuse p a!                   | A-Z a-z 0-9",
        "excuse p a b                  | one argument too many for excuse",
        "--excuse                      | needs the ID of a sync point right after it",
        "extend p                      | 'D'",
        "extend p soon                 | \"soon\" is not a duration",
        "cleanup --older-than 5        | needs a unit",
        "extend p 0s                   | An extension of 0s is not possible: use at least 1 ms",
        "extend p 5m 5m                | one argument too many for extend",
        "--extend --force p            | needs the ID",
        "--force p --extend p 5m       | --force and --extend are two modes",
        "extend p 5m --older-than 1d   | it is an option of cleanup",
        "list --dry-run                | it is an option of force, abort",
        "sync p --agent a --loss-grace soon | 7d or 1h30m, or off",
        "sync p --agent a --loss-grace -1s  | \"-1s\" is not a duration",
        "sync p                        | --agent",
        "sync p --agent a --timeout 1s | --timeout needs --with",
        "sync p --agent a --with b --timeout 0s | at least 1 ms",
        "sync p --agent a --quorum 1   | --quorum needs --with",
        "sync p --agent a --with b --quorum 0 | use 1 or more",
        "sync p --agent a --with b --at-least 0 | use 1 or more",
        "sync p --agent a --with b --at-least 3 | use 1 to 2",
        "sync p --agent a --with b --at-least 1 --quorum 1 | Use one of them",
        "sync p --agent a --with b --round 1 | --round needs --run",
        "sync p --agent a --with b --payload {x | --payload needs JSON",
        "sync p --agent a --with b --payload 1e999999999 | too large",
        "sync p --agent a --with b --status bad | OK, FAILED, ABSTAIN",
        "sync p --agent a --with b, c  | --with b,c",
        "sync p --agent a --with ,     | A-Z a-z 0-9",
        "sync p --agent a --with b --payload {\"a\":1,\"a\":2} | Duplicate Object property \"a\"",
        "sync p --agent a --with b --payload 1,2    | (line 1, column 2)",
        "sync p --agent a --with b --payload b.json | or @FILE",
        "sync p --agent a --with b --payload /*x*/1 | comment? (line 1, column 1)",
        "sync p --agent a --with b --payload @      | name a file",
        "sync p --agent a --with b --payload @/no   | /no (No such file",
        "sync p --agent a --with b --payload @/etc  | /etc (Is a directory)",
        "sync p --agent a --with b --payload @/dev/null | this is empty",
        "sync p --agent a --with b --payload @/dev/zero | longer than 1 MiB",
        "sync p --agent a --with b --payload - --payload - | only once",
        "force p --reason --dry-run    | if that is the value, write --reason=--dry-run",
        "--run n! list                 | A-Z a-z 0-9",
        "cleanup --stale-agents=soon   | use 500ms",
        "sync p! --agent a --with b    | A-Z a-z 0-9",
        "sync p --agent a! --with b    | A-Z a-z 0-9",
        "sync p --agent a --with b,c!  | A-Z a-z 0-9",
        "--older-than 7d               | --older-than is an option of cleanup",
        "list --older-than 7d          | it is an option of cleanup",
        "diagnose p --state error      | it is an option of list, cleanup",
        "list --state bogus            | READY, SYNCING, COMPLETED, ERROR",
        "list --sort bogus             | '--sort'",
        "list --limit many             | \"many\" is not a whole number",
        "list --limit 0                | 1 or more",
        "list --agent a!               | A-Z a-z 0-9",
        "sync p --agent a -o jsonl     | -o jsonl is not available for sync",
        "-o jsonl                      | -o jsonl is not available for the overview",
        "--monitor=5                   | --monitor takes no value",
        "monitor --list                | monitor and --list are two modes",
        "list --count 1                | list has no option --count",
        "monitor --count 0             | 1 or more",
        "monitor --interval 1ms        | --interval needs 100ms or more",
        "monitor --monitor-duration 0  | above 0",
        "monitor --monitor-duration x  | \"x\" is not a duration",
        "list -o xml                   | 'xml'",
        "list --json -o plain          | contradict",
        "list --color blue             | 'blue'",
        "list --store a --store b      | only once",
        "cleanup --older-than 7x       | use 500ms, 90s, 5m, 24h, 7d or 1h30m",
        "cleanup --older-than          | --older-than",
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
        .doesNotContain("java", "io.agentsync", "positional", "option option", "PT0");
    Ran nagios = Tool.on(directory).run(("-o nagios " + call).split(" "));
    assertThat(nagios.code()).as("for Nagios").isEqualTo(3);
    assertThat(nagios.lines()).singleElement().asString().startsWith("AGENT-SYNC UNKNOWN: ");
    assertThat(nagios.err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "-h", "help"})
  void theHelpOfTheToolBeginsWithExamples_andFitsATerminal(String call) {
    Ran ran = Tool.in(Map.of()).run(call);
    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEmpty();
    assertThat(ran.lines().get(2)).startsWith("  sync-diag  ");
    assertThat(ran.out()).contains("sync-diag help MODE", "sync-diag help --all");
    assertThat(ran.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
  }

  @Test
  void helpAllHasAllModes_globalOptionsAndExitCodes() {
    Ran ran = Tool.in(Map.of()).run("help", "--all");
    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEmpty();
    for (String mode : Modes.all().keySet()) {
      assertThat(ran.out()).containsPattern("\n  " + mode + " +[A-Z]");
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
    for (String mode : Modes.all().keySet()) {
      Ran ran = Tool.in(Map.of()).run("help", mode);
      assertThat(ran.code()).isZero();
      assertThat(ran.err()).isEmpty();
      assertThat(ran.lines().get(2)).startsWith("  sync-diag " + mode);
      assertThat(ran.out())
          .contains("\nUsage: sync-diag " + mode + " [OPTIONS]")
          .doesNotContain("--store", "\u001b");
      assertThat(ran.lastLine()).endsWith("sync-diag help --all");
      assertThat(ran.lines()).allMatch(line -> line.length() <= 80);
      assertThat(Tool.in(Map.of()).run(mode, "--help")).isEqualTo(ran);
      assertThat(Tool.in(Map.of()).run("-h", mode)).isEqualTo(ran);
    }
  }

  @Test
  void allExamplesInTheHelpAreValidCalls() {
    for (String mode : Modes.all().keySet()) {
      assertThat(examples("help", mode)).isNotEmpty().containsOnly(mode);
    }
    assertThat(examples("--help")).contains("diagnose", "monitor", "sync", "setup");
  }

  /** Returns the modes of the calls in a help. */
  private static List<String> examples(String... help) {
    Pattern example = Pattern.compile("(?m)^  sync-diag ([a-z].+?)(  .*)?$");
    return example
        .matcher(Tool.in(Map.of()).run(help).out())
        .results()
        .map(found -> found.group(1).replace("'running tests'", "x").replace("'", "").split(" "))
        .map(words -> Modes.tool().parseArgs(words).subcommand().commandSpec().name())
        .toList();
  }

  @Test
  void versionNamesToolAndJava() {
    Ran ran = Tool.in(Map.of()).run("-V");
    assertThat(ran.code()).isZero();
    assertThat(ran.lines()).hasSize(2);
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
