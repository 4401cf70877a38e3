package io.agentsync.cli.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.PastedCommand;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.WorkerFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What leaves the store as a mail, a line for Nagios or a notification has no inputs, keys or
 * errors of workers.
 */
@Tag("needs-time")
@Timeout(60)
@DisabledOnOs(OS.WINDOWS)
class PrivateAlarmsTest {
  private static final String KEY = "madeup42".repeat(4);
  private static final String TICKET = "Jane Doe asks for a refund of her order";

  /** The order of the inputs is not that of their workers' names. */
  private static final List<String> TICKETS = List.of("Thanks from Tom", TICKET, "Ask Ann again");

  private static final String[] PRIVATE = {"Jane", "order", "Tom", "Ann", "madeup"};

  @TempDir Path directory;
  private final CountDownLatch finish = new CountDownLatch(1);
  private AgentSynchronizer sync;
  private SyncJob job;
  private Tool tool;

  @BeforeEach
  void open() {
    Path store = directory.resolve("store");
    sync = AgentSynchronizer.builder().store(store).build();
    job = sync.job("j");
    tool =
        Tool.in(
            Map.of("AGENT_SYNC_STORE", store.toString(), "XDG_STATE_HOME", directory.toString()));
  }

  @AfterEach
  void close() {
    finish.countDown();
    sync.close();
  }

  private Tool.Ran run(String command) {
    return tool.run(command.split(" ", -1));
  }

  private String output(String command) {
    Tool.Ran ran = run(command);
    return ran.out() + ran.err();
  }

  /** Returns each notification's variables on a line. */
  private String notifications(String variables) throws IOException {
    Path inbox = Files.createTempFile(directory, "inbox", "");
    String command = "echo \"" + variables + "\" >>'" + inbox + "'";
    var _ = tool.run("monitor", "--interval=100ms", "--count=1", "--notify", command);
    return Files.readString(inbox);
  }

  private List<String> alarms() throws IOException {
    return List.of(
        output("stats --changes"),
        output("stats --check -q"),
        output("stats -o nagios"),
        notifications("$CAUSE $CAUSE_AGENTS $CAUSE_SYNC_POINTS $CAUSE_REMEDY"));
  }

  private void assertAlarmsSay(String expected) throws IOException {
    assertThat(alarms())
        .allSatisfy(it -> assertThat(it).contains(expected).doesNotContain(PRIVATE));
  }

  private Tool.Ran batch(String script) {
    return tool.reading(
        new ByteArrayInputStream(String.join("\n", TICKETS).getBytes(UTF_8)),
        Tool.plus("fanout labels --job j -- sh -c".split(" ", -1), script, "-"));
  }

  private void failBatch() {
    Tool.Ran ran =
        batch(
            "case $1 in J*) echo \"ValueError: HTTP 422: " + KEY + " for $1\" >&2; exit 1;; esac");
    assertThat(ran.code()).as(ran.err()).isEqualTo(1);
  }

  private static String refuse(String ticket) {
    throw new IllegalStateException("bad " + ticket + ": " + KEY);
  }

  @Test
  void anInputOfABatchGoesByItsPosition() throws IOException {
    failBatch();

    assertAlarmsSay("input 2 has failed (exited with code 1: ValueError, HTTP 422)");
  }

  @Test
  void soDoesAnInputOfAJavaFanOut() throws Exception {
    var _ =
        job.fanOut("labels", TICKETS, String.class, (me, it) -> it.equals(TICKET) ? refuse(it) : "")
            .awaitOutcome();

    assertAlarmsSay("input 2 has failed (threw java.lang.IllegalStateException)");
  }

  @Test
  void noErrorOfManyFailedInputsIsQuoted() throws IOException {
    var _ = batch("echo \"Error: no $1\" >&2; exit ${#1}");

    assertAlarmsSay("has failed (exited with code ");
  }

  @Test
  void aStepGoesByItsId() throws IOException {
    assertThatThrownBy(() ->
            job.step("label", TICKET, String.class, Duration.ofMinutes(1), (me, it) -> refuse(it)))
        .isInstanceOf(GatherFailedException.class);

    assertAlarmsSay("label has failed (threw java.lang.IllegalStateException)");
  }

