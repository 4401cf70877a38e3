package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import io.agentsync.testing.ShortPath;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shortened, mistyped and confused names of jobs and runs. */
class RunPrefixTest {
  @TempDir(factory = ShortPath.class)
  private Path directory;

  private final ManualTime time = new ManualTime();

  private Tool.Ran run(String line) {
    return Tool.in(
            Map.of("AGENT_SYNC_STORE", directory.toString(), "COLUMNS", "80", "NO_COLOR", "1"))
        .onTerminal()
        .by(time)
        .run((line + " --no-input").split(" "));
  }

  private void given(String kind, String... names) {
    for (String name : names) {
      assertThat(run("arrive p --agent a --with b --" + kind + " " + name).code()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "run"})
  void aUniquePrefixIsEnough_andTheFullNameIsPrinted(String kind) {
    given(kind, "abc-1", "xyz");
    assertThat(run("explain p --" + kind + " ab").err()).contains("Showing " + kind + " abc-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "run"})
  void anExactNameWinsOverLongerOnes(String kind) {
    given(kind, "n1", "n10");
    assertThat(run("explain --" + kind + " n1").out()).contains(" n1 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "run"})
  void anAmbiguousPrefixListsTheCandidates(String kind) {
    given(kind, "n1", "n2");
    Tool.Ran ran = run("explain --" + kind + " n");
    assertThat(ran.code()).isEqualTo(3);
    assertThat(ran.err()).contains("n1, n2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "run"})
  void aPrefixIsFoundInTheHistory(String kind) {
    given(kind, "abc-1");
    run("arrive p --agent b --" + kind + " abc-1");
    run("cleanup --older-than 0s");
    assertThat(run("list -o plain").out()).isEmpty();
    assertThat(run("explain --" + kind + " ab").out()).contains("abc-1", "completed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "run"})
  void aTypoIsCalledUnknown(String kind) {
    given(kind, "nightly");
    Tool.Ran ran = run("explain --" + kind + " nigthly");
    assertThat(ran.code()).isEqualTo(3);
    assertThat(ran.err()).contains("There is no " + kind, "\"nightly\"?");
  }

  @ParameterizedTest
  @CsvSource({"job,run", "run,job"})
  void aReportFindsTheOtherKind(String kind, String typed) {
    given(kind, "abc-1");
    assertThat(run("explain --" + typed + " abc").err())
        .contains(kind + " abc-1, which is not a " + typed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cancel",
        "reopen",
        "abort p",
        "cleanup",
        "diagnose --fix --yes",
        "stats --check",
        "explain --json",
        "list -o plain"
      })
  void writersChecksAndProgramsNeedTheFullName(String command) {
    given("job", "abc-1");
    Tool.Ran ran = run(command + " --job abc");
    assertThat(ran.code()).isEqualTo(3);
    assertThat(ran.err()).contains("abc-1?");
  }

  @ParameterizedTest
  @CsvSource({"list,0", "stats,0", "registry,0", "diagnose,3", "jobs,3"})
  void anUnknownRunIsNamed_butFailsOnlyAVerdict(String command, int code) {
    given("run", "nightly");

    Tool.Ran ran = run(command + " --run nigthly");

    assertThat(ran.code()).isEqualTo(code);
    assertThat(ran.err()).contains("There is no run");
  }

  @Test
  void aNameFromTheEnvironmentIsNoPrefix() {
    given("run", "abc-1");
    Tool tool = Tool.in(Map.of("AGENT_SYNC_STORE", directory.toString(), "AGENT_SYNC_RUN", "abc"));
    assertThat(tool.run("explain").code()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"list --json", "diagnose -o plain", "stats --check"})
  void forProgramsARunThatHasNotBegunIsEmpty(String command) {
    given("run", "abc-1");
    Tool.Ran ran = run(command + " --run abc");
    assertThat(ran.code()).isZero();
    assertThat(ran.out()).doesNotContain("abc-1");
  }
}
