package io.agentsync.cli.jobs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.NeedsProc;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The batch f of the job j, whose command is a shell script that logs its calls. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
@Tag("needs-time")
class FanoutCommandTest {

  private static final String ECHO = "echo \"$1\"";
  private static final String FAILS_FOR_B = "[ \"$1\" != b ] || [ -e fixed ] || exit 3; " + ECHO;

  @TempDir Path directory;
  @TempDir Path temporary;

  @BeforeEach
  void createStore() throws IOException {
    QuickStore.create(directory.resolve("store"));
  }

  private Tool tool() {
    return Tool.in(
            Map.of(
                "AGENT_SYNC_STORE",
                directory.resolve("store").toString(),
                "AGENT_SYNC_JOB",
                "j",
                "COLUMNS",
                "500",
                "TMPDIR",
                temporary.toString()))
        .inDirectory(directory);
  }

  private String[] call(String script, String... options) {
    String logged = "cd \"$0\"; printf '%s\\n' \"$1\" >>calls; " + script;
    String[] start = Tool.plus(new String[] {"fanout", "f"}, options);
    return Tool.plus(start, "--", "sh", "-c", logged, directory.toString());
  }

  private Ran reading(String input, String... call) {
    return tool().reading(new ByteArrayInputStream(input.getBytes(UTF_8)), call);
  }

  /** Runs the tool on a thread that shares no context with this one, like another process. */
  private CompletableFuture<Ran> elsewhere(String input, String... call) {
    return CompletableFuture.supplyAsync(
        () -> reading(input, call), task -> new Thread(null, task, "tool", 0, false).start());
  }

  private Ran lines(String input, String script, String... options) {
    return reading(input, call(script, options));
  }

  /** The script gets the name of a file as its argument. */
  private Ran files(String script, String... options) {
    return tool().run(Tool.plus(call(script, options), "{}"));
  }

