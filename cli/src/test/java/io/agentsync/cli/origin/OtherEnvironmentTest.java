package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.Project.Call;
import io.agentsync.cli.origin.Project.Kind;
import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One run of {@code resume} that calls a stage twice (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class OtherEnvironmentTest {

  @TempDir Path directory;
  private Project project;
  private List<String> command;

  @BeforeEach
  void createProject() throws IOException {
    project = new Project(directory);
    command = List.of("sh", project.script("[ \"$1\" != bad ] && echo answer"));
    project.beginRun();
  }

  private Call with(String model, Kind kind, String... options) {
    project.environment.put("MODEL", model);
    return project.stage(kind, command, options);
  }

  @ParameterizedTest
  @EnumSource
  void job16_anotherEnvironmentStopsTheStage_evenWithRepeat(Kind kind) {
    with("small", kind);

    Call call = with("large", kind, "--changed=repeat");

    assertThat(call.code()).isEqualTo(2);
    assertThat(call.calls()).isEmpty();
    assertThat(call.err()).contains("another stage ID", "-- env MODEL=", "--changed keep");
  }

  @ParameterizedTest
  @EnumSource
  void theNextRunReplaysTheFirstCall_andStopsTheSecondAgain(Kind kind) {
    with("small", kind);
    with("large", kind);
    project.beginRun();

    Call first = with("small", kind);

    assertThat(first.code()).isZero();
    assertThat(first.calls()).isEmpty();
    assertThat(with("large", kind).code()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void theEnvironmentOfAnotherRunDoesNotCount(Kind kind) {
    with("small", kind);
    project.beginRun();

    assertThat(with("large", kind).code()).isZero();
  }

  @Test
  void keepLendsTheResults_whichRemainThoseOfTheFirstCall() {
    with("small", Kind.FANOUT);

    assertThat(with("large", Kind.FANOUT, "--changed=keep").out()).isEqualTo("answer\n");
    assertThat(with("small", Kind.FANOUT).code()).isZero();
  }

  @Test
  void oneSharedInputIsEnough() {
    project.fanout(List.of("a", "b"), command);
    project.environment.put("MODEL", "large");

    assertThat(project.fanout(List.of("b", "c"), command).err()).contains("1 stored result");
  }

  @Test
  void aStageThatHasFailedMayBeRetriedWithAnotherEnvironment() {
    project.fanout(List.of("a", "bad"), command);
    project.environment.put("ATTEMPT", "2");

    assertThat(project.fanout(List.of("a", "bad"), command).calls()).containsExactly("bad");
  }

  @ParameterizedTest
  @EnumSource
  void job16_anotherDirectoryStopsTheStage_evenInANamedStore(Kind kind) throws IOException {
    with("small", kind);
    Tool web = project.tool().inDirectory(Files.createDirectory(directory.resolve("web")));

    Call call = project.stage(web, kind, command, "--changed=repeat");

    assertThat(call.cost()).isEqualTo("2");
    assertThat(call.err()).contains("in another directory", "another stage ID");
  }

  @ParameterizedTest
  @CsvSource({"API_TOKEN, true, 0", "API_TOKEN, false, 2", "MODEL, true, 2", "TOKEN_FILE, true, 2"})
  void job16_onlyASecretMayDiffer_andOnlyAfterAFailure(String name, boolean fails, String cost) {
    project.environment.put(name, "first-value");
    project.step("plan", command);
    project.step("write", List.of(fails ? "false" : "true"));
    project.environment.put(name, "second-value");

    assertThat(project.step("plan", command).cost()).isEqualTo(cost);
  }

  @Test
  void neitherAnEarlierFailureNorAStopLetsASecretDiffer() {
    project.step("probe", List.of("false"));
    for (String token : List.of("first-value", "second-value")) {
      project.environment.put("API_TOKEN", token);
      project.step("plan", command);
    }

    assertThat(project.step("plan", command).cost()).isEqualTo("2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "_",
        "SHLVL",
        "PWD",
        "OLDPWD",
        "AGENT_SYNC_AGENT",
        "PARALLEL_PID",
        "BASH_FUNC_f%%"
      })
  void whatIsSetForEachCallIsIgnored(String name) {
    with("small", Kind.STEP);
    project.environment.put(name, "2");

    assertThat(with("small", Kind.STEP).code()).isZero();
  }

  @Test
  void noVariableIsStored() throws IOException {
    project.environment.put("HUNTER", "hunter2");
    with("small", Kind.STEP);

    assertThat(Files.readString(project.store().resolve("runs/j/jobgathers/s.jsonl")))
        .contains("environment")
        .doesNotContainIgnoringCase("hunter");
  }

  @Test
  void aCleanupDeletesTheCallsOfOldReplays() throws IOException {
    with("small", Kind.FANOUT);
    project.beginRun();
    with("small", Kind.FANOUT);

    project.tool().at(Instant.now().plus(Duration.ofDays(31))).run("cleanup", "--older-than=365d");

    assertThat(Files.readString(project.store().resolve("runs/j/jobgathers/s.jsonl")))
        .contains("answer")
        .doesNotContain("environment");
  }
}
