package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.text.ShellWord;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Real scripts under {@code resume -- COMMAND}, in the job j. */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class ResumeProcessesTest {

  private static final String AWAIT_GO = "until [ -e go ]; do sleep 0.1; done";

  @TempDir Path directory;
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void installTheTool() throws IOException {
    String java =
        Tool.java(Main.class.getName()).stream()
            .map(ShellWord::of)
            .collect(Collectors.joining(" "));
    Checkout.makeExecutable(
        Files.writeString(directory.resolve("sync-diag"), "#!/bin/sh\nexec " + java + " \"$@\"\n"));
  }

  @AfterEach
  void killTheRest() {
    for (Process process : started) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private Map<String, String> store() {
    return Map.of("AGENT_SYNC_STORE", directory.resolve("store").toString());
  }

  private Process start(String script) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                directory.resolve("sync-diag").toString(),
                "resume",
                "--job",
                "j",
                "--",
                "sh",
                "-c",
                script)
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectOutput(directory.resolve("out" + started.size()).toFile())
            .redirectError(directory.resolve("err" + started.size()).toFile());
    builder.environment().putAll(store());
    builder.environment().merge("PATH", directory.toString(), (old, own) -> own + ":" + old);
    started.add(builder.start());
    return started.get(started.size() - 1);
  }

  private String read(String file) throws IOException {
    Path path = directory.resolve(file);
    return Files.exists(path) ? Files.readString(path) : "";
  }

  private JsonNode job() {
    return Tool.in(store()).run("jobs", "--json").json().get("jobs").get(0);
  }

  private String outcome() {
    return job().get("outcome").asString();
  }

  @Test
  void anErrorOutsideAnyStageFailsTheJob_withItsExitCodeAndMessage() throws Exception {
    assertThat(start("echo 'Error: no footer' >&2; exit 7").waitFor()).isEqualTo(7);

    assertThat(outcome()).isEqualTo("FAILED");
    assertThat(job().get("message").asString()).contains("exit code 7", "no footer");
  }

  @Test
  void aFailedStageFailsTheJob_evenIfAPipeHidesIt() throws Exception {
    assertThat(start("sync-diag step s -- false | cat").waitFor()).isZero();

    assertThat(outcome()).isEqualTo("FAILED");
  }

  @Test
  void sigtermStopsBackgroundWorkers_andAbandonsTheJob() throws Exception {
    Process resume =
        start(
            "trap 'exit 0' TERM; sync-diag exec w --deliver-to g -- sh -c 'echo $$ >pid; exec sleep 600' & wait");
    SituationMaker.until("the worker runs", () -> read("pid").endsWith("\n"));

    resume.destroy();

    assertThat(resume.waitFor()).isEqualTo(143);
    assertThat(
            ProcessHandle.of(Long.parseLong(read("pid").strip()))
                .flatMap(it -> it.info().command()))
        .isEmpty();
    assertThat(outcome()).isEqualTo("ABANDONED");
    assertThat(Tool.in(store()).run("stats", "--check", "-q").code()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exit 130",
        "timeout --preserve-status 0.1 sleep 600",
        // SIGALRM makes the timeout expire, so the test does not depend on the speed of the start.
        "timeout --preserve-status 600 sync-diag step s -- sh -c 'touch go; exec sleep 600' & "
            + AWAIT_GO
            + "; kill -ALRM $!; wait $!"
      })
  void aScriptThatEndsWithASignalsCodeByItselfHasFailed(String script) throws Exception {
    start(script).waitFor();

    assertThat(outcome()).isEqualTo("FAILED");
    assertThat(Tool.in(store()).run("stats", "--check", "-q").code()).isOne();
  }

  @Test
  void aShutdownThatReachesTheScriptFirstAbandonsTheJob() throws Exception {
    assertThat(start("(sleep 0.1; kill $PPID) & kill $$").waitFor()).isEqualTo(143);

    assertThat(outcome()).isEqualTo("ABANDONED");
  }

  @Test
  void aShutdownThatReachesACommandFirstStopsItsBatch() throws Exception {
    start("echo a | sync-diag fanout f -- sh -c '(sleep 0.1; kill $PPID) & kill $$'").waitFor();

    assertThat(read("err0")).contains("f was interrupted by SIGTERM");
    assertThat(Tool.in(store()).run("explain", "f", "--job", "j").out()).doesNotContain("code 143");
  }

  @Test
  void aSecondCopySaysThatItIsWaiting_andRunsAfterTheFirst() throws Exception {
    Process first = start("echo first >>order; " + AWAIT_GO + "; echo done >>order");
    SituationMaker.until("the first copy runs", () -> !read("order").isEmpty());
    Process second = start("echo second >>order");
    SituationMaker.until("the second copy waits", () -> read("err1").contains("waiting for pid"));

    Files.createFile(directory.resolve("go"));

    assertThat(List.of(first.waitFor(), second.waitFor())).containsOnly(0);
    assertThat(read("order")).isEqualTo("first\ndone\nsecond\n");
  }

  @Test
  void aResumeInsideItDoesNotWaitForIt() throws Exception {
    assertThat(start("sync-diag resume && sync-diag resume -- echo inner").waitFor()).isZero();

    assertThat(read("out0")).isEqualTo("inner\n");
    assertThat(outcome()).isEqualTo("GOOD");
  }

  @Test
  void job10_aStepInALoopSucceedsAfterTwoFailures() throws Exception {
    String model =
        "echo call >>calls; [ $(wc -l <calls) -ge 3 ] || { echo 429 >&2; exit 1; }; echo ok";

    Process resume =
        start("for i in 1 2 3; do sync-diag step s -- sh -c '%s' && break; done".formatted(model));

    assertThat(resume.waitFor()).isZero();
    assertThat(read("out0")).isEqualTo("ok\n");
    assertThat(outcome()).isEqualTo("GOOD");
  }

  @Test
  void aJobThatIsOnlyReplayedPrintsOneLine() throws Exception {
    String script =
        "sync-diag step s -- echo a; echo b | sync-diag fanout f -- echo {}; sync-diag exec w --deliver-to g -- true; sync-diag gather g --agent lead --from w -q";
    start(script).waitFor();

    assertThat(start(script).waitFor()).isZero();
    assertThat(read("err1")).hasLineCount(1).startsWith("sync-diag: resuming job j");
  }

  @Test
  void job13_aRedoOutlastsARunThatIsKilled() throws Exception {
    Files.writeString(directory.resolve("ask.sh"), "echo $1 >>calls; " + AWAIT_GO + "; echo $1 $$");
    String script =
        "set -e; seq 40 | sync-diag fanout f -- sh ask.sh {} >found; sync-diag step s --stdin -- sh ask.sh summary <found";
    Files.createFile(directory.resolve("go"));
    start(script).waitFor();
    Files.delete(directory.resolve("go"));
    Files.delete(directory.resolve("calls"));
    Tool.in(store()).run("redo", "f", "7", "--job", "j");
    Process killed = start(script);
    SituationMaker.until("the worker runs", () -> !read("calls").isEmpty());
    List<ProcessHandle> descendants = killed.descendants().toList();
    killed.destroyForcibly().waitFor();
    descendants.forEach(ProcessHandle::destroyForcibly);
    Files.delete(directory.resolve("calls"));
    Files.createFile(directory.resolve("go"));

    assertThat(start(script).waitFor()).isZero();
    assertThat(read("calls")).isEqualTo("7\nsummary\n");
  }

  @Test
  void cancelingStopsTheScript() throws Exception {
    Process resume = start("echo up >up; " + AWAIT_GO);
    SituationMaker.until("the script runs", () -> !read("up").isEmpty());

    Tool.in(store()).run("cancel", "--job", "j");

    assertThat(resume.waitFor()).isEqualTo(1);
    assertThat(outcome()).isEqualTo("CANCELED");
  }
}
