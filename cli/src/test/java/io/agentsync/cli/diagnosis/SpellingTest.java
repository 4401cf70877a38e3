package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Both spellings of each subcommand have the same output, byte for byte. */
class SpellingTest {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "list, 0, stuck",
    "stats, 0, GENERATIONS",
    "monitor --count 1, 0, stuck",
    "diagnose late, 1, TIMED_OUT",
    "registry, 0, tester",
    "cleanup --older-than 0s --dry-run, 0, done",
  })
  void eachOfTheSixFlagsRunsItsSubcommand(String call, int code, String shown) {
    try (TestStore points = new TestStore(directory)) {
      points.completed("done").timedOut("late").waiting("stuck");
      points.synchronizer().registry().registerUnattended("tester", "", List.of());
      Tool tool = Tool.on(directory).at(Instant.now());

      Ran asFlag = tool.run(("--" + call).split(" "));

      assertThat(asFlag.code()).as(asFlag.err()).isEqualTo(code);
      assertThat(asFlag.out()).contains(shown);
      assertThat(asFlag).isEqualTo(tool.run(call.split(" ")));
    }
  }

  @Tag("needs-time")
  @ParameterizedTest
  @CsvSource({
    "list, --list",
    "jobs, --jobs",
    "list --json, --json --list",
    "list -o plain --state error, --state error --list -o plain",
    "list --limit 1 -q, -q --limit=1 --list",
    "diagnose late, --diagnose late",
    "diagnose late --json, --diagnose=late --json",
    "--json diagnose late, --json --diagnose late",
    "diagnose nothere, --diagnose=nothere",
    "diagnose --all -o plain, --diagnose --all -o plain",
    "diagnose --all --json, --all --json --diagnose",
    "explain, --explain --nothing",
    "monitor --count 1 -q, -q --count 1 --monitor",
    "monitor --help, --monitor --help",
    "cleanup --dry-run --older-than 0s, --older-than 0s --cleanup --dry-run",
    "cleanup --older-than 7d -q --dry-run, --cleanup --older-than 7d -q --dry-run",
    "force stuck --dry-run --json, --dry-run --json --force stuck",
    "abort stuck --dry-run, --abort=stuck --dry-run",
    "abort late, --abort late",
    "cancel --job j, --job j --cancel",
    "resume --job j --json, --json --job j --resume",
    "phases ! --agent a --with b true -x, --agent a --phases=! --with b true -x",
    "step ! --job j true -x, --job j --step=! true -x",
    "fanout ! --job j true -x, --job j --fanout=! true -x",
    "fanout f --job j --files nothere -- true, --job j --fanout f --files nothere -- true",
    "reopen g --job list, --job list --reopen=g",
    "redo g --job list, --job list --redo=g",
    "excuse stuck b --dry-run --json, --json --excuse stuck b --dry-run",
    "excuse stuck b --dry-run, --dry-run --excuse=stuck b",
    "excuse stuck a, --excuse stuck a",
    "excuse stuck b --dry-run, --dry-run b --excuse=stuck",
    "wait done --json, --wait=done --json",
    "wait nothere --timeout 1ms -q, --timeout 1ms -q --wait nothere",
    "explain late -o plain, -o plain --explain=late",
    "explain stuck --json, --explain stuck --json",
    "doctor --help, --doctor --help",
    "doctor --strict --all, --doctor --strict --all",
    "register x --role r --capability c, --role r --capability c --register=x",
    "heartbeat ! -o plain, -o plain --heartbeat=!",
    "--run r list, --list --run r",
    "--run list diagnose late, --run list --diagnose late",
    "extend late 5m, --extend=late 5m",
    "extend stuck 5m --dry-run -q, -q --extend stuck 5m --dry-run",
    "extend stuck, --extend stuck",
    "sync p --agent !, --sync p --agent !",
    "arrive p --agent !, --arrive p --agent !",
    "deliver p --agent !, --deliver p --agent !",
    "gather p --agent a, --gather=p --agent a",
    "withdraw p#1 --agent a, --withdraw=p#1 --agent a",
    "stats --json, --json --stats",
    "stats --check, --check --stats",
    "registry --capability review -o plain, -o plain --capability review --registry",
    "registry --status active --json, --registry --status active --json",
    "registry --status error, --status=error --registry",
    "exec ! true, --exec ! true",
    "mcp --help, --mcp --help",
    "setup codex --dry-run, --setup codex --dry-run",
    "heartbeat nobody, --heartbeat nobody",
    "deregister nobody, --deregister=nobody",
    "register !, --register !",
    "register x, --register x",
    "explain late, --explain late",
    "explain done --json, --json --explain=done",
    "wait done -o plain, --wait done -o plain",
    "wait late, --wait=late",
    "doctor --help, --doctor --help",
    "-h doctor, -h --doctor",
    "--help force, --help --force stuck",
    "-V list, -V --list",
    "list --help, --list --help",
    "list --bogus, --list --bogus",
  })
  void bothSpellingsHaveTheSameOutputAndCode(String word, String flag) {
    try (TestStore points = new TestStore(directory)) {
      points.completed("done").timedOut("late").ready("declared").waiting("stuck");
      points.synchronizer().registry().registerUnattended("x", "", List.of("review"));
      Tool tool = Tool.on(directory).at(Instant.now());
      Ran asWord = tool.run(word.split(" "));
      if (word.startsWith("register x")) {
        // The output depends on the registration that is replaced.
        points.synchronizer().registry().registerUnattended("x", "", List.of("review"));
      }
      Ran asFlag = tool.run(flag.split(" "));
      assertThat(asFlag.code()).isEqualTo(asWord.code());
      assertThat(asFlag.out()).isEqualTo(asWord.out());
      assertThat(asWord.out() + asWord.err()).isNotEmpty();
      if (!flag.endsWith("--nothing")) {
        assertThat(asFlag.err()).isEqualTo(asWord.err());
      }
    }
  }

  @Test
  void everyModeHasBothSpellings() throws NoSuchMethodException {
    String[] tried =
        SpellingTest.class
            .getDeclaredMethod("bothSpellingsHaveTheSameOutputAndCode", String.class, String.class)
            .getAnnotation(CsvSource.class)
            .value();
    Map<String, CommandLine> spellings = Modes.tool().getSubcommands();
    for (String subcommand : Modes.all().keySet()) {
      if (!subcommand.equals("status")) {
        assertThat(spellings).containsKeys(subcommand, "--" + subcommand);
        assertThat(tried)
            .as(subcommand)
            .anyMatch(
                row -> row.matches("(.* )?" + subcommand + "\\b.*,.* --" + subcommand + "\\b.*"));
      }
    }
    // An option has the same name.
    assertThat(spellings).doesNotContainKey("--status");
  }
}
