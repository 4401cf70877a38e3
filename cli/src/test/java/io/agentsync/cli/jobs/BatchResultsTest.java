package io.agentsync.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.AnswerSchema;
import io.agentsync.cli.testing.RecordedStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How the results of the batch f are matched with its inputs. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
@Tag("needs-time")
class BatchResultsTest {

  private static final String ECHO = "echo \"$1\"";

  @TempDir Path directory;

  private Tool tool() {
    String store = directory.resolve("store").toString();
    return Tool.in(Map.of("AGENT_SYNC_STORE", store, "AGENT_SYNC_JOB", "j")).inDirectory(directory);
  }

  private Ran batch(String input, String script, String... options) {
    String[] start = Tool.plus(new String[] {"fanout", "f"}, options);
    return tool()
        .reading(
            new ByteArrayInputStream(input.getBytes(UTF_8)),
            Tool.plus(start, "--", "sh", "-c", script, "sh"));
  }

  @Test
  void eachJsonLineHasThePositionOfItsInput() {
    batch("9\n10", ECHO);
    assertThat(batch("pear\n9\n10\n9", ECHO, "-o", "jsonl").lines())
        .map(JsonMapper.shared()::readTree)
        .filteredOn(line -> line.has("input"))
        .map(line -> line.get("position") + " " + line.get("input").asString())
        .containsExactlyInAnyOrder("1 pear", "2 9", "3 10", "4 9");
  }

  @ParameterizedTest
  @CsvSource({
    "a;;b, row 2 is blank",
    ";a;b, row 1 is blank",
    "a;empty;b, no line for 1 input",
    "a;bad;b, no line for 1 input",
    "a;two;b, several lines for 1 input"
  })
  void aNoteSaysWhyTheLinesDoNotMatch(String rows, String why) {
    String script = "case $1 in empty) ;; bad) exit 1 ;; two) echo; echo ;; *) echo x ;; esac";
    assertThat(batch(rows.replace(';', '\n'), script, "--at-least", "2").err())
        .contains(why)
        .containsOnlyOnce("use -o jsonl");
  }

  @Test
  void blankRowsAtTheEndShiftNothing() {
    assertThat(batch("a\nb\n\n\n", ECHO).err()).isEmpty();
  }

  @Test
  void resultsOfSeveralLinesAreNoTable() {
    assertThat(batch("a\n\nb\n", "echo x; echo y").err()).isEmpty();
  }