  /** Returns the inputs that have been run since the last call of this method. */
  private List<String> calls() throws IOException {
    Path log = directory.resolve("calls");
    List<String> calls = Files.exists(log) ? Files.readAllLines(log) : List.of();
    Files.deleteIfExists(log);
    return calls;
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private static String numbers(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(n -> n + "\n").collect(Collectors.joining());
  }

  private static String awaiting(String file) {
    return "until [ -e %s ]; do sleep 0.02; done; ".formatted(file);
  }

  private static OutputStream failing(String reason) {
    return new OutputStream() {
      @Override
      public void write(int b) throws IOException {
        throw new IOException(reason);
      }
    };
  }

  @Test
  void withoutATerminal_aSuccessPrintsOnlyItsResults() {
    assertThat(lines("a\nb\n", ECHO)).isEqualTo(new Ran(0, "a\nb\n", ""));
    assertThat(lines("a\nb\n", ECHO)).isEqualTo(new Ran(0, "a\nb\n", ""));
  }

  @Test
  void aSuccessLeavesNoTemporaryFile() {
    lines("a\nb\n", ECHO);
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void blankLines_aByteOrderMark_andCarriageReturnsAreIgnored() {
    assertThat(lines("\uFEFFa\r\n\r\n \t\n b \nc", "echo \"[$1]\"").lines())
        .containsExactly("[a]", "[ b ]", "[c]");
  }

  @Test
  void itemsThatEndInNulMayContainLineBreaks() {
    assertThat(lines("a\nb\0\0c\r\0", "echo \"[$1]\"", "-0").out()).isEqualTo("[a\nb]\n[c\r]\n");
  }

  @Test
  void aNulWithoutTheOptionIsRefused() {
    Ran ran = lines("a\nb\0c\0", ECHO);
    assertThat(ran.err()).contains("line 2", "use -0");
    assertThat(ran.code()).isEqualTo(2);
  }

  @Test
  void inputThatIsNotUtf8IsRefused() {
    Ran ran = tool().reading(new ByteArrayInputStream("café".getBytes(ISO_8859_1)), call(ECHO));
    assertThat(ran.err()).contains("line 1", "not valid UTF-8");
    assertThat(ran.code()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"missing, does not exist", "docs, is a directory"})
  void aFileThatCannotBeReadIsRefusedBeforeAnyWork(String name, String problem) throws IOException {
    write("docs/a", "a");
    Ran ran = files("cat", "--files", "docs/a", name);
    assertThat(ran.err()).contains(name, problem);
    assertThat(ran.code()).isEqualTo(2);
    assertThat(calls()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--null", "--files"})
  void noInputsIsASuccessWithANote(String source) {
    Ran ran = lines("", ECHO, source);

    assertThat(ran).extracting(Ran::code, Ran::out).containsExactly(0, "");
    assertThat(ran.err()).startsWith("sync-diag: f has no inputs, so nothing was run\n");
  }

  @Test
  void everyPlaceholderIsReplacedOnce_andNoShellRuns() {
    assertThat(reading("$(id) {} *", "fanout", "f", "echo", "<{}>", "{}{}").out())
        .isEqualTo("<$(id) {} *> $(id) {} *$(id) {} *\n");
  }

  @Test
  void withoutAPlaceholder_aLineIsOneLastArgument() {
    assertThat(lines("-a 'b' c", "echo \"$# $1\"").out()).isEqualTo("1 -a 'b' c\n");
  }

  @Test
  void withoutAPlaceholder_aFileIsOnlyTheStandardInput() throws IOException {
    write("a", "text");
    assertThat(tool().run(call("echo $# $(cat)", "--files", "a")).out()).isEqualTo("0 text\n");
  }

  @Test
  void theStandardInputOfALineIsEmpty() {
    assertThat(lines("a\nb\n", "cat").out()).isEmpty();
  }

  @Test
  void aFileMayLookLikeAnOption_andOptionsMayFollowTheFiles() throws IOException {
    write("-a", "1");
    write("--list", "2");
    write("@b", "3");
    assertThat(files("cat", "--files", "-a", "--list", "@b", "-P1", "--timeout=1m").out())
        .isEqualTo("1\n2\n3\n");
  }

  @Test
  void anOptionOfTheCommandMayBeCalledFiles() {
    assertThat(reading("a", "fanout", "f", "echo", "--files", "x").out())
        .isEqualTo("--files x a\n");
  }

  @Test
  void job10_onlyNewInputsRun_whateverTheirPosition() throws IOException {
    lines("a\nb\nc\n", ECHO);
    calls();
    assertThat(lines("d\nc\na\n", ECHO).out()).isEqualTo("d\nc\na\n");
    assertThat(calls()).containsExactly("d");
  }

  @Test
  void job10_anotherCommandRunsAgain() {
    lines("a", ECHO);
    assertThat(lines("a", "echo other").out()).isEqualTo("other\n");
  }

  @Test
  void job10_onlyFailedInputsRunAgain_withoutResume() throws IOException {
    lines("a\nb\nc\n", FAILS_FOR_B);
    calls();
    write("fixed", "");
    assertThat(lines("a\nb\nc\n", FAILS_FOR_B).out()).isEqualTo("a\nb\nc\n");
    assertThat(calls()).containsExactly("b");
  }

  @Test
  void job10_theOtherGathersOfTheJobAreLeftAlone() {
    tool().run("step", "s", "false");
    lines("b", FAILS_FOR_B);
    lines("b", FAILS_FOR_B);
    assertThat(tool().run("wait", "s", "--json").json().get("attempt").asInt()).isEqualTo(1);
  }

  @Test
  void job10_aBatchRunsWhileItsCallerHoldsTheJob() throws Exception {
    try (AgentSynchronizer sync =
            AgentSynchronizer.builder().store(directory.resolve("store").toString()).build();
        SyncJob job = sync.job("j")) {
      Ran ran = job.resume(lead -> elsewhere("a", call(ECHO)).join());
      assertThat(ran).isEqualTo(new Ran(0, "a\n", ""));
    }
  }

  @Test
  void job10_twoBatchesOfAJobRunSideBySide() {
    String[] other = call("touch g; " + awaiting("f") + ECHO);
    other[1] = "g";
    CompletableFuture<Ran> second = elsewhere("b", other);
    assertThat(lines("a", "touch f; " + awaiting("g") + ECHO).out()).isEqualTo("a\n");
    assertThat(second.join().out()).isEqualTo("b\n");
  }

  @Test
  void aRepeatedInputIsPrintedEachTime() {
    assertThat(lines("a\nb\na\n", ECHO).out()).isEqualTo("a\nb\na\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void aFileThatChangesIsNotStoredUnderItsOldContents(String changed) throws IOException {
    // The first file changes while its command is running, and the second while it is queued.
    String script = "[ -e fixed ] || echo new >%s; cat".formatted(changed);
    write("a", "old");
    write("b", "old");
    assertThat(files(script, "-P1", "--files", "a", "b").err()).contains("was changed");
    write(changed, "old");
    write("fixed", "");
    assertThat(files(script, "-P1", "--files", "a", "b").out()).isEqualTo("old\nold\n");
  }

  @Test
  void commandsStartInTheOrderOfTheInputs() throws IOException {
    lines("c\na\nd\nb\n", ECHO, "-P", "1");
    assertThat(calls()).containsExactly("c", "a", "d", "b");
  }

  @Test
  void resultsAreInTheOrderOfTheInputs_notOfTheirEnds() {
    String script = "[ $1 != a ] || { %s }; touch $1; echo $1".formatted(awaiting("c"));
    assertThat(lines("a\nb\nc\n", script, "-P", "2").out()).isEqualTo("a\nb\nc\n");
  }

  @Test
  void aLineBreakIsAddedOnlyWhereItIsMissing() {
    assertThat(lines("a\nb\\n\n\\c\nc\\n\\n\n", "printf %b \"$1\"").out()).isEqualTo("a\nb\nc\n\n");
  }

  @Test
  void aWarningNamesTheInputsWhoseResultIsEmpty() {
    assertThat(lines("a\nb\n", "[ $1 = b ] || echo x").err()).contains("nothing for 1 input: b");
  }

  @Test
  void ifAllResultsAreEmpty_thereIsNoWarning() {
    assertThat(lines("a\nb\n", "true")).isEqualTo(new Ran(0, "", ""));
  }

  @Test
  void aChangedCommandIsNamedAsTheReasonForRepeatingEverything() throws IOException {
    write("a", "text");
    files("cat", "--files", "a");
    assertThat(files("sort", "--files", "a").err())
        .contains("The command has changed")
        .doesNotContain("temporary path");
  }

  @Test
  void changedFilesAreNotBlamedOnTheCommand() throws IOException {
    write("a", "text");
    files("cat", "--files", "a");
    write("a", "other text");
    assertThat(files("cat", "--files", "a").err()).contains("a date or a temporary path");
  }

  @Test
  void outputThatIsNotTextIsAFailure() {
    assertThat(lines("a", "printf '\\377'").err()).contains("not valid UTF-8");
  }

  @Test
  void aFailedBatchPrintsNoResult() {
    Ran ran = lines("a\nb\n", FAILS_FOR_B);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.code()).isEqualTo(1);
  }

  @Test
  void withAMinimum_thereIsAWarningInsteadOfAFailure() {
    Ran ran = lines("a\nb\nc\n", FAILS_FOR_B, "--at-least", "2");
    assertThat(ran.out()).isEqualTo("a\nc\n");
    assertThat(ran.err()).contains("warning: f has no result for 1 of 3 inputs");
    assertThat(ran.code()).isZero();
  }

  @Test
  void failuresAreGroupedByReason_evenIfTheyQuoteTheirInput() {
    String script =
        "case $1 in *.pdf) echo \"Error: cannot read $1\" >&2; exit 3;; b) exit 4;; esac";
    assertThat(lines("x y.pdf\na\nb\nz.pdf\n", script).err())
        .endsWith(
            """
            sync-diag: f has no result for 3 of 4 inputs.
              2 × exited with code 3: Error: cannot read {}
                x y.pdf
                z.pdf
              1 × exited with code 4
                b
              To retry, run the same command again. It reuses 1 stored result.
            """);
  }

  @Test
  void severalRateLimitsAreAnsweredWithFewerAtATime() {
    assertThat(lines("a\nb\n", "echo 'Error: 429 Too Many Requests' >&2; exit 1").err())
        .contains("-P 2");
  }

  @Test
  void aCommandThatIsNotFoundStopsTheBatch() {
    Ran ran = reading(numbers(6), "fanout", "f", "-P1", "no-such-program");
    assertThat(ran.err()).contains("1 × exited with code 127", "5 × was not started");
    assertThat(ran.code()).isEqualTo(1);
  }

  @Test
  void aCommandThatIsNotFoundIsAnsweredWithThePath() {
    assertThat(reading("a", "fanout", "f", "no-such-program").err()).contains("PATH");
  }

  @Test
  void aCommandThatIsNotFoundAfterAnAssignmentStopsTheBatch() {
    assertThat(reading(numbers(6), "fanout", "f", "-P1", "A=1", "no-such-program").err())
        .contains("5 × was not started");
  }

  @ParameterizedTest
  @ValueSource(ints = {126, 127})
  void aShellThatCannotRunTheFirstInputDoesNotStopTheBatch(int code) throws IOException {
    lines("a\nb\nc\n", "[ $1 != a ] || exit " + code, "-P1");
    assertThat(calls()).containsExactly("a", "b", "c");
  }

  @Test
  void aShellAfterAnAssignmentDoesNotStopTheBatchEither() {
    assertThat(
            reading(
                    "no-such-program\ntrue\n",
                    "fanout",
                    "f",
                    "-P1",
                    "--at-least=1",
                    "A=1",
                    "sh",
                    "-c",
                    "{}")
                .code())
        .isZero();
  }

  @Test
  @NeedsProc
  void aTimeoutSaysWhereTheCommandHung() {
    assertThat(lines("a", "exec sleep 600", "--timeout", "2s").err())
        .contains("timed out after 2s: sleep is sleeping");
  }

  @Test
  void linesOfStandardErrorNeverMix() {
    String script = "printf $1 >&2; touch $1; " + awaiting("a -a -e b") + "printf $1 >&2";
    assertThat(lines("a\nb\n", script).err().lines()).containsExactlyInAnyOrder("aa", "bb");
  }

  @Test
  void whatABackgroundProcessPrintsBelongsToItsOwnCommand() {
    assertThat(lines("a\nb\n", "(sleep 0.1; echo late $1) & echo $1", "-P1").out())
        .isEqualTo("a\nlate a\nb\nlate b\n");
  }

  @Test
  @NeedsProc
  void aCommandThatDoesNotWaitForThePipeLosesNoOutput() {
    // Like Node before process.exit, dd writes only what fits into the pipe.
    String script = "printf %0200000d 0 | dd bs=1M iflag=fullblock oflag=nonblock status=none";
    assertThat(lines("a\nb\n", script, "-P1").lines()).map(String::length).containsOnly(200_000);
  }

  @Test
  void plainHasALineForEachInput() {
    assertThat(lines("b\na\n", FAILS_FOR_B, "-o", "plain").lines())
        .map(line -> line.split("\t", -1))
        .map(fields -> fields[2] + " " + fields[fields.length - 1])
        .containsExactly("FAILED b", "SUCCEEDED a");
  }

  @Test
  void jsonSaysWhichWorkerEachInputHas() {
    JsonNode answer = lines("b\na\n", ECHO, "--json").json();
    assertThat(answer.at("/inputs/0/input").asString()).isEqualTo("b");
    assertThat(answer.get("results").get(answer.at("/inputs/0/worker").asString()).asString())
        .isEqualTo("b\n");
  }

  @Test
  void jsonLinesGiveTheInputOfEachResult_storedOnesIncluded() {
    lines("a", ECHO);
    assertThat(lines("a\nb\n", ECHO, "-o", "jsonl").lines())
        .map(JsonMapper.shared()::readTree)
        .map(line -> line.get("kind").asString() + " " + line.path("input").asString(""))
        .containsExactly("result a", "result b", "outcome ");
  }

  @ParameterizedTest
  @CsvSource({"table, true, 0", "json, true, 0", "json, false, 1", "jsonl, false, 1"})
  void aClosedPipeDoesNotChangeTheExitCode(String format, String end, int code) throws IOException {
    write("a", "");
    String[] call = call("echo a; " + end, "-o", format, "--files", "a");
    assertThat(tool().runInto(failing("Broken pipe"), call).code()).isEqualTo(code);
  }

  @Test
  void aClosedPipeStopsAStream_whichIsNoSuccess() throws IOException {
    write("a", "a");
    write("b", "b");
    String[] call = call("grep a || exec sleep 600", "-o", "jsonl", "--files", "a", "b");
    assertThat(tool().runInto(failing("Broken pipe"), call).code()).isEqualTo(6);
  }

  @Test
  void outputThatCannotBeWrittenIsAnError() throws IOException {
    write("a", "a");
    Ran ran = tool().runInto(failing("No space left on device"), call("cat", "--files", "a"));
    assertThat(ran.err()).contains("The results are stored");
    assertThat(ran.code()).isEqualTo(4);
  }

  @Test
  void resultFilesAreNamedAfterTheirInputs() throws IOException {
    write("docs/b c.md", "1");
    write("docs/more/a.md", "2");
    assertThat(
            files("cat", "--results-dir", "out", "--files", "docs/b c.md", "docs/more/a.md").out())
        .isEqualTo("out/b c.md.txt\nout/more%2Fa.md.txt\n");
    assertThat(directory.resolve("out/b c.md.txt")).hasContent("1");
  }

  @Test
  void everyInputGetsAFileOfItsOwnInTheDirectory() {
    String longer = "x".repeat(300);
    String inputs = String.join("\n", "a", "A", "a", "../a", ".", "-a", longer, longer + "y");
    assertThat(lines(inputs, ECHO, "--results-dir", "out").lines())
        .hasSize(8)
        .doesNotHaveDuplicates()
        .allMatch(file -> file.matches("out/[^./-][^/]*"))
        .allMatch(file -> Files.isRegularFile(directory.resolve(file)));
  }

  @Test
  void theFileOfARemovedInputIsDeleted_butNotAUsersFile() throws IOException {
    write("out/mine.txt", "mine");
    lines("a\nb\n", ECHO, "--results-dir", "out");
    lines("a\n", ECHO, "--results-dir", "out");
    assertThat(directory.resolve("out").toFile().list((parent, name) -> !name.startsWith(".")))
        .containsExactlyInAnyOrder("a.txt", "mine.txt");
  }

  @Test
  void aUsersFileInThePlaceOfAResultIsKeptUnderAnotherName() throws IOException {
    write("out/a.txt", "mine");
    lines("a", ECHO, "--results-dir", "out");
    assertThat(directory.resolve("out/.agent-sync-backups/a.txt.bak")).hasContent("mine");
  }

  @Test
  void theResultOfAFilesOldContentsIsDeletedIfTheNewOnesFail() throws IOException {
    write("a", "good");
    files("grep good", "--results-dir", "out", "--files", "a");
    write("a", "bad");
    files("grep good", "--results-dir", "out", "--files", "a");
    assertThat(directory.resolve("out/a.txt")).doesNotExist();
  }

  @Test
  void job05_aCanceledJobReplaysNothing() {
    lines("a", ECHO);
    tool().run("cancel");
    Ran ran = lines("a", ECHO);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.code()).isEqualTo(1);
  }
}
