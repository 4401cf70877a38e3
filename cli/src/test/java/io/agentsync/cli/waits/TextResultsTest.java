package io.agentsync.cli.waits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Text as a result, from the worker's output to the lead's files. */
@DisabledOnOs(OS.WINDOWS)
class TextResultsTest {
  @TempDir Path directory;
  @TempDir Path temporary;

  private Tool tool() {
    return Tool.in(
            Map.of(
                "AGENT_SYNC_STORE",
                directory.resolve("store").toString(),
                "TMPDIR",
                temporary.toString()))
        .inDirectory(directory);
  }

  private Ran run(String call, String... more) {
    return tool().run(Tool.plus(call.split(" ", -1), more));
  }

  private Ran exec(String options, String script) {
    return run(
        "exec w --deliver-to f " + options + " -- sh -c",
        "cd \"$0\"; " + script,
        directory.toString());
  }

  private Ran gather(String options) {
    return run("gather f --agent lead --timeout 1ms " + options);
  }

  private JsonNode gathered() {
    return gather("--from w --json").json();
  }

  private Ran pipe(String text) {
    return tool()
        .reading(
            new ByteArrayInputStream(text.getBytes(UTF_8)),
            "deliver",
            "f",
            "--agent",
            "w",
            "--text-file",
            "-");
  }

  private Path keptBy(Ran ran) {
    return Path.of(ran.err().replaceFirst("(?s).* is kept in ([^\\n]*).*", "$1").strip());
  }

  private List<String> saved() {
    return Stream.of(directory.resolve("out").toFile().list())
        .filter(it -> !it.startsWith("."))
        .sorted()
        .toList();
  }

