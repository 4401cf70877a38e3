package io.agentsync.cli.origin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.text.ShellWord;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Changes under a real {@code resume}, in the user's default store (JOB-16). */
@Tag("needs-time")
@DisabledOnOs(OS.WINDOWS)
@Timeout(300)
class ResumedChangesTest {

  @TempDir Path directory;

  @BeforeEach
  void installTheTool() throws IOException {
    Path bin = Files.createDirectory(directory.resolve("bin"));
    String java =
        Tool.java(Main.class.getName()).stream()
            .map(ShellWord::of)
            .collect(Collectors.joining(" "));
    Checkout.makeExecutable(
        Files.writeString(bin.resolve("sync-diag"), "#!/bin/sh\nexec " + java + " \"$@\"\n"));
  }

  private Ran shell(String script) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", script)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectOutput(directory.resolve("out").toFile())
            .redirectError(directory.resolve("err").toFile());
    builder.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
    builder.environment().put("XDG_STATE_HOME", directory.resolve("state").toString());
    builder.environment().put("AGENT_SYNC_JOB", "j");
    Process process = builder.start();
    try {
      return new Ran(
          process.waitFor(),
          Files.readString(directory.resolve("out")),
          Files.readString(directory.resolve("err")));
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  @Test
  void job16_resumePassesItsOptionOn() throws Exception {
    String job = " -- sync-diag step s --timeout 2m -- cat text";
    shell("echo old >text; sync-diag resume" + job + "; echo new >text");

    assertThat(shell("sync-diag resume --changed repeat" + job).out()).isEqualTo("new\n");
  }

  @Test
  void job16_aStepRunsAgainIfThisRunHasWrittenItsFile() throws Exception {
    String job =
        "sync-diag resume -- sh -c 'echo %s >text; sync-diag step s --timeout 2m -- cat text'";
    shell(job.formatted("old"));

    assertThat(shell(job.formatted("new")).out()).isEqualTo("new\n");
  }

  @Test
  void theJobHasFailed_evenIfItsScriptGoesOn() throws Exception {
    String job = "sync-diag resume -- sh -c 'sync-diag step s --timeout 2m -- cat text; true'";
    shell("echo old >text; " + job + "; echo new >text; " + job);

    assertThat(shell("sync-diag jobs -o plain --outcome failed").out()).isNotEmpty();
  }

  @Test
  void aStopOutlastsALaterCallWithOtherInput_butNotTheNextRun() throws Exception {
    String job =
        "sync-diag resume %s -- sh -c 'for it; do sync-diag step s --timeout 2m -- cat text $it; done' - ";
    String failed = "; sync-diag jobs -o plain --outcome failed";
    shell("echo old >text; touch a b; " + job.formatted("") + "a; echo new >text");

    assertThat(shell(job.formatted("") + "a b >/dev/null" + failed).out()).isNotEmpty();
    assertThat(shell(job.formatted("--changed keep") + "a b >/dev/null" + failed).out()).isEmpty();
  }

  @Test
  void aRunThatAStopHasEndedSendsNoMailOnceThatIsCleared() throws Exception {
    String job = " -- sync-diag exec w --deliver-to s -- cat text >/dev/null; ";
    shell("echo old >text; sync-diag resume" + job + "echo new >text; sync-diag resume" + job);

    assertThat(shell("sync-diag resume --changed keep" + job + "sync-diag stats --changes"))
        .returns("", Ran::out)
        .returns(0, Ran::code);
  }

  @Test
  void aScriptThatThisRunHasOnlyMadeExecutableWasNotWrittenByIt() throws Exception {
    String job =
        "sync-diag resume -- sh -c 'chmod +x ask; sync-diag step s --timeout 2m -- sh ask'";
    shell("echo echo old >ask; " + job + "; echo echo new >ask; sleep 0.1");

    assertThat(shell(job).code()).isEqualTo(2);
  }

  @Test
  void aStageInsideAnotherOneHasTheSameEnvironment() throws Exception {
    Files.writeString(
        directory.resolve("job.sh"),
        """
        set -e
        sync-diag step plan --timeout 2m -- echo it
        sync-diag step outer --timeout 2m -- sh -c ': /usr/bin/node; sync-diag step plan -- echo it'
        """);

    assertThat(shell("sync-diag resume -- sh job.sh").out()).isEqualTo("it\nit\n");
  }

  @Test
  void theOldCommandDoesNotBringItsResultBack_whileTheNewOneIsRunning() throws Exception {
    Ran ran =
        shell(
            """
            work() { sync-diag exec a --deliver-to s --stdout -q -- "$@"; }
            work echo old
            work sh -c 'touch began; until [ -e go ]; do sleep 0.1; done; echo new' &
            until [ -e began ]; do sleep 0.1; done
            work echo old || echo refused
            touch go; wait
            sync-diag gather s --agent lead --from a --timeout 2m -q --results-dir r >/dev/null
            cat r/a.txt
            """);

    assertThat(ran.out()).isEqualTo("refused\nnew\n");
  }

  @Test
  void job16_aStageStopsOnlyIfItsOwnDirectoryAndThatOfResumeBothDiffer() throws Exception {
    String job =
        "sync-diag resume -- sh -c 'cd \"$0\" && sync-diag step s --timeout 2m -- echo it' ";
    shell("mkdir a b; " + job + "a");

    assertThat(shell(job + "b; cd b; " + job + "../a").out()).isEqualTo("it\nit\n");
    assertThat(shell("cd b; " + job + ".").err()).contains("another directory");
  }

  @Test
  void theStopPrintsTheLineOfResume_whichRunsAsItIs() throws Exception {
    String job = "sync-diag resume -- sh -c 'sync-diag step s --timeout 2m -- cat text'";
    Ran stop = shell("echo old >text; " + job + " >/dev/null; echo new >text; " + job);
    List<String> lines = stop.err().lines().filter(it -> it.contains("--changed")).toList();

    assertThat(lines).hasSize(2).allMatch(it -> it.strip().startsWith("sync-diag resume "));
    assertThat(shell("unset AGENT_SYNC_JOB; " + lines.getLast()).out()).isEqualTo("new\n");
  }

  @Test
  void resumeExemptsAFileForAStageInAnotherDirectory() throws Exception {
    String job =
        "sync-diag resume --changed keep=a/db -- sh -c 'cd a; sync-diag step s --timeout 2m -- cat db'";

    assertThat(shell("mkdir a; echo old >a/db; " + job + "; echo new >a/db; " + job).out())
        .isEqualTo("old\nold\n");
  }

  @Test
  void aStageUnderResumeKnowsTheStoreOfItsRepository() throws Exception {
    String job = "sync-diag resume -- sync-diag step s --timeout 2m -- echo it";
    shell(
        """
        mkdir -p main/.git/agent-sync main/.git/worktrees/other other; echo ref >main/.git/HEAD
        echo ../.. >main/.git/worktrees/other/commondir
        echo gitdir: ../main/.git/worktrees/other >other/.git; cd main
        """
            + job);

    assertThat(shell("cd other; " + job).err()).contains("another worktree");
  }

  @Test
  void whatAStoppedBatchHasWrittenIsTheWorkOfTheJob() throws Exception {
    String review = "sync-diag step review --timeout 2m -- cat draft";
    shell(
        "echo rough >draft; "
            + review
            + """

            echo a | sync-diag fanout revise -- sh -c 'echo half >$0; touch began; sleep 60' draft &
            until [ -e began ]; do sleep 0.1; done
            kill $!; wait
            """);

    assertThat(shell(review).out()).isEqualTo("rough\n");
  }

  @Test
  void aStageUnderExecKnowsThatNoOneHasNamedTheStore() throws Exception {
    String job = "sync-diag exec me -- sync-diag step s --timeout 2m -- echo it";
    shell("mkdir b; " + job);

    assertThat(shell("cd b; " + job).err()).contains("another directory");
  }

  @Test
  void ofTwoParallelCallsWithDifferentEnvironments_oneStops() throws Exception {
    Files.writeString(
        directory.resolve("job.sh"),
        """
        for m in small large; do
          MODEL=$m sync-diag step s --timeout 2m -- sh -c 'sleep 2; echo $MODEL' >$m.txt &
        done
        wait
        """);

    Ran ran = shell("sync-diag resume -- sh job.sh; grep . small.txt large.txt");

    assertThat(ran.out()).isIn("small.txt:small\n", "large.txt:large\n");
  }
}
