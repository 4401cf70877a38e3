package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What is known of the commands that were quiet when SIGTERM stopped their batch or step. It takes
 * seconds for a command to count as quiet, so all jobs run once, side by side.
 */
@Tag("needs-time")
@NeedsProc
@Timeout(120)
class QuietCommandsTest {

  /** The command for "tidy" answers the signal by printing for a few readings of the sampler. */
  private static final String WORK =
      """
      work() { for i in $(seq $1); do seq 2000 >&2; sleep 0.1; done; }
      case $1 in
        hung*) exec sleep 600 ;;
        busy) work 6000 2>/dev/null ;;
        tidy) trap 'work 40 2>/dev/null; exit 0' TERM; sleep 600 & wait ;;
      esac
      echo "$1"
      """;

  private static final String QUIET = " had been quiet for \\d+s: \\w+ was sleeping";

  @TempDir static Path directory;
  private static final List<Process> STARTED = new ArrayList<>();

  @BeforeAll
  @Timeout(120)
  static void stopTheJobs() throws Exception {
    Path work = Files.writeString(directory.resolve("work"), WORK);
    Map<String, String> batches =
        Map.of(
            "busy", "busy\n",
            "one", "done\nhung\nbusy\n",
            "five", "hung1\nhung2\nhung3\nhung4\nhung5\n",
            "tidy", "tidy\n");
    for (Map.Entry<String, String> batch : batches.entrySet()) {
      start(batch.getKey(), batch.getValue(), "fanout", "-P", "5", "--", "sh", "" + work, "{}");
    }
    start("step", "", "step", "--", "sh", work.toString(), "hung");
    awaitSleepers("one", 1);
    awaitSleepers("five", 5);
    awaitSleepers("tidy", 1);
    awaitSleepers("step", 1);
    STARTED.forEach(Process::destroy);
    for (Process each : STARTED) {
      assertThat(each.waitFor()).isEqualTo(143);
    }
  }

  @AfterAll
  static void killTheRest() {
    for (Process each : STARTED) {
      each.descendants().forEach(ProcessHandle::destroyForcibly);
      each.destroyForcibly();
    }
  }

  private static void start(String job, String input, String subcommand, String... more)
      throws IOException {
    String[] words = Tool.plus(new String[] {subcommand, "notes", "--job", job}, more);
    ProcessBuilder builder =
        new ProcessBuilder(Tool.command(directory.resolve("store"), words))
            .redirectInput(Files.writeString(directory.resolve(job + ".in"), input).toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(directory.resolve(job + ".err").toFile());
    STARTED.add(builder.start());
  }

  private static void awaitSleepers(String job, int count) throws Exception {
    Pattern sleeper = Pattern.compile("\"detail\":\"sleeping");
    Path samples = directory.resolve("store/runs").resolve(job).resolve("jobactivity");
    SituationMaker.until(
        "the commands of " + job + " have been sampled",
        () -> {
          if (!Files.isDirectory(samples)) {
            return false;
          }
          int found = 0;
          try (var files = Files.newDirectoryStream(samples, "{hung,tidy,notes}*")) {
            for (Path file : files) {
              found += sleeper.matcher(Files.readString(file)).find() ? 1 : 0;
            }
          }
          return found >= count;
        });
  }

  private static Tool.Ran run(String line) {
    return Tool.in(
            Map.of("AGENT_SYNC_STORE", directory.resolve("store").toString(), "COLUMNS", "400"))
        .run(line.split(" ", -1));
  }

  /** Returns the last lines of a job's process, or the output of a subcommand for the job. */
  private static String output(String source, String job) throws IOException {
    return source.equals("last lines")
        ? Files.readString(directory.resolve(job + ".err"))
        : run(source + " --job " + job).out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"last lines", "diagnose", "diagnose notes"})
  void aQuietCommandIsNamedByItsInput_withWhatItWasBlockedOn(String source) throws IOException {
    assertThat(output(source, "one")).containsPattern(" hung" + QUIET).containsOnlyOnce("quiet");
  }

  @ParameterizedTest
  @ValueSource(strings = {"last lines", "diagnose"})
  void threeAreNamed_andTheRestAreCounted(String source) throws IOException {
    assertThat(output(source, "five"))
        .containsPattern("(hung\\d" + QUIET + "\\W+){3}2 more commands had been quiet");
  }

  @ParameterizedTest
  @ValueSource(strings = {"last lines", "diagnose"})
  void whatACommandDoesAfterTheSignalDoesNotCount(String source) throws IOException {
    assertThat(output(source, "tidy")).containsPattern("tidy" + QUIET);
  }

  @ParameterizedTest
  @ValueSource(strings = {"last lines", "diagnose"})
  void aBusyBatchGetsNoSuchLines(String source) throws IOException {
    assertThat(output(source, "busy"))
        .contains("run the same command again")
        .doesNotContain("quiet");
  }

  @Test
  void theCommandOfAStepIsDiagnosedToo() throws IOException {
    assertThat(output("diagnose", "step")).containsPattern("notes" + QUIET);
  }

  @Test
  void theAdviceSaysThatTheCommandMayHangAgain() throws IOException {
    assertThat(output("diagnose notes", "one"))
        .contains("hung may have been stuck")
        .doesNotContain("nothing needs repair");
  }

  @Test
  void theCheckStaysSilent() {
    assertThat(run("stats --check -q").code()).isZero();
  }
}
