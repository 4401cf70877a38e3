package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.NeedsProc;
import io.agentsync.testing.TestSize;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The step s of the job j, whose command is a shell script that counts its runs. */
@DisabledOnOs(OS.WINDOWS)
class StepCommandTest {

  @TempDir Path directory;
  @TempDir Path temporary;

  @BeforeEach
  void createStore() throws IOException {
    QuickStore.create(directory.resolve("store"));
  }

  private Tool tool() {
    return Tool.in(
        Map.of(
            "AGENT_SYNC_STORE", directory.resolve("store").toString(),
            "AGENT_SYNC_JOB", "j",
            "TMPDIR", temporary.toString()));
  }

  private Ran step(String script, String... options) {
    return stepReading(new byte[0], script, options);
  }

  private Ran stepReading(byte[] input, String script, String... options) {
    String[] call = Tool.plus(new String[] {"step", "s"}, options);
    return tool()
        .reading(
            new ByteArrayInputStream(input),
            Tool.plus(call, "sh", "-c", "cd \"$0\"; echo >>runs; " + script, directory.toString()));
  }

  private long runs() throws IOException {
    Path runs = directory.resolve("runs");
    return Files.exists(runs) ? Files.size(runs) : 0;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n", "\uFEFFé\r\n\0\u001b[1m\"a\"\n\n", "{\"a\": 1.0}"})
  void job10_aReplayPrintsTheSameBytes_withoutRunningTheCommand(String text) throws IOException {
    Files.writeString(directory.resolve("text"), text);
    assertThat(step("cat text").out()).isEqualTo(text);
    assertThat(step("cat text", "-q")).isEqualTo(new Ran(0, text, ""));
    assertThat(runs()).isEqualTo(1);
  }

  @Test
  void aReplaySaysHowToReplaceItsResult() {
    step("true");
    assertThat(step("true").err()).hasLineCount(1).contains("`redo s`");
  }

  @Test
  void job10_eachCommandLineHasItsOwnResult() throws IOException {
    step("echo a");
    assertThat(step("echo b").out()).isEqualTo("b\n");
    assertThat(step("echo a").out()).isEqualTo("a\n");
    assertThat(runs()).isEqualTo(2);
  }

  @Test
  @NeedsProc
  @Tag("needs-time")
  void job10_aCommandIsTheSameInputInAnyLocale() throws Exception {
    for (String locale : List.of("C", "C.UTF-8")) {
      ProcessBuilder builder =
          new ProcessBuilder("sh", "-c", "\"$@\" \"$(printf 'caf\\303\\251')\"", "sh");
      builder.directory(directory.toFile()).environment().put("LC_ALL", locale);
      String[] step = {"step", "s", "--job", "j", "--", "sh", "-c", "echo >>runs"};
      builder.command().addAll(Tool.command(directory.resolve("store"), step));
      assertThat(builder.start().waitFor()).isZero();
    }
    assertThat(runs()).isEqualTo(1);
  }

  @Test
  void job10_standardInputIsPartOfTheInput() throws IOException {
    byte[] binary = new byte[TestSize.of(200_000, 3_000_000)];
    binary[binary.length - 1] = (byte) 0xfe;
    stepReading(binary, "tail -c 1 | od -An -tx1", "--stdin");
    stepReading(binary, "tail -c 1 | od -An -tx1", "--stdin");
    binary[binary.length - 1] = (byte) 0xff;
    assertThat(stepReading(binary, "tail -c 1 | od -An -tx1", "--stdin").out()).contains("ff");
    assertThat(runs()).isEqualTo(2);
  }

  @Test
  void aSuccessLeavesNoTemporaryFile() {
    stepReading(new byte[] {'a'}, "cat", "--stdin");
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void withoutTheOption_standardInputIsEmpty() {
    Ran ran = stepReading(new byte[] {'a'}, "cat");
    assertThat(ran.out()).isEmpty();
    assertThat(ran.code()).isZero();
  }

  @Test
  void aFailureIsExplained_andPrintsNoResult() {
    Ran ran = step("echo half; echo 'Error: no key' >&2; exit 3");
    assertThat(ran.err()).contains("exited with code 3: Error: no key");
    assertThat(ran.out()).isEmpty();
    assertThat(ran.code()).isEqualTo(1);
  }

  @Test
  void outputThatIsNotTextIsAFailure() {
    Ran ran = step("printf '\\377'");
    assertThat(ran.err()).contains("not valid UTF-8");
    assertThat(ran.code()).isEqualTo(1);
  }

  @Test
  void job10_aFailedStepRunsAgainOnlyAfterResume() {
    String failsOnce = "[ -e failed ] || { touch failed; exit 1; }; echo a";
    step(failsOnce);
    assertThat(step(failsOnce).code()).isEqualTo(1);
    tool().run("resume");
    assertThat(step(failsOnce).out()).isEqualTo("a\n");
  }

  @Test
  @Tag("needs-time")
  void theTimeoutStopsTheCommand() {
    Ran ran = step("sleep 600", "--timeout", "1s");
    assertThat(ran.err()).contains("TIMED_OUT");
    assertThat(ran.code()).isEqualTo(1);
  }

  @Test
  void theIdOfASyncPointIsRefusedBeforeTheCommandRuns() throws IOException {
    tool().run("arrive", "s", "--agent", "a", "--with", "b");
    assertThat(step("true").err()).contains("is the ID of a sync point");
    assertThat(runs()).isZero();
  }

  @Test
  void job05_aCanceledJobReplaysNothing() {
    step("echo a");
    tool().run("cancel");
    Ran ran = step("echo a");
    assertThat(ran.out()).isEmpty();
    assertThat(ran.code()).isEqualTo(1);
  }
}