  @Test
  void aReplayHasNoNoteOnItsLines() {
    batch("a\n\nb\n", ECHO);
    assertThat(batch("a\n\nb\n", ECHO).err()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-q", "--json"})
  void anOptionSilencesTheNoteOnLines(String option) {
    assertThat(batch("a\n\nb\n", ECHO, option).err()).isEmpty();
  }

  @Test
  void aTrialSaysHowManyFilesItHasDeleted() {
    batch("a\nb\nc", ECHO, "--results-dir", "out");
    assertThat(batch("a", "echo new", "--results-dir", "out").err())
        .contains("deleted 2 files", "stay stored");
  }

  @Test
  void theEarlierCommandRestoresDeletedFilesWithoutWork() {
    String onlyOnce = "mkdir '%s'/\"$1\" && echo old".formatted(directory);
    batch("a\nb", onlyOnce, "--results-dir", "out");
    batch("a", "echo new", "--results-dir", "out");
    batch("a\nb", onlyOnce, "--results-dir", "out");
    assertThat(directory.resolve("out/b.txt")).hasContent("old");
  }

  @ParameterizedTest
  @ValueSource(strings = {"j", "other"})
  void aRunWithoutInputsLeavesTheFiles(String job) {
    batch("a", ECHO, "--results-dir", "out");
    batch("", ECHO, "--results-dir", "out", "--job", job);
    assertThat(directory.resolve("out/a.txt")).hasContent("a");
  }

  @Test
  void anotherJobsFileIsHidden_withoutReplacingABackup() {
    for (String night : List.of("1", "2")) {
      batch("a", "echo " + night, "--results-dir", "out", "--job", "first" + night);
      batch("b", ECHO, "--results-dir", "out", "--job", "second" + night);
    }
    assertThat(directory.resolve("out/.agent-sync-backups/a.txt.bak")).hasContent("1");
    assertThat(directory.resolve("out/.agent-sync-backups/a.txt.bak2")).hasContent("2");
  }

  @Test
  void jobsThatTakeTurnsDoNotPileUpBackups() {
    for (int turn = 0; turn < 3; turn++) {
      batch("a", ECHO, "--results-dir", "out", "--job", "first");
      batch("b", ECHO, "--results-dir", "out", "--job", "second");
    }
    assertThat(visibleIn("out")).containsExactly("b.txt");
    assertThat(visibleIn("out/.agent-sync-backups"))
        .containsExactlyInAnyOrder("a.txt.bak", "b.txt.bak");
  }

  private String[] visibleIn(String folder) {
    return Objects.requireNonNull(
        directory.resolve(folder).toFile().list((_, name) -> !name.startsWith(".")));
  }

  @Test
  void theBackupsOfAnEarlierVersionAreHidden_butNotTheUsersOwn() throws IOException {
    RecordedStore.copyTree(
        Path.of("src/test/resources/trees/caa94d0b-backups"), directory.resolve("out"));
    for (String own : List.of("mine.txt", "mine.txt.bak", "notes.bak")) {
      Files.writeString(directory.resolve("out").resolve(own), "mine");
    }

    batch("c", ECHO, "--results-dir", "out");

    assertThat(visibleIn("out"))
        .containsExactlyInAnyOrder("c.txt", "mine.txt", "mine.txt.bak", "notes.bak");
    assertThat(visibleIn("out/.agent-sync-backups"))
        .extracting(it -> Files.readString(directory.resolve("out/.agent-sync-backups/" + it)))
        .containsExactlyInAnyOrder("1 a\n", "2 b\n", "3 a\n", "4 b\n");
  }

  @Test
  void aBackupThatTheUserMakesStays() throws IOException {
    batch("a", ECHO, "--results-dir", "out");
    Path own = Files.writeString(directory.resolve("out/a.txt.bak"), "mine");
    batch("b", ECHO, "--results-dir", "out", "--job", "other");
    assertThat(own).hasContent("mine");
  }

  @Test
  void aQuietRunDeletesInSilence() {
    batch("a\nb", ECHO, "--results-dir", "out");
    assertThat(batch("a", ECHO, "--results-dir", "out", "-q").err()).isEmpty();
  }

  private List<String> inputsFromWait() {
    JsonNode json = JsonMapper.shared().readTree(tool().run("wait", "f", "--json").out());
    new AnswerSchema("gather").assertDescribes(json);
    return json.get("inputs").valueStream().map(it -> it.get("input").asString()).toList();
  }

  @Test
  void waitListsTheInputsInTheirOrder() {
    batch("former", ECHO);
    batch("z/README.md\nbad\na\na", "[ $1 != bad ] && echo x");
    assertThat(inputsFromWait()).containsExactly("z/README.md", "bad", "a", "a");
  }

  @Test
  void waitListsASingleInput() {
    batch("a", ECHO);
    assertThat(inputsFromWait()).containsExactly("a");
  }

  @Test
  void waitListsTheInputsAfterACleanup() {
    batch("b/c\na", ECHO);
    assertThat(tool().run("cleanup", "--older-than", "0s").code()).isZero();
    assertThat(inputsFromWait()).containsExactly("b/c", "a");
  }

  @Test
  void waitMasksAndShortensTheInputs() {
    batch("https://me:hunter2secret@host/ " + "word ".repeat(100), "echo x");
    assertThat(inputsFromWait().get(0)).doesNotContain("hunter2secret").hasSize(200);
  }

  private static String row(int id) {
    return "{\"id\": %d, \"text\": \"%s\"}".formatted(id, "wrong invoice ".repeat(30));
  }

  private void labelRows(String label) {
    batch(
        row(449) + "\n" + row(450) + "\n" + row(451),
        "echo %s-$(echo \"$1\" | cut -c8-10)".formatted(label));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 150, 300, 443})
  void explainFindsAnInputByItsBeginning(int length) {
    labelRows("old");
    labelRows("new");
    assertThat(tool().run("explain", "--agent", row(450).substring(0, length)).out())
        .contains("new-450");
  }

  @Test
  void explainListsTheInputsThatShareABeginning() {
    labelRows("x");
    assertThat(tool().run("explain", "--agent", "{\"id\": 45").err())
        .contains("matches 2 agents", "{\"id\": 450,", "{\"id\": 451,");
  }

  @Test
  void redoListsTheInputsThatBeginLikeThat_withNamesThatItAccepts() {
    labelRows("x");
    String refusal = tool().run("redo", "f", "{\"id\": 45").err();
    assertThat(refusal)
        .contains("2 inputs begin")
        .doesNotContain("{\"id\": 449")
        .hasSizeLessThan(400);

    String name = refusal.substring(refusal.indexOf('(') + 1, refusal.indexOf(')'));
    assertThat(tool().run("redo", "f", name).code()).isZero();
  }
}
