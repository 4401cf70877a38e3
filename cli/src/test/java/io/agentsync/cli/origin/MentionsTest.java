package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.origin.Project.Call;
import io.agentsync.cli.origin.Project.Kind;
import io.agentsync.cli.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What belongs to the result of a command, apart from its words (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class MentionsTest {

  private static final List<String> ABC = List.of("a", "b", "c");

  @TempDir Path directory;
  private Project project;

  @BeforeEach
  void createProject() throws IOException {
    project = new Project(directory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          Review notes.txt             ~ 2
          Please review notes.txt.     ~ 2
          What is in `notes.txt`?      ~ 2
          See notes.txt:12             ~ 2
          cat "notes.txt"|wc           ~ 2
          wc <./notes.txt              ~ 2
          date >log; cat notes.txt     ~ 2
          @notes.txt                   ~ 2
          input=a.txt,notes.txt        ~ 2
          date >notes.txt              ~ 0
          date 2>> "notes.txt"         ~ 0
          Review notes                 ~ 0
          See http://notes.txt         ~ 0
          """)
  void job16_aFileCountsInsideAWord(String word, String cost) throws InterruptedException {
    List<String> names = List.of("notes.txt", "notes");
    names.forEach(it -> project.write(it, "old"));
    project.step("s", List.of("echo", word));
    for (String name : names) {
      project.edit(name, "new");
    }

    assertThat(project.step("s", List.of("echo", word)).cost()).isEqualTo(cost);
  }

  @ParameterizedTest
  @CsvSource({"1000, 2", "1001, 0"})
  void aLongWordIsNotSearched(int length, String cost) throws InterruptedException {
    List<String> command = List.of("echo", "x".repeat(length - 6) + " a.txt");
    project.write("a.txt", "old");
    project.step("s", command);
    project.edit("a.txt", "new");

    assertThat(project.step("s", command).cost()).isEqualTo(cost);
  }

  @ParameterizedTest
  @CsvSource({
    "Review {}, a.txt, 0 Review a.txt",
    "@{}.txt, a, 0 @a.txt",
    "Use a.txt for {}, b, 2",
    "{}, Review a.txt, 0",
    "Please: {}, Review a.txt, 0"
  })
  void theCommandOfABatchIsSearched_butNotItsInput(String word, String input, String cost)
      throws InterruptedException {
    project.write("a.txt", "old");
    project.fanout(List.of(input), project.shell(":", word));
    project.edit("a.txt", "new");

    assertThat(project.fanout(List.of(input), project.shell(":", word)).cost()).isEqualTo(cost);
  }

  private void install(String name, String contents) throws IOException {
    project.environment.put("PATH", project.path("bin") + ":/usr/bin:/bin");
    Checkout.makeExecutable(Path.of(project.write(name, contents)));
  }

  @ParameterizedTest
  @CsvSource({"model, model", "model, model x | wc", "model, bin/model", "ask.py, ask.py"})
  void job16_anOwnScriptOnThePathCounts(String name, String word) throws IOException {
    install("bin/" + name, "#!/bin/sh\necho old");
    project.step("s", List.of("echo", "-c", word));
    install("bin/" + name, "#!/bin/sh\necho new");

    assertThat(project.step("s", List.of("echo", "-c", word)).err())
        .contains(name + " has changed");
  }

  @ParameterizedTest
  @CsvSource({"backup, 2", "Explain what a backup is, 0"})
  void itCountsAsAWord_butNotInAPrompt(String word, String cost) throws IOException {
    install("bin/backup", "#!/bin/sh\necho old");
    project.step("s", List.of("echo", word));
    install("bin/backup", "#!/bin/sh\necho new");

    assertThat(project.step("s", List.of("echo", word)).cost()).isEqualTo(cost);
  }

  @ParameterizedTest
  @ValueSource(strings = {"binary", "bin/binary", "link", "sync-diag"})
  void anInstalledProgramDoesNotCount(String word) throws IOException {
    for (String version : List.of("old", "new")) {
      install("bin/binary", "ELF\0" + version);
      install("bin/sync-diag", "#!/bin/sh\n" + version);
      install("lib/model", "#!/bin/sh\n" + version);
      Files.deleteIfExists(directory.resolve("bin/link"));
      Files.createSymbolicLink(directory.resolve("bin/link"), Path.of("../lib/model"));

      assertThat(project.step("s", List.of("echo", word)).cost()).isEqualTo("0");
    }
  }

  @ParameterizedTest
  @CsvSource({"translate, 2", "helper, 2", "unrelated, 0"})
  void job16_anExportedFunctionCounts_withThoseThatItCalls(String edited, String cost) {
    for (String name : List.of("translate", "helper", "unrelated")) {
      project.environment.put("BASH_FUNC_" + name + "%%", "() { helper old\n}");
    }
    List<String> command = List.of("echo", "translate \"$1\"");
    project.fanout(ABC, command);
    project.environment.put("BASH_FUNC_" + edited + "%%", "() { helper new\n}");

    assertThat(project.fanout(ABC, command).cost()).isEqualTo(cost);
  }

  @ParameterizedTest
  @EnumSource
  void job16_aPipeStopsEveryReplay(Kind kind) throws Exception {
    assertThat(new ProcessBuilder("mkfifo", project.path("diff")).start().waitFor()).isZero();
    List<String> command = List.of("echo", "diff");
    project.beginRun();

    assertThat(project.stage(kind, command, "--changed=keep=diff").cost()).isEqualTo("0");
    assertThat(project.stage(kind, command, "--changed=keep").cost()).isEqualTo("0");
    assertThat(project.stage(kind, command).err()).contains("reads the pipe diff");
  }

  @ParameterizedTest
  @CsvSource({
    "--results-dir=parts, parts, 0 sum",
    "--results-dir=parts, cat parts/*, 0 sum",
    "--results-dir=parts, parts/a.txt, 0 sum",
    "--outfile=parts/{}.md, parts, 0 sum",
    "--outfile=parts/{}.md, parts/a.md, 0 sum",
    "--results-dir=parts/below, parts, 0"
  })
  void job16_aStepFollowsTheResultsThatABatchHasSaved(String option, String word, String cost) {
    project.fanout(ABC, List.of("echo", "old"), option);
    project.step("sum", project.shell(":", "sum", word));
    project.fanout(ABC, List.of("echo", "new"), option);

    assertThat(project.step("sum", project.shell(":", "sum", word)).cost()).isEqualTo(cost);
    project.fanout(ABC, List.of("echo", "new"), option);
    assertThat(project.step("sum", project.shell(":", "sum", word)).cost()).isEqualTo("0");
  }

  @ParameterizedTest
  @CsvSource({"parts/a.txt, 0 sum", "parts/mine.txt, 0"})
  void onlyTheResultsInADirectoryCount_evenIfCorrectedByHand(String edited, String cost) {
    project.fanout(ABC, List.of("echo"), "--results-dir=parts");
    project.step("sum", project.shell(":", "sum", "parts"));
    project.write(edited, "corrected");

    assertThat(project.step("sum", project.shell(":", "sum", "parts")).cost()).isEqualTo(cost);
  }

  @Test
  void stagesMayShareTheDirectoryThatTheyName() {
    for (int run = 0; run < 2; run++) {
      project.beginRun();
      project.run(project.tool(), ABC, List.of("fanout", "draft", "--outfile=out/{}.1", "echo"));
      Call step = project.step("sum", project.shell(":", "sum", "out"));
      Call batch = project.fanout(ABC, project.shell("echo", "{}", "out"), "--outfile=out/{}.2");

      assertThat(List.of(step.cost(), batch.cost()))
          .isEqualTo(run == 0 ? List.of("0 sum", "0 a b c") : List.of("0", "0"));
    }
  }

  @Test
  void theBatchMayHaveANewId() {
    for (String model : List.of("small", "large")) {
      project.run(
          project.tool(), ABC, List.of("fanout", model, "--results-dir=parts", "echo", model));

      assertThat(project.step("sum", project.shell(":", "sum", "parts")).cost()).isEqualTo("0 sum");
    }
  }

  @Test
  void theResultsOfAGatherCountToo() {
    for (String version : List.of("old", "new")) {
      project.exec("w", List.of("echo", version));
      project.tool().run("gather", "s", "--agent=lead", "--from=w", "--results-dir=parts");

      assertThat(project.step("sum", project.shell(":", "sum", "parts")).cost()).isEqualTo("0 sum");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--job=j", "--job=other"})
  void theResultsOfALaterBatchOrOfAnotherJobDoNotCount(String job) {
    project.fanout(ABC, List.of("echo", "old"), "--results-dir=parts", "--job=yesterday");
    project.step("prepare", project.shell(":", "prepare", "parts"));
    project.fanout(ABC, List.of("echo"), "--results-dir=parts", job);

    assertThat(project.step("prepare", project.shell(":", "prepare", "parts")).cost())
        .isEqualTo("0");
  }
}
