package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Programs whose commands kill them, run after run. */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(180)
class RepeatedDeathsTest {

  @TempDir static Path directory;

  @BeforeAll
  static void dieTwiceAtOneInput() throws Exception {
    Files.write(directory.resolve("inputs"), List.of("memo", "atlas", "later", "last"));
    batch("same", "atlas");
    batch("same", "atlas");
  }

  private static void batch(String job, String fatal) throws Exception {
    String script = "[ $1 != $0 ] || kill -9 $PPID; echo $1";
    die("fanout", "texts", "--job", job, "-P", "1", "--", "sh", "-c", script, fatal);
  }

  private static void die(String... args) throws Exception {
    Process process =
        new ProcessBuilder(Tool.command(directory.resolve("store"), args))
            .redirectInput(directory.resolve("inputs").toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    assertThat(process.waitFor()).as(Files.readString(directory.resolve("log"))).isEqualTo(137);
  }

  private static String screen(String... args) {
    String store = directory.resolve("store").toString();
    return Tool.in(Map.of("AGENT_SYNC_STORE", store, "COLUMNS", "500")).run(args).out();
  }

  @Test
  void theDiagnosisCountsTheDeaths_andNamesTheWorker() {
    assertThat(screen("diagnose", "--job", "same"))
        .contains(
            "died here 2 times in a row, and atlas was running every time", "one at a time (-P 1)")
        .doesNotContain("Run the program again");
  }

  @Test
  void theStoryAccusesNoQueuedWorker() {
    assertThat(screen("explain", "--job", "same").lines().filter(it -> it.contains("crashing")))
        .map(String::strip)
        .containsExactly("atlas keeps crashing");
  }

  @Test
  void theCheckCountsThemToo() {
    assertThat(screen("stats", "--check", "--job", "same")).contains("died 2 times in a row");
  }

  @Test
  void deathsAtDifferentWorkersAccuseNone() throws Exception {
    Path fatal = directory.resolve("fatal");
    String script = "[ $1 != $(cat \"$0\") ] || kill -9 $PPID; echo $1";
    for (String input : List.of("memo", "later")) {
      Files.writeString(fatal, input);
      die("fanout", "texts", "--job", "other", "-P", "1", "sh", "-c", script, fatal.toString());
    }
    assertThat(screen("diagnose", "--job", "other"))
        .contains("no worker was running every time", "Run the program again");
  }

  @Test
  void theDeathsAtAStepAreCounted() throws Exception {
    for (int i = 0; i < 2; i++) {
      die(
          "step",
          "plan",
          "--stdin",
          "--job",
          "step",
          "--timeout",
          "10m",
          "sh",
          "-c",
          "kill -9 $PPID");
    }
    assertThat(screen("diagnose", "--job", "step")).contains("died here 2 times in a row");
  }

  @Test
  void soAreTheDeathsOutsideAStage() throws Exception {
    for (int i = 0; i < 2; i++) {
      die("resume", "--job", "outside", "--", "sh", "-c", "kill -9 $PPID");
    }
    assertThat(screen("diagnose", "--job", "outside"))
        .contains("died 2 times in a row", "fix the crash");
  }
}