  @Test
  void aShellStepHasOnlyItsExitCode() throws IOException {
    var _ = tool.run("step", "fetch", "--job=j", "sh", "-c", "echo Error: " + KEY + " >&2; exit 1");

    assertAlarmsSay("fetch has failed (exited with code 1)");
  }

  @Test
  void aWorkerUnderExecHasOnlyItsExitCode_evenWithoutALead() throws IOException {
    var _ =
        tool.run(
            "exec", "w", "--job=j", "--deliver-to=g", "sh", "-c", "echo Error: Jane >&2; exit 3");

    assertAlarmsSay("has failed (exited with code 3)");
  }

  @Test
  void aReasonThatAWorkerReportsIsLeftOut_evenIfItReadsLikeATimeout() throws IOException {
    job.synchronizer().gathers().fail("g", "w", WorkerFailure.reported("timed out after Jane"));
    var _ = run("gather g --job j --agent lead --from w --timeout 1m");

    assertAlarmsSay("w has failed: g failed");
  }

  @Test
  void theTimeoutOfACommandIsNamed() throws IOException {
    var _ =
        tool.reading(
            new ByteArrayInputStream("30".getBytes(UTF_8)),
            "fanout labels --job j --timeout 100ms -- sleep".split(" ", -1));

    assertAlarmsSay("input 1 has failed (timed out after 100ms)");
  }

  /** Runs a program that calls a step twice, and then throws. */
  private void failProgram(boolean firstCallFails, String error) {
    AtomicBoolean fails = new AtomicBoolean(firstCallFails);
    assertThatThrownBy(() ->
            job.resume(lead -> {
              for (int call = 0; call < 2; call++) {
                try {
                  var _ =
                      job.step(
                          "label",
                          TICKET,
                          String.class,
                          Duration.ofMinutes(1),
                          (me, it) -> fails.getAndSet(false) ? refuse(it) : "");
                  break;
                } catch (GatherFailedException handled) {
                  // The next call retries the step.
                }
              }
              throw new IllegalStateException(error);
            }))
        .hasMessage(error);
  }

  @Test
  void aProgramHasOnlyItsClassIfAWorkerHasFailed_evenIfTheRetryHasSucceeded() throws IOException {
    failProgram(true, TICKET);

    assertAlarmsSay("threw java.lang.IllegalStateException");
  }

  @Test
  void aProgramKeepsItsErrorIfNoWorkerOfItsRunHasFailed() throws IOException {
    failProgram(true, TICKET);
    failProgram(false, "upload refused: " + KEY);

    assertAlarmsSay("threw java.lang.IllegalStateException: upload refused: ***");
  }

  @Test
  void anAgentOutsideTheJobHasOnlyItsClassIfItsStageHasFailed() throws IOException {
    assertThatThrownBy(() ->
            sync.agent("outer")
                .run(me -> {
                  failBatch();
                  refuse(TICKET);
                }))
        .isInstanceOf(IllegalStateException.class);

    assertThat(output("stats --changes"))
        .contains("agent outer: has failed (threw java.lang.IllegalStateException)")
        .doesNotContain(PRIVATE);
  }

  @Test
  void soHasTheProgramOfAnotherJob() throws IOException {
    try (SyncJob outer = sync.job("outer")) {
      assertThatThrownBy(() ->
              outer.resume(me -> {
                failBatch();
                return refuse(TICKET);
              }))
          .isInstanceOf(IllegalStateException.class);
    }

    assertThat(output("stats --changes")).contains("outer").doesNotContain(PRIVATE);
  }

  @Test
  void soHasAnAgentWhoseWorkerHasFailedWithoutALead() throws IOException {
    assertThatThrownBy(() ->
            sync.agent("outer")
                .run(me -> {
                  job.synchronizer().gathers().fail("g", "w", WorkerFailure.reported(TICKET));
                  refuse(TICKET);
                }))
        .isInstanceOf(IllegalStateException.class);

    assertThat(output("stats --changes")).contains("agent outer").doesNotContain(PRIVATE);
  }

