package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.Project.Call;
import io.agentsync.cli.origin.Project.Kind;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a stage does after a file on its command line has changed (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class ChangedFilesTest {

  private static final List<String> ABC = List.of("a", "b", "c");

  @TempDir Path directory;
  private Project project;

  @BeforeEach
  void createProject() throws IOException {
    project = new Project(directory);
  }

  private List<String> ask(String version) {
    return List.of("sh", project.script("echo " + version + " \"$1\""));
  }

  private void stop(Kind kind) {
    project.stage(kind, ask("old"));
    assertThat(project.stage(kind, ask("new")).code()).isEqualTo(2);
  }

  private static void assertFree(Call call) {
    assertThat(call.code()).as(call.err()).isZero();
    assertThat(call.calls()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void job16_anEditStopsTheStage_beforeAnyCall(Kind kind) {
    project.stage(kind, ask("old"));

    Call call = project.stage(kind, ask("new"));

    assertThat(call.code()).isEqualTo(2);
    assertThat(call.calls()).isEmpty();
    assertThat(call.out()).isEmpty();
    assertThat(call.err())
        .contains("ask.sh has changed", "1 stored result", "--changed keep", "--changed repeat");
  }

  @ParameterizedTest
  @EnumSource
  void job16_aStopFailsTheJob(Kind kind) {
    stop(kind);

    assertThat(project.tool().run("jobs", "-o", "plain", "--outcome=failed").out()).isNotEmpty();
    assertThat(project.isHealthy()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void job16_keepAcceptsTheResults_soTheNextPlainRunIsSilent(Kind kind) {
    stop(kind);

    assertFree(project.stage(kind, ask("new"), "--changed=keep"));
    assertFree(project.stage(kind, ask("new")));
    assertThat(project.isHealthy()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void keepAcceptsOnlyOneEdit(Kind kind) {
    project.stage(kind, ask("old"));
    project.stage(kind, ask("new"), "--changed=keep");

    assertThat(project.stage(kind, ask("newer")).code()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void job16_repeatRunsTheCommandOnce(Kind kind) {
    stop(kind);

    assertThat(project.stage(kind, ask("new"), "--changed=repeat").calls()).hasSize(1);
    assertFree(project.stage(kind, ask("new"), "--changed=repeat"));
    assertThat(project.isHealthy()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void undoingTheEditClearsTheStop(Kind kind) {
    stop(kind);

    assertFree(project.stage(kind, ask("old")));
    assertThat(project.isHealthy()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void resumeDoesNotClearTheStop(Kind kind) {
    stop(kind);

    project.tool().run("resume");

    assertThat(project.stage(kind, ask("new")).code()).isEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource
  void redoClearsTheStop(Kind kind) {
    stop(kind);

    assertThat(project.tool().run("redo", "s").code()).isZero();

    assertThat(project.stage(kind, ask("new")).calls()).hasSize(1);
  }

  @Test
  void redoClearsTheStopOnlyForWhatItNames() {
    project.fanout(ABC, ask("old"));
    project.fanout(ABC, ask("new"));

    project.tool().run("redo", "s", "b");

    assertThat(project.fanout(ABC, ask("new")).err()).contains("2 stored results");
    assertThat(project.fanout(ABC, ask("new"), "--changed=keep").out())
        .isEqualTo("old a\nnew b\nold c\n");
  }

  @Test
  void aMinimumDoesNotTurnAStopIntoASuccess() {
    project.fanout(List.of("a"), ask("old"));
    project.fanout(List.of("b"), ask("new"));

    Call call = project.fanout(List.of("a", "b"), ask("new"), "--at-least=1");

    assertThat(call.code()).isEqualTo(2);
    assertThat(project.isHealthy()).isFalse();
  }

  @Test
  void anObserverDoesNotGetAResultThatIsHeldBack() {
    stop(Kind.FANOUT);

    Ran ran = project.tool().run("wait", "s", "--json");

    assertThat(ran.code()).isOne();
    assertThat(ran.json().get("results")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"STEP", "FANOUT"})
  void aLargeResultSurvivesAStop(Kind kind) {
    String large = "yes | head -c 400000";
    project.stage(kind, List.of("sh", project.script(large)));
    List<String> edited = List.of("sh", project.script(large + " # edited"));
    assertThat(project.stage(kind, edited).code()).isEqualTo(2);

    assertThat(project.stage(kind, edited, "--changed=keep").out()).hasSize(400_000);
  }

  @Test
  void aDryRunShowsTheStop_andDoesNotRecordIt() {
    project.fanout(ABC, ask("old"));

    Call call = project.fanout(ABC, ask("new"), "--dry-run");

    assertThat(call.code()).isEqualTo(2);
    assertThat(call.err()).contains("3 stored results");
    assertThat(project.isHealthy()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"keep: 3 stored, 0 would run", "repeat: 0 stored, 3 would run"})
  void aDryRunShowsTheEffectOfTheOption_andChangesNothing(String row) {
    String[] parts = row.split(": ", -1);
    project.fanout(ABC, ask("old"));

    assertThat(project.fanout(ABC, ask("new"), "--dry-run", "--changed", parts[0]).err())
        .contains(parts[1]);
    assertThat(project.fanout(ABC, ask("new")).err()).contains("3 stored results");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--prompt=", "-prompt="})
  void aFileCountsAsAWordOrAsTheValueOfAnOption(String option) {
    List<String> command = List.of("echo", option + "prompt.txt");
    project.write("prompt.txt", "short");
    project.stage(Kind.STEP, command);
    project.write("prompt.txt", "long");

    assertThat(project.stage(Kind.STEP, command).err()).contains(" prompt.txt has changed");
  }

  @Test
  void eachOfThousandsOfFilesCounts() {
    List<String> command = new ArrayList<>(List.of("true"));
    for (int i = 0; i < 12_000; i++) {
      project.write("f" + i, "");
      command.add("f" + i);
    }
    assertThat(project.stage(Kind.STEP, command).code()).isZero();
    project.write("f11999", "edited");

    assertThat(project.stage(Kind.STEP, command).err()).contains("f11999 has changed");
  }

  @Test
  void anInputWhoseOwnFileHasChangedRunsAgain_evenWithKeep() {
    ABC.forEach(it -> project.write(it + ".txt", it));
    List<String> command =
        List.of("sh", project.script("cat \"$2\""), "{}", project.directory + "/{}.txt");
    project.fanout(ABC, command);
    project.write("b.txt", "B");

    Call call = project.fanout(ABC, command, "--changed=keep");

    assertThat(call.calls()).containsExactly("b");
    assertThat(call.out()).isEqualTo("a\nB\nc\n");
  }

  @ParameterizedTest
  @EnumSource
  void aLogIsNotAnInput(Kind kind) {
    String log = project.write("run.log", "");
    List<String> command = List.of("sh", project.script("echo called | tee -a \"$1\""), log);
    project.stage(kind, command);
    project.write("run.log", "a note");

    assertFree(project.stage(kind, command));
  }

  @Test
  void aFileThatEachQuickCommandOverwritesIsNotAnInput() {
    List<String> inputs = IntStream.range(100, 200).mapToObj(String::valueOf).toList();
    List<String> command =
        List.of("sh", "-c", "echo $1 | tee $0", project.directory.resolve("last").toString());
    project.fanout(inputs, command, "-P1");
    project.write("last", "a note");

    assertFree(project.fanout(inputs, command));
  }

  @Test
  void anOutputThatWasCorrectedByHandIsNotOverwritten() {
    List<String> command =
        List.of(
            "sh", project.script("echo made | tee \"$2\""), "{}", project.directory + "/{}.out");
    project.fanout(ABC, command);
    project.write("b.out", "corrected");

    assertFree(project.fanout(ABC, command, "--changed=repeat"));
  }

  @Test
  void afterAnEditDuringTheBatch_onlyTheEarlierResultsAreOutdated() {
    String prompt = project.write("prompt.txt", "old\n");
    String code = "cat \"$2\"; case $1 in b) echo new >\"$2\"; esac";
    List<String> command = List.of("sh", project.script(code), "{}", prompt);
    project.fanout(ABC, command, "-P1");

    assertThat(project.fanout(ABC, command, "--changed=repeat", "-P1").calls())
        .containsExactly("a", "b");
  }

  @Test
  void aFileThatIsOnlyTouchedHasNotChanged() throws IOException {
    List<String> command = ask("old");
    project.fanout(ABC, command);
    Files.setLastModifiedTime(Path.of(command.get(1)), FileTime.fromMillis(0));

    assertFree(project.fanout(ABC, command));
  }

  @Test
  void aCommandThatOnlyChangesTheModeOfAFileHasNotWrittenIt() {
    List<String> command = List.of("chmod", "700", project.write("prompt.txt", "old"));
    project.stage(Kind.STEP, command);
    project.write("prompt.txt", "new");

    assertThat(project.stage(Kind.STEP, command).code()).isEqualTo(2);
  }

  @Test
  void aFileThatIsGoneHasNotChanged() throws IOException {
    List<String> command = ask("old");
    project.fanout(ABC, command);
    Files.delete(Path.of(command.get(1)));

    assertFree(project.fanout(ABC, command));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/usr/bin:", ".:/usr/bin"})
  void aScriptInTheWorkingDirectoryCounts_evenIfThatIsOnThePath(String path) throws IOException {
    project.environment.put("PATH", path);
    Checkout.makeExecutable(Path.of(project.script("echo old")));
    project.stage(Kind.STEP, List.of(project.script("echo old")));

    assertThat(project.stage(Kind.STEP, List.of(project.script("echo new"))).code()).isEqualTo(2);
  }

  @Test
  void aFileWithTheNameOfTheProgramIsNotAnInput() {
    project.write("echo", "old");
    project.stage(Kind.STEP, List.of("echo", "hello"));
    project.write("echo", "new");

    assertFree(project.stage(Kind.STEP, List.of("echo", "hello")));
  }

  @Test
  void aFileOfTheKernelIsNotAnInput() {
    List<String> command = List.of("echo", "/proc/self/stat", "/proc/uptime");
    project.stage(Kind.STEP, command);

    assertFree(project.stage(Kind.STEP, command));
  }

  @ParameterizedTest
  @ValueSource(strings = {"exec w --changed keep -- true", "resume --changed keep"})
  void theOptionIsRefusedWhereItWouldHaveNoEffect(String line) {
    Ran ran = project.tool().run(line.split(" ", -1));

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains("--changed needs");
  }
}
