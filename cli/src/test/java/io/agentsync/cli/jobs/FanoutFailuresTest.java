package io.agentsync.cli.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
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

/** When a batch gives up, and what it advises. Its command logs the inputs that it is run for. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class FanoutFailuresTest {

  private static final String BINARY = "printf '\\377'";
  private static final String FAILS_FOR_2_AND_4 = "case $1 in 2|4) exit 3;; esac; echo $1";

  @TempDir Path directory;

  @BeforeEach
  void createStore() throws IOException {
    QuickStore.create(directory.resolve("store"));
  }

  private Tool tool() {
    String store = directory.resolve("store").toString();
    return Tool.in(Map.of("AGENT_SYNC_STORE", store, "AGENT_SYNC_JOB", "j", "COLUMNS", "500"))
        .inDirectory(directory);
  }

  private String[] call(String script, String... options) {
    String logged = "cd \"$0\"; printf %s \"$1\" >>calls; " + script;
    String[] start = Tool.plus(new String[] {"fanout", "f"}, options);
    return Tool.plus(start, "--", "sh", "-c", logged, directory.toString(), "{}");
  }

  /** Runs the batch for the numbers from 1. */
  private Ran batch(int inputs, String script, String... options) {
    String lines =
        IntStream.rangeClosed(1, inputs).mapToObj(n -> n + "\n").collect(Collectors.joining());
    return tool().reading(new ByteArrayInputStream(lines.getBytes(UTF_8)), call(script, options));
  }

  private Ran overFiveFiles(String script) throws IOException {
    for (String name : List.of("a", "b", "c", "d", "e")) {
      Files.writeString(directory.resolve(name), name);
    }
    return tool().run(call(script, "-P1", "--files", "a", "b", "c", "d", "e"));
  }

  /** Returns the inputs that have been run since the last call of this method. */
  private String calls() throws IOException {
    String calls = Files.readString(directory.resolve("calls"));
    Files.delete(directory.resolve("calls"));
    return calls;
  }

  /** Runs the batch for a long line and for "2", with arguments that repeat each input. */
  private Ran withALongLine(String script, int arguments, int timesInEach) {
    String[] more = new String[arguments];
    Arrays.fill(more, "{}".repeat(timesInEach));
    byte[] lines = ("long ".repeat(4_000) + "\n2\n").getBytes(UTF_8);
    return tool().reading(new ByteArrayInputStream(lines), Tool.plus(call(script, "-P1"), more));
  }

  @ParameterizedTest
  @CsvSource({"1, 60", "60, 6"})
  void aLineThatIsTooLongWithItsTemplateNeedsAFile(int arguments, int timesInEach) {
    assertThat(withALongLine("echo ok", arguments, timesInEach).err())
        .contains("the arguments are too long", "use --files")
        .doesNotContain("same command again");
  }

  @Test
  void afterALineThatIsTooLong_theOtherInputsRun() throws IOException {
    withALongLine("echo ok", 1, 60);
    assertThat(calls()).isEqualTo("2");
  }

  @Test
  void besideALineThatIsTooLong_otherFailuresCanBeRetried() {
    assertThat(withALongLine("exit 3", 1, 60).err())
        .contains("use --files", "To retry the other inputs");
  }

  @Test
  void aSpentQuotaHasToBeRaisedBeforeARetry() {
    assertThat(batch(2, "echo 'Error 429: You exceeded your current quota' >&2; exit 1").err())
        .contains("Raise it, or wait until it is renewed");
  }

  @Test
  void anErrorThatOnlyMentionsADayIsNoQuota() {
    assertThat(batch(2, "echo 'no column: visits per day' >&2; exit 1").err())
        .contains("To retry, run the same command again");
  }

  @Test
  void job06_failFastStartsNothingAfterAFailure() throws IOException {
    Ran ran = batch(6, FAILS_FOR_2_AND_4, "-P1", "--fail-fast");
    assertThat(calls()).isEqualTo("12");
    assertThat(ran.err())
        .contains("4 × was not started, because the batch could no longer succeed");
    assertThat(ran.code()).isEqualTo(1);
  }

  @Test
  void job06_failFastContinuesWhileTheMinimumCanBeMet() throws IOException {
    batch(6, FAILS_FOR_2_AND_4, "-P1", "--fail-fast", "--at-least=5");
    assertThat(calls()).isEqualTo("1234");
  }

  @Test
  void job06_failFastLetsARunningCommandDeliver() {
    String script =
        "case $1 in 1) touch running; until grep -rqs 'no longer [s]ucceed' store; do sleep 0.05; done; echo late;;"
            + " *) until [ -e running ]; do sleep 0.02; done; exit 3;; esac";
    assertThat(batch(4, script, "-P2", "--fail-fast", "--timeout=1m").err())
        .contains("2 × was not started", "It reuses 1 stored result.");
  }

  @Test
  @Tag("needs-time")
  void job06_afterFailingFast_theNextRunBeginsWithTheUntriedInputs() throws IOException {
    for (int run = 0; run < 3; run++) {
      batch(6, FAILS_FOR_2_AND_4, "-P1", "--fail-fast");
    }
    assertThat(calls()).isEqualTo("12" + "34" + "562");
  }

  @Test
  void job06_binaryOutputCostsThreeCalls() throws IOException {
    Ran ran = batch(6, BINARY, "-P1");
    assertThat(calls()).isEqualTo("123");
    assertThat(ran.err()).contains("to a file", "redo f INPUT --job j").doesNotContain("To retry");
  }

  @Test
  @Tag("needs-time")
  void job06_aStoredResultKeepsTheBatchGoing() throws IOException {
    String script = "[ $1 = 1 ] && echo text || " + BINARY;
    batch(1, script);
    batch(6, script, "-P1");
    assertThat(calls()).isEqualTo("123456");
  }

  @Test
  void job06_binaryOutputIsToleratedWhileTheMinimumCanBeMet() throws IOException {
    batch(8, BINARY, "-P1", "--at-least=4");
    assertThat(calls()).isEqualTo("12345");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo edited >>$1", "mv $1 $1.done"})
  void job06_aCommandThatEditsItsFileRunsThreeTimes(String script) throws IOException {
    Ran ran = overFiveFiles(script);
    assertThat(calls()).isEqualTo("abc");
    assertThat(ran.err()).contains("The edits were made", "as lines").doesNotContain("To retry");
  }

  @Test
  void errorsThatDifferOnlyInTheirIdsAndTimesAreOneReason() {
    String script = "echo \"HTTP 503: come back in 2.$1$1s (req_x$1)\" >&2; exit 1";
    assertThat(batch(7, script).err()).contains("7 × exited with code 1: HTTP 503");
  }

  @Test
  void jobsShowsTheErrorThatMostInputsShare() {
    batch(4, "[ $1 = 1 ] && exit 3; echo \"HTTP 503 (req_x$1)\" >&2; exit 1");
    assertThat(tool().run("jobs").out()).contains("2, 3 and 4 have failed", "HTTP 503");
  }

  @Test
  void jobsShowsTheErrorInsteadOfTheSkippedInputs() {
    batch(12, FAILS_FOR_2_AND_4, "-P1", "--fail-fast");
    assertThat(tool().run("jobs").out()).contains("2 has failed (exited with code 3)");
  }

  @Test
  void ifEverythingFailsInTheSameWay_failFastIsMentioned() {
    assertThat(batch(3, "exit 3").err()).contains("--fail-fast");
  }

  @Test
  void afterASuccess_failFastIsNotMentioned() {
    assertThat(batch(4, FAILS_FOR_2_AND_4).err()).doesNotContain("--fail-fast");
  }

  @Test
  @Tag("needs-time")
  void inputsThatFailAgainAreAnsweredWithAMinimumThatWorks() {
    assertThat(batch(5, FAILS_FOR_2_AND_4).err()).doesNotContain("--at-least");
    assertThat(batch(5, FAILS_FOR_2_AND_4).err()).contains("--at-least 3.");
    assertThat(batch(5, FAILS_FOR_2_AND_4, "--at-least", "3").out()).isEqualTo("1\n3\n5\n");
  }

  @Test
  @Tag("needs-time")
  void aSkippedInputHasNotFailedBefore() {
    batch(4, FAILS_FOR_2_AND_4, "-P1", "--fail-fast");
    assertThat(batch(4, FAILS_FOR_2_AND_4, "-P1").err()).doesNotContain("--at-least");
  }
}