  @Test
  void anyOtherAgentOutsideTheJobKeepsItsError() {
    failBatch();
    var _ =
        tool.run("exec", "alone", "--keep-stderr", "sh", "-c", "echo Error: no disk >&2; exit 1");

    assertThat(output("stats --changes")).contains("Error: no disk");
  }

  @Test
  void aMemberKeepsItsError_evenIfAWorkerOfItsJobHasFailed() {
    failBatch();
    var _ =
        tool.run(
            Tool.plus(
                "phases p --job j --agent ann --with ann,bob --timeout 1m -- sh -c".split(" ", -1),
                "echo Error: no disk >&2; exit 1"));

    assertThat(output("stats --changes")).contains("Error: no disk");
  }

  /** Leaves the second worker running, in a step that should take a second. */
  private void hang() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    var _ =
        job.fanOut(
                "labels",
                TICKETS,
                String.class,
                (me, it) -> {
                  if (it.equals(TICKET)) {
                    me.doing("labeling " + it, Duration.ofSeconds(1));
                    started.countDown();
                    finish.await();
                  }
                  return "";
                })
            .within(Duration.ofHours(1))
            .awaitAsync();
    started.await();
  }

  @Test
  void aHungWorkerGoesByItsPosition_withoutItsAction() throws Exception {
    hang();
    tool = tool.at(Instant.now().plus(Duration.ofMinutes(5)));

    assertThat(output("stats --changes --warn-after 1m"))
        .contains("input 2")
        .doesNotContain(PRIVATE)
        .doesNotContain("labeling", "()");
  }

  @Test
  void aWorkerThatHasDiedGoesByItsPosition() throws IOException {
    var _ = batch("case $1 in J*) kill -9 $$;; esac");

    assertAlarmsSay("input 2 ");
  }

  @Test
  void theRemedyForAFailedWorkerWorks() throws Exception {
    hang();
    String worker =
        sync.job("j").synchronizer().registry().agents().stream()
            .map(it -> it.agentId())
            .filter(it -> it.startsWith("Jane"))
            .findAny()
            .orElseThrow();
    assertThat(run("status " + worker + " ERROR --job j").code()).isZero();

    String remedy = notifications("$CAUSE_REMEDY").strip();

    assertThat(remedy).contains(" input-2-").doesNotContain(PRIVATE);
    assertThat(PastedCommand.run(remedy, tool).out()).contains("Excused");
  }

  @Test
  void explainAcceptsTheAgentOfANotification() throws IOException {
    failBatch();

    String agent = notifications("$CAUSE_AGENTS").strip();

    assertThat(agent).startsWith("input-2-");
    assertThat(output("explain --job j --agent " + agent)).contains("Jane Doe");
  }

  @Test
  void anAllClearHasTheWordsOfItsAlarm() {
    failBatch();
    assertThat(run("stats --changes").code()).isEqualTo(1);
    assertThat(run("cleanup --older-than=0s --state=error").code()).isZero();

    assertThat(output("stats --changes"))
        .contains("No longer counts: sync point labels (job j): input 2 has failed")
        .doesNotContain(PRIVATE);
  }

  @Test
  void aFailureThatWasCleanedUpBeforeTheCheckGoesByItsPosition() {
    failBatch();
    assertThat(run("cleanup --older-than=0s --state=error").code()).isZero();

    assertThat(output("stats --changes"))
        .contains("input 2 has failed", "which no longer counts")
        .doesNotContain(PRIVATE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"explain", "explain --job j", "explain labels --job j"})
  void theHtmlReportMasksTheKey(String command) {
    failBatch();

    assertThat(output(command + " -o html")).contains("HTTP 422: ***").doesNotContain("madeup");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stats --check", "diagnose labels --job j", "explain --job j"})
  void theScreensShowEverything(String command) {
    failBatch();

    assertThat(output(command)).contains("Jane Doe", KEY);
  }
}
