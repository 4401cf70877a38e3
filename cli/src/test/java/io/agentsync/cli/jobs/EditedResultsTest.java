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
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of a result's file that someone has corrected by hand. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class EditedResultsTest {

  enum Destination {
    OUTFILE("--outfile=de/{}.txt", "de/a.txt.bak"),
    RESULTS_DIR("--results-dir=de", "de/.agent-sync-backups/a.txt.bak");

    private final String option;
    private final String backup;

    Destination(String option, String backup) {
      this.option = option;
      this.backup = backup;
    }
  }

  @TempDir Path directory;

  @BeforeEach
  void createStore() throws IOException {
    QuickStore.create(file("store"));
  }

  private Tool tool() {
    return Tool.in(Map.of("AGENT_SYNC_STORE", file("store").toString(), "AGENT_SYNC_JOB", "j"))
        .inDirectory(directory);
  }

  private Path file(String name) {
    return directory.resolve(name);
  }

  /** Runs the batch. A command that has to run prints the answer. */
  private Ran run(Destination to, String inputs, String answer) throws IOException {
    Files.writeString(file("answer"), answer);
    return tool()
        .reading(
            new ByteArrayInputStream(inputs.replace(' ', '\n').getBytes(UTF_8)),
            "fanout",
            "f",
            to.option,
            "--changed=keep",
            "sh",
            "-c",
            "cat \"$0\"",
            file("answer").toString());
  }

  private void correct(Destination to) throws IOException {
    run(to, "a b", "bad");
    Files.writeString(file("de/a.txt"), "corrected");
  }

  @ParameterizedTest
  @Tag("needs-time")
  @EnumSource
  void aCorrectionSurvivesTenRuns_aCleanup_andAnotherChange(Destination to) throws IOException {
    correct(to);

    for (int run = 0; run < 10; run++) {
      run(to, "a b", "unused");
    }
    assertThat(tool().at(Instant.now().plus(Duration.ofDays(8))).run("cleanup").out())
        .contains("1 job");
    run(to, "a b c", "other");

    assertThat(file("de/a.txt")).hasContent("corrected");
    assertThat(file("de/c.txt")).hasContent("other");
    assertThat(file(to.backup)).doesNotExist();
  }

  @ParameterizedTest
  @EnumSource
  void oneLineCountsTheEditedFiles(Destination to) throws IOException {
    correct(to);
    Files.writeString(file("de/b.txt"), "corrected too");

    assertThat(run(to, "a b", "unused").err())
        .isEqualTo(
            "sync-diag: kept 2 edited files, such as de/a.txt. Deleting a file brings its stored result back.\n");
  }

  @ParameterizedTest
  @Tag("needs-time")
  @EnumSource
  void deletingTheFileBringsTheResultBack(Destination to) throws IOException {
    correct(to);
    Files.delete(file("de/a.txt"));

    run(to, "a b", "unused");

    assertThat(file("de/a.txt")).hasContent("bad");
  }

  @ParameterizedTest
  @EnumSource
  void aRedoWithAnotherAnswerMovesTheCorrectionAside(Destination to) throws IOException {
    correct(to);
    tool().run("redo", "f", "a");

    run(to, "a b", "better");

    assertThat(file("de/a.txt")).hasContent("better");
    assertThat(file(to.backup)).hasContent("corrected");
  }

  @ParameterizedTest
  @Tag("needs-time")
  @EnumSource
  void aRedoWithTheSameAnswerLeavesTheCorrection(Destination to) throws IOException {
    correct(to);
    tool().run("redo", "f", "a");

    run(to, "a b", "bad");

    assertThat(file("de/a.txt")).hasContent("corrected");
  }

  @ParameterizedTest
  @Tag("needs-time")
  @EnumSource
  void aCorrectionSurvivesARunWithoutItsInput(Destination to) throws IOException {
    correct(to);

    run(to, "b c", "other");
    run(to, "a b", "unused");

    assertThat(file("de/a.txt")).hasContent("corrected");
  }

  /** The files may have been checked out of a repository that lacks the index. */
  @ParameterizedTest
  @Tag("needs-time")
  @EnumSource
  void aCorrectionOfAFileThatAlreadyHeldItsResultStays(Destination to) throws IOException {
    Files.writeString(Files.createDirectory(file("de")).resolve("a.txt"), "bad");
    correct(to);

    run(to, "a b", "unused");
    run(to, "a b", "unused");

    assertThat(file("de/a.txt")).hasContent("corrected");
  }
}