  @Test
  void whatTheCommandPrintsIsDeliveredUnchanged() {
    assertThat(exec("--stdout", "printf ' # \\303\\274\\r\\n'; echo 42 >/dev/stdout").code())
        .isZero();
    assertThat(gathered().at("/results/w").asString()).isEqualTo(" # ü\r\n42\n");
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void aTextFileIsNotParsed() {
    exec("--text-file a.md", "printf 42 >a.md");
    assertThat(gathered().at("/results/w")).hasToString("\"42\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "echo ' '"})
  void blankOutputIsAFailure(String script) {
    assertThat(exec("--stdout", script).code()).isEqualTo(1);
    assertThat(gathered().at("/failures/w/message").asString()).contains("output is empty");
    assertThat(temporary).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "printf half; exit 3 | 4 | code 3",
        "printf 'a\\377' | 2 | not valid UTF-8",
        "printf %0262140d 0 | 262140 | KiB",
        "printf %03000000d 0 | 3000000 | too large"
      })
  void outputThatIsNotDeliveredIsKeptInAPrivateFile(String script, long size, String why)
      throws IOException {
    Path kept = keptBy(exec("--stdout", script));
    assertThat(kept).hasSize(size);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kept)))
        .isEqualTo("rw-------");
    assertThat(gathered().at("/failures/w/message").asString()).contains(why);
  }

  @Tag("needs-time")
  @Test
  void theKeptOutputIsBounded() {
    Ran ran = exec("--stdout", "yes | head -c 20000000");
    assertThat(ran.err()).contains("only the beginning", "16.0 MiB");
    assertThat(temporary.toFile().listFiles())
        .singleElement()
        .extracting(File::length)
        .isEqualTo(16L << 20);
  }

  @Test
  void anErrorOnStandardOutputReachesTheLeadMasked() {
    exec("--stdout --keep-stderr", "echo bad key sk-ant-api03-$(printf %040d 7); exit 1");
    assertThat(gathered().at("/failures/w/message").asString()).contains("bad key");
    assertThat(gathered().toString()).doesNotContain("00000007");
  }

  @Test
  void standardOutputIsNotStoredWithoutStandardError() {
    exec("--stdout --job j --no-keep-stderr", "echo no quota; exit 1");
    assertThat(gather("--from w --job j --json").out()).contains("code 1").doesNotContain("quota");
  }

  @Test
  void lateOutputIsKept() {
    gathered();
    assertThat(keptBy(exec("--stdout", "echo late"))).hasContent("late");
  }

  @Test
  void outputWhoseFileIsLostIsPrinted() {
    assertThat(exec("--stdout", "rm '" + temporary + "'/*.txt; echo half; exit 1").out())
        .isEqualTo("half\n");
  }

  @Test
  void deliverReadsTextFromAPipe() {
    pipe("ü\n");
    assertThat(gathered().at("/results/w").asString()).isEqualTo("ü\n");
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void pipedTextThatIsDroppedIsKept() {
    pipe("first");
    assertThat(keptBy(pipe("second"))).hasContent("second");
  }

  @ParameterizedTest
  @CsvSource({
    "exec w --stdout true, needs --deliver-to",
    "exec w --deliver-to f --stdout --text-file a true, conflicts",
    "exec w --deliver-to f --text-file - true, use --stdout",
    "deliver f --agent w --text-file a --payload 1, conflicts",
    "deliver f --agent w --text-file a --fail x, conflicts",
    "deliver f --agent w --text-file none, cannot read",
    "gather f --agent lead --from w --results-dir /dev/null/out, cannot use --results-dir"
  })
  void badOptionsAreRefused(String call, String why) {
    Ran ran = run(call);
    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.err()).contains(why);
  }

  @Test
  void aFailedGatherSavesTheResultsThatCame() {
    pipe("# ü");
    run("deliver f --agent n --payload [1.10]");
    assertThat(gather("--from w,n,absent --results-dir out").code()).isEqualTo(1);
    assertThat(saved()).containsExactly("n.json", "w.txt");
    assertThat(directory.resolve("out/w.txt")).hasBinaryContent("# ü".getBytes(UTF_8));
    assertThat(directory.resolve("out/n.json")).hasContent("[1.10]");
  }

  @Test
  void everyNameGetsAFileOfItsOwn() {
    List<String> names = List.of("a/../../b", "c:d", "W", "w", "nul", "x" + "/".repeat(127));
    names.forEach(name -> run("deliver f --payload 1 --agent", name));
    gather("--results-dir out --from " + String.join(",", names));
    assertThat(saved())
        .map(it -> it.toLowerCase(Locale.ROOT))
        .hasSameSizeAs(names)
        .doesNotHaveDuplicates()
        .contains("c%3ad.json", "%6eul.json");
  }

  @Test
  void theResultsOfAnotherJobAreHidden_editedOrNot() throws IOException {
    Stream.of("a", "b", "c").forEach(name -> run("deliver f --job one --payload 1 --agent", name));
    gather("--job one --from a,b,c --results-dir out");
    Files.writeString(directory.resolve("out/c.json"), "2");
    gather("--job two --from a --results-dir out");
    assertThat(saved()).isEmpty();
    assertThat(directory.resolve("out/.agent-sync-backups").toFile().list())
        .containsExactlyInAnyOrder("a.json.bak", "b.json.bak", "c.json.bak");
  }

  @Test
  void aUsersFileThatEqualsAnotherJobsResultStays() throws IOException {
    usersFile("a.txt", "result");
    saveInJob("one", "\"result\"");
    gather("--job two --from b --results-dir out");
    assertThat(saved()).containsExactly("a.txt");
  }

  private Ran saveInJob(String job, String result) {
    run("deliver f --agent a --job " + job + " --payload", result);
    return gather("--from a --results-dir out --job " + job);
  }

  private Path usersFile(String name, String text) throws IOException {
    return Files.writeString(Files.createDirectories(directory.resolve("out")).resolve(name), text);
  }

  @Test
  void aUsersFileIsKeptUnderAnotherName() throws IOException {
    usersFile("a.txt", "notes");
    Path backups = Files.createDirectory(directory.resolve("out/.agent-sync-backups"));
    Files.writeString(backups.resolve("a.txt.bak"), "older notes");
    assertThat(saveInJob("one", "\"result\"").err()).contains("warning", "a.txt.bak2");
    assertThat(directory.resolve("out/a.txt")).hasContent("result");
    assertThat(backups.resolve("a.txt.bak")).hasContent("older notes");
    assertThat(backups.resolve("a.txt.bak2")).hasContent("notes");
  }

  @Test
  void waitKeepsAResultThatWasEdited() throws IOException {
    saveInJob("one", "1");
    usersFile("a.json", "2");
    run("wait f --job one --results-dir out");
    assertThat(directory.resolve("out/a.json")).hasContent("2");
  }

  @Test
  void theTargetOfALinkIsKept() throws IOException {
    Files.createSymbolicLink(directory.resolve("out/a.json"), usersFile("notes", "mine"));
    saveInJob("one", "1");
    assertThat(directory.resolve("out/a.json")).isSymbolicLink().hasContent("1");
    assertThat(directory.resolve("out/.agent-sync-backups/notes.bak")).hasContent("mine");
  }

  @Test
  void earlierResultsAreReplacedWithoutABackup() {
    saveInJob("one", "1");
    saveInJob("two", "2");
    saveInJob("two", "2");
    assertThat(saved()).containsExactly("a.json");
  }

  @Test
  void aUsersFileThatEqualsTheResultIsNotDeletedLater() throws IOException {
    Path own = usersFile("a.txt", "notes");
    saveInJob("one", "\"notes\"");
    gather("--job two --from a --results-dir out");
    assertThat(own).hasContent("notes");
  }

  @Test
  void twoGathersOfAJobCanShareADirectory() {
    for (String name : List.of("a", "b")) {
      run("deliver %s --job j --payload 1 --agent %s".formatted(name, name));
      run("gather %s --job j --agent lead --from %s --results-dir out".formatted(name, name));
    }
    assertThat(saved()).containsExactly("a.json", "b.json");
  }

  @Test
  void aLongResultIsShortenedOnlyInATerminal() {
    String text = "word ".repeat(200);
    pipe(text);
    assertThat(gather("--from w").out()).contains(text);
    assertThat(tool().onTerminal().run("wait", "f", "--no-input").out())
        .doesNotContain(text)
        .contains("(1000 characters)", "wait f --results-dir");
  }

  @Test
  void waitSavesTheResultsAgain() {
    pipe("text");
    gathered();
    run("wait f --results-dir out");
    assertThat(saved()).containsExactly("w.txt");
  }
}
