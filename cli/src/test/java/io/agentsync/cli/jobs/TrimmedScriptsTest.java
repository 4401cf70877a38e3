package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.testing.ShortPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shell jobs that are run again and again, and that a cleanup trims a month later (JOB-15). */
@Tag("needs-time")
@Timeout(300)
class TrimmedScriptsTest {

  private static final String STEPS =
      "for it; do sync-diag step revise --timeout 2m -- work $it; done";
  private static final String BATCHES =
      "for it; do echo $it | sync-diag fanout notes -- work {}; done";

  @TempDir(factory = ShortPath.class)
  private Path directory;

  @BeforeEach
  void install() throws IOException {
    Path bin = Files.createDirectory(directory.resolve("bin"));
    String tool =
        Tool.java(Main.class.getName()).stream().collect(Collectors.joining("' '", "'", "'"));
    Checkout.makeExecutable(
        Files.writeString(bin.resolve("sync-diag"), "#!/bin/sh\nexec " + tool + " \"$@\"\n"));
    Checkout.makeExecutable(
        Files.writeString(
            bin.resolve("work"), "#!/bin/sh\necho $1 >>calls; echo about $1; [ $1 != broken ]\n"));
  }

  @Test
  void everyInputOfAStepInALoopStays_evenIfTheFirstWasOnlyReplayed() throws Exception {
    resume(STEPS, "old a");
    resume(STEPS, "a b");

    trimTwice();

    assertThat(resume(STEPS, "old a b")).containsExactly("old");
  }

  @Test
  void everyInputOfAFanoutInALoopStays_evenIfTheFirstWasOnlyReplayed() throws Exception {
    resume(BATCHES, "old a");
    resume(BATCHES, "a b c");

    trimTwice();

    assertThat(resume(BATCHES, "old a b c")).containsExactly("old");
  }

  /** Such records do not name their run, so only the program's journal tells what the run was. */
  @Test
  void aLoopOfAnEarlierVersionStays_afterItsRunHasBeenTrimmed() throws Exception {
    resume(BATCHES, "a b c");
    String marked = notes();
    Files.writeString(journal(), marked.replaceAll(",\"run\":\"[^\"]*\"|,\"first\":true", ""));
    assertThat(notes()).isNotEqualTo(marked);
    resume("true", "");

    assertThat(cleanUp().out()).contains("the records of earlier runs");
    cleanUp();

    assertThat(resume(BATCHES, "a b c")).isEmpty();
  }

  @Test
  void aFanoutByItselfIsARun() throws Exception {
    fanout("old same");
    fanout("new same");

    trimTwice();

    assertThat(fanout("old new same")).containsExactly("old");
  }

  @Tag("full-size-only")
  @Test
  void aFanoutThatHasFailedMakesNothingOutdated() throws Exception {
    fanout("old");
    shell("! printf '%s\\n' new broken | sync-diag fanout notes -- work {}");

    cleanUp();
    cleanUp();

    assertThat(fanout("old new")).isEmpty();
  }

  @Tag("full-size-only")
  @Test
  void workersUnderExecLoseOnlyTheirOutdatedResults() throws Exception {
    String script =
        "for it; do sync-diag exec $it --deliver-to notes -- work $it; done; sync-diag gather notes --agent lead --from $1,$2 --timeout 2m";
    resume(script, "old same");
    shell("sync-diag redo notes old");
    resume(script, "new same");

    trimTwice();

    assertThat(resume(script, "new same")).isEmpty();
    assertThat(notes()).doesNotContain("about old");
  }

  @Test
  void theCleanupOfOneJobTrimsIt() throws Exception {
    fanout("old");
    fanout("new");

    cleanUp("--job", "j");

    assertThat(notes()).doesNotContain("about old");
  }

  @Test
  void explainSaysThatATrimmedAttemptIsNoLongerRecorded() throws Exception {
    fanout("old");
    fanout("new");
    cleanUp();

    assertThat(later().run("explain", "notes#1", "--job", "j").err()).contains("no longer");
  }

  @Test
  void theTableHasOneRowForTheJob_andNoReportRaisesAnAlarm() throws Exception {
    fanout("old same");
    fanout("new same");

    assertThat(cleanUp("--dry-run").lines())
        .filteredOn(it -> it.contains("part of job"))
        .singleElement()
        .asString()
        .matches("would delete +part of job +j +1 result and 1 attempt.*");
    assertThat(cleanUp().lines())
        .filteredOn(it -> it.contains("part of job"))
        .singleElement()
        .asString()
        .matches("deleted +part of job +j +1 result and 1 attempt.*");

    for (String report :
        List.of("explain --job j", "explain notes --job j", "diagnose", "stats --check")) {
      Ran ran = later().run(report.split(" ", -1));
      assertThat(ran.code()).as("%s: %s", report, ran).isZero();
    }
  }

  @Tag("full-size-only")
  @Test
  void redoFindsAResultThatATrimHasCarriedOver() throws Exception {
    fanout("old same");
    fanout("new same");
    trimTwice();

    shell("sync-diag redo notes same");

    assertThat(fanout("new same")).containsExactly("same");
  }

  /** The second cleanup has to decide from what the first has left. */
  private void trimTwice() {
    assertThat(cleanUp().out()).contains("Deleted the outdated parts of 1 job");
    assertThat(cleanUp().out()).doesNotContain("outdated");
  }

  private Ran cleanUp(String... options) {
    Ran ran = later().run(Tool.plus(new String[] {"cleanup", "--older-than=365d"}, options));
    assertThat(ran.code()).as(ran.err()).isZero();
    return ran;
  }

  private Tool later() {
    return Tool.on(store()).at(Instant.now().plus(Duration.ofDays(31)));
  }

  private List<String> fanout(String inputs) throws Exception {
    return shell("printf '%s\\n' " + inputs + " | sync-diag fanout notes -- work {}");
  }

  private List<String> resume(String script, String inputs) throws Exception {
    return shell("sync-diag resume -- sh -ec '" + script + "' - " + inputs);
  }

  /** Runs a command in the job j, and returns the inputs for which it has made a call. */
  private List<String> shell(String command) throws Exception {
    Path calls = Files.writeString(directory.resolve("calls"), "");
    Path output = directory.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", command)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "PATH",
                directory.resolve("bin") + File.pathSeparator + System.getenv("PATH"),
                "AGENT_SYNC_STORE",
                store().toString(),
                "AGENT_SYNC_JOB",
                "j"));
    Process script = builder.start();
    try {
      assertThat(script.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      script.descendants().forEach(ProcessHandle::destroyForcibly);
      script.destroyForcibly();
    }
    return Files.readAllLines(calls);
  }

  private String notes() throws IOException {
    return Files.readString(journal());
  }

  private Path journal() {
    return store().resolve("runs/j/jobgathers/notes.jsonl");
  }

  private Path store() {
    return directory.resolve("store");
  }
}
