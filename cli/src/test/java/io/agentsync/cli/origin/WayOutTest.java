package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.Project.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice of a stop, and the values of {@code --changed} (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class WayOutTest {

  private static final List<String> ABC = List.of("a", "b", "c");

  @TempDir Path directory;
  private Project project;

  @BeforeEach
  void createProject() throws IOException {
    project = new Project(directory);
  }

  private List<String> ask(String version, String... arguments) {
    return Stream.concat(
            Stream.of("sh", project.script("echo " + version + " \"$@\"")), Stream.of(arguments))
        .toList();
  }

  private static List<String> printedLines(Call stop) {
    return stop.err().lines().map(String::strip).filter(it -> it.startsWith("sync-diag ")).toList();
  }

  @Test
  void job16_aStopPrintsTheWholeLine_withTheOptionInItsPlace() {
    project.write("a.md", "");
    String script = ask("old").getLast();
    List<String> line = List.of("fanout", "s", "--files", "a.md", "-P1", "--", "sh", script, "a b");
    project.run(project.tool(), List.of(), line);
    ask("new");

    assertThat(printedLines(project.run(project.tool(), List.of(), line)))
        .containsExactly(
            "sync-diag fanout s --files a.md -P1 --job j --changed keep -- sh %s 'a b'"
                .formatted(script),
            "sync-diag fanout s --files a.md -P1 --job j --changed repeat -- sh %s 'a b'"
                .formatted(script));
  }

  @Test
  void thePrintedLineReplacesAMode_butKeepsTheExemptFiles() throws InterruptedException {
    String file = project.write("draft", "first");
    List<String> command = project.shell("echo second >$1", file);
    project.step("s", command);
    project.edit("draft", "third");

    Call stop = project.step("s", command, "--changed", "repeat", "--changed", "keep=calls");

    assertThat(printedLines(stop))
        .satisfiesExactly(
            it -> assertThat(it).contains(" s --changed 'keep=calls' --job j --changed keep -- "),
            it -> assertThat(it).isEqualTo("sync-diag redo s --job j"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sk-proj-4f9Qx7Lm2Zt8Rb1Vn6Yc", "/dev/fd/63"})
  void aLineWithASecretOrAPipeIsNotPrinted(String key) {
    project.step("s", ask("old", key));

    assertThat(project.step("s", ask("new", key)).err())
        .contains("--changed keep")
        .doesNotContain(key);
  }

  @ParameterizedTest
  @CsvSource({
    "fanout s, --changed keep",
    "fanout s, --changed keep-all",
    "step s, --changed=repeat",
    "exec w --deliver-to s, --changed keep=db",
    "resume, --changed keep"
  })
  void job16_theOptionIsRefusedAtTheEndOfTheCommand(String start, String end) {
    List<String> line =
        Stream.of(
                List.of(start.split(" ", -1)),
                List.of("--"),
                ask("old"),
                List.of(end.split(" ", -1)))
            .flatMap(List::stream)
            .toList();

    Call call = project.run(project.tool(), ABC, line);

    assertThat(call.cost()).isEqualTo("2");
    assertThat(call.err()).contains("at the end of the command");
  }

  @Test
  void aCommandMayHaveItsOwnOptionOfThatName() {
    assertThat(project.step("s", ask("old", "--changed", "main")).code()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "--changed=kept, -q, must be keep",
    "--changed=keep=, -q, must be keep",
    "--changed=keep-all, -q, only fanout",
    "--changed=keep, --changed=repeat, conflicts",
    "--changed=keep=typo.db, --changed=repeat, typo.db"
  })
  void aValueThatCannotBeMeantIsRefused(String one, String other, String error) {
    Call call = project.step("s", ask("old"), one, other);

    assertThat(call.cost()).isEqualTo("2");
    assertThat(call.err()).contains(error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"db", "./db", "link"})
  void job16_keepWithAFileExemptsOnlyThatFile(String name) throws IOException {
    String exempt = "--changed=keep=" + name;
    Files.createSymbolicLink(directory.resolve("link"), Path.of(project.write("db", "1")));
    project.fanout(List.of("a"), ask("old", "{}", "db"));
    project.write("db", "1 2");

    assertThat(
            project
                .fanout(List.of("a", "b"), ask("old", "{}", "db"), exempt, "--changed=repeat")
                .cost())
        .isEqualTo("0 b");
    assertThat(project.fanout(List.of("a", "b"), ask("new", "{}", "db"), exempt).cost())
        .isEqualTo("2");
  }

  private Call onPort(String port, List<String> inputs, String... options) {
    return project.fanout(inputs, project.shell("echo $1$2; [ $2 != 0 ]", "{}", port), options);
  }

  @Test
  void job16_keepAllAcceptsTheResultsOfThePreviousCommand() {
    onPort("1", List.of("a", "b"));

    assertThat(onPort("2", ABC, "--changed=keep-all", "--dry-run").err())
        .contains("2 stored, 1 would");
    assertThat(onPort("2", ABC, "--changed=keep-all").cost()).isEqualTo("0 c");
    Call plain = onPort("2", ABC);
    assertThat(plain.cost()).isEqualTo("0");
    assertThat(plain.out()).isEqualTo("a1\nb1\nc2\n");
  }

  @Test
  void plainKeepDoesNot_andItsNoticeNamesKeepAll() {
    onPort("1", ABC);

    Call call = onPort("2", ABC, "--changed=keep");

    assertThat(call.cost()).isEqualTo("0 a b c");
    assertThat(call.err()).contains("--changed keep-all");
  }

  @Test
  void thePreviousCommandIsTheLastOneWithAnyResult() {
    onPort("1", ABC);
    onPort("2", List.of("a"));
    onPort("2", List.of("b"));
    onPort("0", ABC);

    assertThat(onPort("3", ABC, "--changed=keep-all").out()).isEqualTo("a2\nb2\nc3\n");
  }

  @Test
  void keepAllDoesNotUndoARedo() {
    onPort("1", ABC);
    onPort("2", ABC, "--changed=keep-all");
    project.tool().run("redo", "s", "b");

    assertThat(onPort("2", ABC, "--changed=keep-all").cost()).isEqualTo("0 b");
  }

  @Test
  void keepAllTakesLargeResults_andThoseThatAStopHoldsBack() {
    String large = "yes | head -c 400000";
    project.fanout(ABC, List.of("sh", project.script(large), "{}"));
    String edited = project.script(large + " # edited");
    project.fanout(ABC, List.of("sh", edited, "{}"));

    Call call = project.fanout(ABC, List.of("sh", edited, "{}", "-v"), "--changed=keep-all");

    assertThat(call.cost()).isEqualTo("0");
    assertThat(call.out()).hasSize(1_200_000);
    assertThat(project.isHealthy()).isTrue();
  }

  @Test
  void keepAllRepeatsAnInputWhoseOwnFileHasChanged_andWatchesTheOthers() {
    ABC.forEach(it -> project.write(it + ".txt", it));
    project.fanout(ABC, ask("old", "{}", "{}.txt"));
    project.write("b.txt", "B");
    List<String> moved = ask("old", "{}", "-v", "{}.txt");

    assertThat(project.fanout(ABC, moved, "--changed=keep-all").cost()).isEqualTo("0 b");
    project.write("c.txt", "C");
    assertThat(project.fanout(ABC, moved).cost()).isEqualTo("0 c");
  }

  @Test
  void job16_repeatSaysIfItLeavesResultsThatKeepHasAccepted() {
    project.fanout(ABC, ask("old"));
    assertThat(project.fanout(ABC, ask("old"), "--changed=repeat").err()).isEmpty();
    project.fanout(ABC, ask("new"), "--changed=keep");

    assertThat(project.fanout(ABC, ask("new"), "--changed=repeat").err())
        .contains("3 results", "redo s --job j");
    assertThat(project.fanout(ABC, ask("newer"), "--changed=repeat").err()).isEmpty();
  }
}
