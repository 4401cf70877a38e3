package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What {@code exec --deliver-to} delivers for a real command. */
@EnabledOnOs(OS.LINUX)
@Tag("needs-time")
class ExecDeliveryTest {

  @TempDir Path directory;

  private Path store() {
    return directory.resolve("store");
  }

  private Ran run(String call, String... more) {
    return Tool.on(store()).inDirectory(directory).run(Tool.plus(call.split(" ", -1), more));
  }

  /** Runs a script as the worker w. In the script, "$@" is the tool. */
  private Ran exec(String options, String script) {
    String[] shell = {"sh", "-c", "cd \"$0\"; " + script, directory.toString()};
    return run(
        "exec w --deliver-to job " + options + "--",
        Tool.plus(shell, Tool.command(store()).toArray(String[]::new)));
  }

  private JsonNode gathered() {
    return run("gather job --agent lead --from w --timeout 1ms --json").json();
  }

  private boolean commandRan() {
    return Files.exists(directory.resolve("ran"));
  }

  @Test
  void g02_withoutAPayloadExit0IsASuccess() {
    assertThat(exec("", "true").code()).isZero();
    assertThat(gathered().get("succeeded")).hasToString("[\"w\"]");
    assertThat(run("registry --json").json().get("agents")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "echo 1 >out; exit 3 | 3 | 3 | exited with code 3",
        "kill -9 $$ | 137 | 137 | SIGKILL",
        "exec no-such-program 2>/dev/null | 127 | 127 | not found",
        "true | 1 | 0 | did not write out",
        "echo { >out | 1 | 0 | not valid JSON",
        ": >out | 1 | 0 | empty",
        "mkfifo out | 1 | 0 | not a regular file",
        "printf '\"%0300000d\"' 0 >out | 1 | 0 | KiB",
        "printf '\"%02000000d\"' 0 >out | 1 | 0 | 1 MiB",
      })
  void g02_aCommandWithoutAResultIsAFailure(String script, int ofExec, int ofCommand, String why) {
    assertThat(exec("--payload @out ", script).code()).isEqualTo(ofExec);

    JsonNode failure = gathered().at("/failures/w");
    assertThat(failure.get("kind").asString()).isEqualTo("FAILED");
    assertThat(failure.get("exitCode").asInt()).isEqualTo(ofCommand);
    assertThat(failure.get("message").asString()).contains(why);
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "cat out >/dev/null", "chmod 400 out", "ln out link"})
  void aLeftoverFileIsAFailure_andIsKept(String script) throws IOException {
    Path out = Files.writeString(directory.resolve("out"), "1");

    assertThat(exec("--payload @out ", script).code()).isEqualTo(1);
    assertThat(gathered().at("/failures/w/message").asString()).contains("left over");
    assertThat(out).hasContent("1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"printf 1 >out", "mv twin out", "cp -p twin out", "rm out; cp -p twin out"})
  void aFileThatIsWrittenAgainCounts_evenWithTheSameContentAndTime(String script)
      throws IOException {
    Path out = Files.writeString(directory.resolve("out"), "1");
    Files.setLastModifiedTime(
        Files.copy(out, directory.resolve("twin")), Files.getLastModifiedTime(out));

    assertThat(exec("--payload @out ", script).code()).isZero();
    assertThat(gathered().get("results")).hasToString("{\"w\":1}");
  }

  @Test
  void g05_aRestartedWorkerReplacesItsFailure() {
    exec("", "exit 3");

    assertThat(exec("", "true").code()).isZero();
    assertThat(gathered().get("outcome").asString()).isEqualTo("COMPLETED");
  }

  @Test
  void g06_theWorkerIsRegisteredAndStartedBeforeItsCommandRuns() {
    exec("", "\"$@\" wait job --timeout 1ms -o plain >ran 2>&1");

    assertThat(directory.resolve("ran")).content().contains("job\tw\tAWAITED");
  }

  @Test
  void aResultThatTheCommandDeliversIsNotLate() throws InterruptedException {
    lead("w");

    Ran ran = exec("--payload @none ", "\"$@\" deliver job --payload 7 -q");

    assertThat(ran.code()).isZero();
    assertThat(ran.err()).isEmpty();
    JsonNode gathered = run("wait job --json").json();
    assertThat(gathered.get("results")).hasToString("{\"w\":7}");
    assertThat(gathered.get("lateWorkers")).isEmpty();
  }

  @Test
  void aFailureThatTheCommandDeliversIsKept_evenIfItRepeatsAnEarlierOne() {
    run("deliver job --agent w --fail quota");

    assertThat(exec("", "\"$@\" deliver job --fail quota -q").code()).isEqualTo(1);
    assertThat(gathered().at("/failures/w/message").asString()).isEqualTo("quota");
  }

  @Test
  void r01_theCommandMayUpdateItsAgent_whichStaysTiedToExec() {
    Ran ran =
        exec(
            "--payload @out ",
            "\"$@\" register w --role new -q && \"$@\" status w active -q && \"$@\" registry --json >out");

    assertThat(ran.code()).as(ran.err()).isZero();
    JsonNode agent = gathered().at("/results/w/agents/0");
    assertThat(agent.get("role").asString()).isEqualTo("new");
    assertThat(agent.get("process").asString()).startsWith("pid " + ProcessHandle.current().pid());
    assertThat(run("registry --json").json().get("agents")).isEmpty();
  }

  @Test
  void g07_aResultThatComesTooLateExitsWith1() {
    Ran ran = exec("", "\"$@\" abort job -q");

    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.err()).contains("w is too late");
  }

  @Test
  void g07_aSpentIdIsReportedBeforeTheCommandRuns() {
    gathered();

    Ran ran = exec("", "touch ran");

    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.err()).contains("has already ended", "The command is run anyway");
    assertThat(run("wait job --json").json().get("lateWorkers")).hasSize(1);
    assertThat(run("registry --json").json().get("agents")).isEmpty();
  }

  @Test
  void g01_theIdOfASyncPointIsReportedBeforeTheCommandRuns() {
    run("sync job --agent a --with a");

    assertThat(exec("", "touch ran").code()).isEqualTo(2);
    assertThat(commandRan()).isFalse();
  }

  @Test
  void g07_workThatAlreadyCountsIsNotRepeated() throws IOException {
    exec("--run r ", "touch ran");
    Files.delete(directory.resolve("ran"));
    run("gather job --agent lead --from w --run r");

    assertThat(exec("--run r ", "touch ran").code()).isZero();
    assertThat(commandRan()).isFalse();
  }

  @Test
  void g08_anUnexpectedWorkerExitsWith3_andTheLeadSeesItsName() throws InterruptedException {
    lead("other");

    assertThat(exec("", "touch ran").code()).isEqualTo(3);
    assertThat(commandRan()).isTrue();
    assertThat(run("wait job --timeout 1ms").out()).contains("Not asked for: w");
  }

  @Test
  void g02_everyLateAttemptStoresItsOwnResult() {
    exec("", "true");
    gathered();

    assertThat(exec("--payload @out ", "echo '[2]' >out").code()).isOne();
    assertThat(exec("--payload @out ", "echo '[3]' >out").code()).isOne();
    assertThat(store().resolve("gathers/job.jsonl")).content().contains("[2]", "[3]");
  }

  @Test
  void anAttemptAfterACleanupIsLate() {
    exec("", "true");
    gathered();
    run("cleanup");

    assertThat(exec("", "true").code()).isOne();
  }

  @Test
  void aSuccessfulRerunIsNotBlamedForTheEarlierFailure() {
    exec("", "false");
    gathered();

    assertThat(exec("", "true").err()).contains("too late").doesNotContain("delivered a failure");
  }

  @Test
  void aSkippedCommandLearnsTheAgeOfItsResult() {
    exec("", "true");

    assertThat(exec("-q ", "true").err()).contains("was not run", " ago", "round into the ID");
  }

  /** Fixes the plan, and leaves the gather open. */
  private void lead(String worker) throws InterruptedException {
    try (TestStore store = new TestStore(store())) {
      store
          .synchronizer()
          .gathers()
          .gather("job", "lead", Object.class)
          .from(worker)
          .within(Duration.ofHours(1))
          .poll(Duration.ofSeconds(1));
    }
  }
}
