package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.Project.Call;
import io.agentsync.cli.origin.Project.Kind;
import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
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

/** What a stage does after a change depends on who has made it (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class WhoseChangeTest {

  private static final List<String> ABC = List.of("a", "b", "c");

  @TempDir Path directory;
  private Project project;

  @BeforeEach
  void createProject() throws IOException {
    project = new Project(directory);
  }

  /** Returns a command that gets a name as $1, and the file as $2. */
  private List<String> on(String code, String name) {
    return project.shell(code, name, project.path("file.md"));
  }

  private List<String> writing(String name) {
    return on("echo $1 | tee $2", name);
  }

  private List<String> reading(String name) {
    return on("cat $2", name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void job16_aLogThatACommandHasCreatedIsTheStagesOwn_evenIfThatCommandHasFailed(String failing) {
    String outage = project.write("outage", "");
    List<String> command =
        on(": >>$2; [ $1 != %s ] || ! rm %s || ! echo 503 >>$2".formatted(failing, outage), "{}");
    project.fanout(ABC, command, "-P1");
    project.write("file.md", "rotated");

    assertThat(project.fanout(ABC, command).cost()).isEqualTo("0 " + failing);
  }

  @Test
  void anOutputStaysTheStepsOwn_afterItHasRunAgain() throws InterruptedException {
    project.step("s", writing("a"));
    project.edit("file.md", "corrected");
    project.tool().run("redo", "s");
    project.step("s", writing("a"));
    project.edit("file.md", "corrected");

    assertThat(project.step("s", writing("a")).cost()).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void job16_aStepRunsAgainIfAnotherOfItsResultsHasRewrittenItsOutput(boolean existed) {
    if (existed) {
      project.write("file.md", "last night");
    }
    project.step("page", writing("de"));
    project.step("page", writing("fr"));

    assertThat(project.step("page", writing("de")).cost()).isEqualTo("0 de");
    assertThat(project.step("page", writing("de")).cost()).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo $1 >>$2", "printf 'SQLite format 3\\0%s' $1 >$2"})
  void theResultsOfAStepMayShareALogOrADatabase(String code) {
    ABC.forEach(it -> project.step("s", on(code, it)));

    assertThat(ABC)
        .allSatisfy(it -> assertThat(project.step("s", on(code, it)).cost()).isEqualTo("0"));
  }

  @ParameterizedTest
  @CsvSource({"STEP, 0 review", "FANOUT, 2", "EXEC, 2"})
  void job16_onlyAStepFollowsAnEarlierStage(Kind kind, String cost) {
    project.step("draft", writing("old"));
    project.stage(kind, reading("review"));
    project.step("draft", writing("new"));

    assertThat(project.stage(kind, reading("review")).cost()).isEqualTo(cost);
  }

  @ParameterizedTest
  @EnumSource
  void job16_whatALaterStageHasLeftIsNoChange_butAnEditAfterThatIs(Kind kind) throws Exception {
    project.write("file.md", "rough");
    project.stage(kind, reading("review"));
    project.step("revise", writing("polished"));

    assertThat(project.stage(kind, reading("review")).cost()).isEqualTo("0");
    project.edit("file.md", "mine");
    assertThat(project.stage(kind, reading("review")).cost()).isEqualTo("2");
  }

  @ParameterizedTest
  @CsvSource({
    "echo half >$2; false, 2m",
    "echo half >$2; sleep 60, 3s",
    "head -c 5000000 /dev/zero >$2, 2m"
  })
  void aLaterStageCounts_evenIfItHasFailedOrLeftALargeFile(String code, String timeout) {
    project.write("file.md", "rough");
    project.step("review", reading("review"));
    project.step("revise", on(code, "revise"), "--timeout", timeout);

    assertThat(project.step("review", reading("review")).cost()).isEqualTo("0");
  }

  @Test
  void whatTheUserHasKeptIsNotTheWorkOfALaterStage() throws InterruptedException {
    project.write("file.md", "rough");
    project.step("review", reading("review"));
    project.step("revise", writing("polished"));
    project.edit("file.md", "mine");
    project.step("revise", writing("polished"), "--changed=keep");

    assertThat(project.step("review", reading("review")).cost()).isEqualTo("2");
  }

  @Test
  void aLaterStagesCopyOfAFileSaysNothingAboutThatFile() throws InterruptedException {
    project.write("file.md", "old");
    project.step("review", reading("review"));
    project.edit("file.md", "new");
    project.step("save", List.of("cp", project.path("file.md"), project.path("copy.md")));

    assertThat(project.step("review", reading("review")).cost()).isEqualTo("2");
  }

  @Test
  void aTrimKeepsWhoHasWrittenAFile() {
    project.write("file.md", "rough");
    project.fanout(List.of("a"), reading("review"));
    for (String version : ABC) {
      project.run(
          project.tool(),
          List.of(version),
          List.of("fanout", "revise", "sh", "-c", "echo $1 >$0", project.path("file.md")));
    }
    project.run(project.tool(), List.of("a"), List.of("fanout", "revise", "echo"));
    project.run(
        project.tool(),
        List.of("c"),
        List.of("fanout", "revise", "sh", "-c", "echo $1 >$0", project.path("file.md")));

    project.tool().at(Instant.now().plus(Duration.ofDays(31))).run("cleanup", "--older-than=365d");

    assertThat(project.store().resolve("runs/j/jobgathers/revise.jsonl"))
        .content()
        .contains("carry");
    assertThat(project.fanout(List.of("a"), reading("review")).cost()).isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource({"SQLite format 3\\0, 0", "JSON, 2"})
  void job16_someCommandsOfABatchMayWriteADatabase(String header, String cost) {
    project.write("file.md", "");
    List<String> command = on("[ $1 != b ] || printf '%s' >$2".formatted(header), "{}");
    project.fanout(ABC, command, "-P1");

    assertThat(project.fanout(ABC, command).cost()).isEqualTo(cost);
  }

  @Test
  void job16_aCodingAgentMayEditTheFileThatAPlanNames_butTheUserMayNot() throws Exception {
    String file = project.write("app.py", "old");
    List<String> plan = project.shell(":", "plan", "Plan a change of app.py");
    project.step("plan", plan);
    project.step("code", project.shell("echo new >" + file, "code"));

    assertThat(project.step("plan", plan).cost()).isEqualTo("0");
    project.edit("app.py", "mine");
    assertThat(project.step("plan", plan).cost()).isEqualTo("2");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '^',
      value = {"-p, Work on app.py", "-c, agent 'Work on app.py' | jq"})
  void theTasksOfACodingAgentMayBuildOnEachOther(String option, String word) {
    String code = "echo $1 >" + project.path("app.py");
    ABC.forEach(it -> project.step("code", project.shell(code, it, option, word)));

    assertThat(project.step("code", project.shell(code, "a", option, word)).cost()).isEqualTo("0");
  }

  @Test
  void oneRunMayAskForThatPlanAgain() throws Exception {
    String file = project.edit("app.py", "old");
    List<String> plan = project.shell(":", "plan", "Plan a change of app.py");
    project.beginRun();
    project.step("plan", plan);
    project.step("code", project.shell("echo new >" + file, "code"));

    assertThat(project.step("plan", plan).cost()).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStageThatIsAddedInFrontIsAnEarlierOne(boolean interrupted) throws InterruptedException {
    project.edit("file.md", "old");
    project.beginRun();
    project.fanout(ABC, reading("{}"));
    project.beginRun();
    project.step("fetch", writing("new"));
    if (interrupted) {
      project.beginRun();
      project.step("fetch", writing("new"));
    }

    assertThat(project.fanout(ABC, reading("{}")).cost()).isEqualTo("2");
    project.beginRun();
    project.step("fetch", writing("new"));
    assertThat(project.fanout(ABC, reading("{}"), "--changed=repeat").cost()).isEqualTo("0 a b c");
  }

  @Test
  void itIsEarlierForEveryCallOfALoop() {
    project.write("file.md", "old");
    project.beginRun();
    ABC.forEach(it -> project.step("s", project.shell(":", it, "Translate file.md")));
    project.beginRun();
    project.step("fetch", writing("new"));

    assertThat(
            ABC.stream().map(it -> project.step("s", project.shell(":", it, "Translate file.md"))))
        .extracting(Call::cost)
        .containsExactly("0 a", "0 b", "0 c");
  }

  @Test
  void aRunThatSkipsAStageDoesNotChangeTheOrder() throws InterruptedException {
    project.write("file.md", "rough");
    project.beginRun();
    project.step("review", reading("review"));
    project.beginRun();
    project.step("revise", writing("polished"));
    Thread.sleep(30);
    project.beginRun();

    assertThat(project.step("review", reading("review")).cost()).isEqualTo("0");
  }

  @Test
  void aStageThatIsAddedAtTheEndIsALaterOne() throws InterruptedException {
    project.edit("file.md", "rough");
    for (int run = 0; run < 4; run++) {
      Thread.sleep(30);
      project.beginRun();

      assertThat(project.step("review", reading("review")).calls()).hasSize(run == 0 ? 1 : 0);
      if (run > 0) {
        project.step("revise", writing("polished"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"-v, out=file.md", "-c, gen -o file.md"})
  void anOutputIsReplacedEvenIfItIsNamedInsideAWord(String option, String word) {
    String code = "echo $1 >" + project.write("file.md", "last night");
    project.step("page", project.shell(code, "de", option, word));
    project.step("page", project.shell(code, "fr", option, word));

    assertThat(project.step("page", project.shell(code, "de", option, word)).cost())
        .isEqualTo("0 de");
  }

  @Test
  void filesOfOneNameInTwoDirectoriesAreNotConfused() throws IOException {
    for (int run = 0; run < 2; run++) {
      for (String folder : List.of("a", "b")) {
        Tool there = project.tool().inDirectory(Files.createDirectories(directory.resolve(folder)));
        String report = folder + "/report.md";
        List<String> command =
            project.shell("echo made >" + project.path(report), folder, "report.md");

        assertThat(project.stage(there, Kind.STEP, command).calls()).hasSize(1 - run);
        project.write(report, "corrected");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({">, 0 5", ">>, 0"})
  void aLargeFileThatHasGrownMayHaveBeenRewritten(String redirection, String cost) {
    String code = "yes $1 | head -c ${1}000000 " + redirection + "$2";
    project.step("s", on(code, "5"));
    project.step("s", on(code, "6"));

    assertThat(project.step("s", on(code, "5")).cost()).isEqualTo(cost);
  }

  @Test
  void aLargeFileThatAStepHasRewrittenMayBeTouched() throws IOException {
    Path file = Path.of(project.write("file.md", "old"));
    project.step("s", on("head -c 5000000 /dev/zero >$2", "a"));
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));

    assertThat(project.step("s", on("head -c 5000000 /dev/zero >$2", "a")).cost()).isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource({
    "echo new >$2, --changed=repeat, 2 a b c",
    "echo a longer prompt >$2, -q, 2 a b c",
    "echo more >>$2, -q, 0 a b c",
    "echo old >$2, -q, 0 a b c",
    "echo new >$2, --changed=keep, 0 a b c",
    "echo new >$2, --changed=keep=file.md, 0 a b c"
  })
  void job16_aBatchLooksAgainWhenItEnds(String edit, String option, String cost) {
    project.write("file.md", "old\n");
    List<String> command = on("[ $1 != a ] || " + edit, "{}");

    assertThat(project.fanout(ABC, command, "-P1", option).cost()).isEqualTo(cost);
    assertThat(project.fanout(ABC, command, "--changed=keep").cost()).isEqualTo("0");
  }

  @ParameterizedTest
  @EnumSource
  void job16_oneCommandDoesNotProveThatAFileIsItsOutput(Kind kind) throws InterruptedException {
    project.write("file.md", "first");
    project.stage(kind, writing("second"));

    assertThat(project.stage(kind, writing("second")).cost()).isEqualTo("0");
    project.edit("file.md", "third");
    assertThat(project.stage(kind, writing("second"), "--changed=repeat").cost()).isEqualTo("2");
    assertThat(project.stage(kind, writing("second"), "--changed=keep").cost()).isEqualTo("0");
    assertThat(project.stage(kind, writing("second")).cost()).isEqualTo("0");
  }

  @Test
  void norDoParallelCommandsThatHaveSeenOneChange() throws InterruptedException {
    project.write("file.md", "first");
    String code =
        """
        touch $2.$1; until [ -e $2.a ] && [ -e $2.b ] && [ -e $2.c ]; do sleep 0.01; done
        [ $1 != a ] || { echo second >$2; touch $2.saved; }
        until [ -e $2.saved ]; do sleep 0.01; done
        """;
    project.fanout(ABC, on(code, "{}"));
    project.edit("file.md", "third");

    assertThat(project.fanout(ABC, on(code, "{}")).cost()).isEqualTo("2");
  }

  @ParameterizedTest
  @CsvSource({"STEP, 0 edited", "FANOUT, 0", "EXEC, 0"})
  void aRunMayResetAFileThatOneCommandRewrites(Kind kind, String cost) throws InterruptedException {
    project.write("file.md", "template");
    project.stage(kind, writing("edited"));
    project.beginRun();
    project.edit("file.md", "template");

    assertThat(project.stage(kind, writing("edited")).cost()).isEqualTo(cost);
  }
}
