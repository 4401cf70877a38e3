package io.agentsync.cli.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Modes;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The completion of shells, and the manual page. */
class CompletionTest {

  private static final Path SCRIPT =
      Path.of("..", "scripts", "sync-diag-completion.bash").toAbsolutePath().normalize();

  @TempDir Path directory;

  @Test
  void theScriptIsCurrent() throws IOException {
    String made = Tool.in(Map.of()).run("__complete", "--script").out();
    assertThat(Files.readString(SCRIPT))
        .as("regenerate it: scripts/sync-diag __complete --script > %s", SCRIPT)
        .isEqualTo(made);
  }

  @Test
  void theScriptIsCleanBash() throws Exception {
    assertThat(bash("bash", "-n", SCRIPT.toString())).isEmpty();
  }

  @Test
  void idsArePrintedOnePerLine() throws IOException {
    try (TestStore points = new TestStore(directory)) {
      points.ready("a:b").unreadable("broken");
      Tool.Ran ran = Tool.on(directory).run("__complete");
      assertThat(ran.code()).isZero();
      assertThat(ran.lines()).containsExactly("a:b", "broken");
    }
    assertThat(Tool.in(Map.of()).run("--help").out()).doesNotContain("__complete");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'sync-diag li'                  | list",
        "'sync-diag --js'                | --json",
        "'sync-diag list --st'           | '--state --store'",
        "'sync-diag list --state SY'     | SYNCING",
        "'sync-diag list -o pro'         | prometheus",
        "'sync-diag --color=al'          | always",
        "'sync-diag diagnose al'         | alpha",
        "'sync-diag --diagnose al'       | alpha",
        "'sync-diag --store x force be'  | beta",
        "'sync-diag wait '               | 'alpha beta'",
        "'sync-diag sync p --agent '     | ''",
      })
  void bashCompletesWhatFits(String typed, String offered) throws Exception {
    assertThat(offers("sync-diag() { printf 'alpha\\nbeta\\n'; }", typed)).isEqualTo(offered);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sync-diag --store My\\ Übung diagnose ",
        "sync-diag --store \"My Übung\" diagnose ",
        "sync-diag --store \"My Übung\" --diagnose ",
        "sync-diag --store ~/My\\ Übung diagnose ",
      })
  void bashFindsTheIdsOfAStoreWithABlankInItsName(String typed) throws Exception {
    String fake = "HOME=/home; sync-diag() { printf '%s' \"$2\" | tr ' ' _; }";
    assertThat(offers(fake, typed)).isIn("My_Übung", "/home/My_Übung");
  }

  @Test
  void bashItselfCompletesDirectories() throws Exception {
    String fake = "compopt() { [[ $* == \"-o dirnames\" ]] && COMPREPLY=(asked); }";
    assertThat(offers(fake, "sync-diag --store My\\ Sto")).isEqualTo("asked");
  }

  @ParameterizedTest
  @CsvSource({
    "sync-diag fanout f --files do, asked",
    "sync-diag fanout f --files a.txt do, asked",
    "sync-diag fanout f --files a.txt --time, --timeout",
    "sync-diag fanout f --files a.txt -P 2 do, ''",
  })
  void bashItselfCompletesTheFilesOfABatch(String typed, String offered) throws Exception {
    String fake = "compopt() { [[ $* == \"-o default\" ]] && COMPREPLY=(asked); }";
    assertThat(offers(fake, typed)).isEqualTo(offered);
  }

  /** Returns what bash offers after a tab. */
  private static String offers(String fake, String typed) throws Exception {
    String script =
        """
        enable -n mapfile readarray compopt 2>/dev/null # which bash 3.2 lacks
        source '%s'
        %s
        COMP_LINE='%s'; COMP_POINT=${#COMP_LINE}
        _sync_diag
        printf '%%s\\n' "${COMPREPLY[@]}" | sort
        """
            .formatted(SCRIPT, fake, typed);
    return bash("bash", "-c", script).strip().replace('\n', ' ');
  }

  @ParameterizedTest
  @CsvSource({"zsh, --stale-agents", "fish, stale-agents", "man, stale\\-agents"})
  void theFilesForOtherShellsAndForManHaveAllModesAndOptions(String kind, String option) {
    String made = Tool.in(Map.of()).run("__complete", "--script=" + kind).out();
    assertThat(made)
        .contains(option)
        .contains(Modes.all().keySet())
        .doesNotContain("-CANDIDATES", "DEFAULT-");
  }

  @ParameterizedTest
  @ValueSource(strings = {"zsh", "fish"})
  void completionMenusShowOnlyTheFirstSentenceOfAnOption(String shell) {
    assertThat(Tool.in(Map.of()).run("__complete", "--script=" + shell).out())
        .contains("Continue as soon as N agents have arrived")
        .doesNotContain("Every agent must use the same quorum");
  }

  @ParameterizedTest
  @ValueSource(strings = {"zsh", "fish"})
  void otherShellsAcceptTheirScript(String shell) throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin", shell)), "needs " + shell);
    Path script = directory.resolve("script");
    Files.writeString(script, Tool.in(Map.of()).run("__complete", "--script=" + shell).out());
    assertThat(bash(shell, "-n", script.toString())).isEmpty();
  }

  private static String bash(String... command) throws Exception {
    Process process = new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(out).isZero();
    return out;
  }
}
