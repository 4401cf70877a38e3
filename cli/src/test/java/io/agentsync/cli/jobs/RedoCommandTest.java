package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code redo} in the job j, whose commands write their names into a file. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class RedoCommandTest {

  @TempDir static Path batchOfPaths;
  @TempDir Path directory;

  @BeforeAll
  static void runTheBatchOfPaths() throws IOException {
    QuickStore.create(batchOfPaths);
    byte[] inputs = "./guide/a.md\nb.md\n./c.md\n././c.md\n".getBytes(StandardCharsets.UTF_8);
    Tool.on(batchOfPaths)
        .reading(new ByteArrayInputStream(inputs), "fanout", "f", "--job=j", "echo");
  }

  @BeforeEach
  void createStore() throws IOException {
    QuickStore.create(directory.resolve("store"));
  }

  private Ran run(String call, String... more) {
    String store = directory.resolve("store").toString();
    return Tool.in(Map.of("AGENT_SYNC_STORE", store, "AGENT_SYNC_JOB", "j"))
        .run(Tool.plus(call.split(" ", -1), more));
  }

  private String record(String word) {
    return "echo %s >>'%s'; echo answer".formatted(word, directory.resolve("calls"));
  }

  private List<String> takeCalls() throws IOException {
    List<String> calls = Files.readAllLines(directory.resolve("calls"));
    Files.writeString(directory.resolve("calls"), "");
    return calls;
  }

  private Ran exec(String worker, String word) {
    return run("exec %s --deliver-to g --stdout -- sh -c".formatted(worker), record(word));
  }

  private void teamWithoutCommands() {
    run("deliver g --agent a");
    run("deliver g --agent b");
    assertThat(run("gather g --agent lead --from a,b").code()).isZero();
  }

  private void team() {
    exec("a", "a");
    exec("b", "b");
    assertThat(run("gather g --agent lead --from a,b").code()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          guide/a.md        | 0 | will repeat ./guide/a.md
          ./guide//a.md     | 0 | will repeat ./guide/a.md
          ./b.md            | 0 | will repeat b.md
          c.md              | 2 | Choose among
          /srv/guide/a.md   | 3 | Did you mean ./guide/a.md?
          a.md              | 3 | Did you mean ./guide/a.md?
          giude/a.md        | 3 | Did you mean ./guide/a.md?
          """)
  void anInputIsFoundByAnEqualPath(String typed, int code, String said) throws IOException {
    RecordedStore.copyTree(batchOfPaths, directory.resolve("store"));

    Ran ran = run("redo f", typed);

    assertThat(ran.out() + ran.err()).contains(said);
    assertThat(ran.code()).isEqualTo(code);
  }

  @Test
  void job13_execRepeatsOnlyTheNamedWorker() throws IOException {
    team();
    takeCalls();
    assertThat(run("redo g b").out()).contains("will repeat b in g, and keep 1 other result");

    team();

    assertThat(takeCalls()).containsExactly("b");
  }

  @Test
  void job13_aBatchRepeatsTheFileThatIsNamed() throws IOException {
    String notes = Files.writeString(directory.resolve("my notes.txt"), "notes").toString();
    String other = Files.writeString(directory.resolve("other.txt"), "other").toString();
    String[] rest = {notes, other, "--", "sh", "-c", record("$(cat)")};
    run("fanout g --files", rest);
    takeCalls();
    run("redo g", notes);

    run("fanout g --files", rest);

    assertThat(takeCalls()).containsExactly("notes");
  }

  /** Runs a batch over the files 1.txt, 2.txt and so on, which have these texts. */
  private void batch(String... texts) throws IOException {
    List<String> rest = new ArrayList<>();
    for (String text : texts) {
      rest.add(Files.writeString(directory.resolve(rest.size() + 1 + ".txt"), text).toString());
    }
    rest.addAll(List.of("--", "tee", "-a", directory.resolve("calls").toString()));
    assertThat(run("fanout g --files", rest.toArray(String[]::new)).code()).isZero();
  }

  @Test
  @Tag("needs-time")
  void job14_aBatchRepeatsTheFileThatHasTheNameNow() throws IOException {
    batch("intro", "body");
    batch("body", "intro");
    takeCalls();
    run("redo g", directory.resolve("2.txt").toString());

    batch("body", "intro");

    assertThat(takeCalls()).containsExactly("intro");
  }

  @Test
  @Tag("needs-time")
  void job14_explainPrefersTheFileThatHasTheNameNow() throws IOException {
    batch("intro", "body");
    batch("body");

    assertThat(run("explain --agent", directory.resolve("1.txt").toString()).code()).isZero();
  }

  @Test
  void job14_waitPrintsTheResultsInTheOrderOfTheInputs() throws IOException {
    batch("intro", "body", "end");
    batch("end", "intro", "body");

    for (String format : List.of("table", "plain", "json")) {
      assertThat(run("wait g -o", format).out())
          .as(format)
          .containsSubsequence("\"end\"", "\"intro\"", "\"body\"");
    }
  }

  private void lines(String... inputs) {
    byte[] text = String.join("\n", inputs).getBytes(StandardCharsets.UTF_8);
    Tool.on(directory.resolve("store"))
        .reading(
            new ByteArrayInputStream(text),
            "fanout",
            "g",
            "--job=j",
            "sh",
            "-c",
            record("$1"),
            "sh");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redo g --dry-run | would lose 3 stored results, including 2 from earlier runs
          redo g           | has lost 3 stored results, including 2 from earlier runs
          redo g --json    | "wind"
          redo g -o plain  | wind
          redo g solar     | will repeat solar in g, and keep 2 other results. Later
          """)
  void job13_theResultsOfEarlierInputsAreCounted(String call, String said) {
    lines("solar", "tides", "wind");
    lines("solar");

    assertThat(run(call).out()).contains(said);
  }

  @Test
  void job13_thePreviewsCommandRepeatsOnlyTheLastRunsInputs() throws IOException {
    String[] few = {"twice", "twice", "-dash", "long".repeat(100)};
    lines(Tool.plus(few, "other"));
    lines(few);
    takeCalls();
    run(run("redo g --dry-run").out().replaceFirst("(?s).*: sync-diag ", "").strip());

    lines(Tool.plus(few, "other"));

    assertThat(takeCalls()).containsExactlyInAnyOrder(few);
  }

  @Test
  void aDryRunChangesNothing() throws IOException {
    team();
    takeCalls();
    assertThat(run("redo g --dry-run").out()).contains("would repeat a, b");

    team();

    assertThat(takeCalls()).isEmpty();
  }

  @Test
  void anUnknownWorkerOrStageExitsWith3() {
    teamWithoutCommands();

    assertThat(List.of(run("redo g c").code(), run("redo h").code())).containsOnly(3);
  }

  @Test
  void job05_aCanceledJobExitsWith1() {
    teamWithoutCommands();
    run("cancel");

    assertThat(run("redo g").code()).isEqualTo(1);
  }

  @Test
  void explainSaysWhoAskedForIt() {
    teamWithoutCommands();
    run("redo g b");

    assertThat(run("explain g").out()).contains(System.getProperty("user.name"), "redo");
  }
}
