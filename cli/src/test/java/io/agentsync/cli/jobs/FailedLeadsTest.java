package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.AnswerSchema;
import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.SituationClock;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.ShortPath;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The alarms about an agent that fails its job or run outside any wait (JOB-9). */
class FailedLeadsTest {

  private final SituationClock clock = new SituationClock();
  private AgentSynchronizer sync;
  private Tool tool;

  @BeforeEach
  void open(@TempDir(factory = ShortPath.class) Path directory) throws IOException {
    QuickStore.create(directory.resolve("store"));
    String store = directory.resolve("store").toString();
    sync = AgentSynchronizer.builder().environment(Map.of()).store(store).time(clock).build();
    tool =
        Tool.in(Map.of("AGENT_SYNC_STORE", store, "XDG_STATE_HOME", directory.toString()))
            .by(clock);
  }

  @AfterEach
  void close() {
    sync.close();
  }

  private AgentSynchronizer in(String id, boolean job) {
    clock.pass(Duration.ofSeconds(1));
    return InternalAccess.in(sync, new Scope(Optional.of(id), job));
  }

  private static void fail(AgentSynchronizer scope) {
    assertThatThrownBy(() ->
            scope
                .agent("lead")
                .run(me -> {
                  throw new IllegalStateException("upload refused");
                }))
        .hasMessage("upload refused");
  }

  private static void succeed(AgentSynchronizer scope) throws InterruptedException {
    scope.agent("lead").run(me -> {});
  }

  private int check() {
    return tool.run("stats", "--check").code();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void job09_aRestartEndsTheAlarm(boolean job) throws Exception {
    fail(in("first", job));
    assertThat(check()).isEqualTo(1);

    succeed(in("first", job));
    assertThat(check()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFailureIsForgottenADayAfterItIfALaterOneHasSucceeded(boolean job) throws Exception {
    fail(in("first", job));
    succeed(in("second", job));
    assertThat(check()).isEqualTo(1);

    clock.pass(Duration.ofDays(1));
    assertThat(check()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theSameErrorInTheNextJobIsNotMailedAgain(boolean job) {
    fail(in("first", job));
    assertThat(tool.run("stats", "--changes").out()).contains("upload refused");

    fail(in("second", job));
    assertThat(tool.run("stats", "--changes").out()).isEmpty();
  }

  @Test
  void aRunStaysFailedWhenItsAgentStartsAgainForAnotherRun() {
    tool.run("register", "boss", "--run", "first");
    tool.run("status", "boss", "error", "--action", "upload refused");
    clock.pass(Duration.ofSeconds(1));

    tool.run("register", "boss", "--run", "second");

    assertThat(outcomes("--run")).containsExactly("FAILED", "FAILED");
  }

  @Test
  void anAgentThatIsRemovedFromItsJobCountsInNeitherReport() {
    tool.run("arrive", "p", "--agent", "a", "--with", "a", "--job", "first");
    fail(in("first", true));

    in("first", true).registry().cleanupStaleAgents(Duration.ZERO);

    assertThat(outcomes("--job")).containsExactly("GOOD", "GOOD");
  }

  /** Returns the outcome of the first job or run, according to the list and to its story. */
  private List<String> outcomes(String option) {
    return Stream.of(
            tool.run("jobs", "--json", option, "first").json().get("jobs").get(0),
            tool.run("explain", "--json", option, "first").json())
        .map(it -> it.get("outcome").asString())
        .toList();
  }

  @Test
  void aFailureOfARunStaysForgottenAfterACleanup() {
    tool.run("arrive", "p", "--agent", "a", "--with", "a", "--run", "first");
    fail(in("first", false));
    clock.pass(Duration.ofDays(1));
    tool.run("arrive", "p", "--agent", "a", "--with", "a", "--run", "second");

    tool.run("cleanup");

    assertThat(check()).isZero();
  }

  @Test
  void aFailureOfARunIsForgottenWhileItsAgentServesALaterRun() {
    fail(in("first", false));
    clock.pass(Duration.ofDays(1));

    in("second", false).registry().registerAgent("lead", "", List.of());

    assertThat(check()).isZero();
  }

  @Test
  void job09_anEarlierRoundAnswersForAnAgentThatItContinuedWithout() {
    fail(in("first", true));
    clock.pass(Duration.ofSeconds(1));
    tool.run("arrive", "p", "--agent", "a", "--with", "lead", "--job", "first");
    tool.run("excuse", "p", "lead", "--job", "first");

    tool.run("arrive", "p", "--agent", "a", "--with", "a", "--round", "2", "--job", "first");

    assertThat(tool.run("list", "--json").out()).containsPattern("\"generation\": ?2");
    assertThat(outcomes("--job")).containsExactly("GOOD", "GOOD");
  }

  @Test
  void aRunRaisesNoAlarmOnceItsHistoryMayHaveExpired() {
    fail(in("first", false));

    clock.pass(Duration.ofDays(30));

    assertThat(check()).isZero();
  }

  @Test
  void theListShowsWhyASecondRunHasFailedBeforeItsGather() {
    tool.run("deliver", "g", "--agent", "w", "--fail", "oops", "--job", "first");
    tool.run("gather", "g", "--agent", "lead", "--from", "w", "--job", "first");
    tool.run("reopen", "--job", "first");

    fail(in("first", true));

    assertThat(tool.run("jobs").out()).contains("upload refused");
  }

  @Test
  void aFailureOutsideJobsAndRunsIsAnAlarm() {
    fail(sync);

    assertThat(check()).isOne();
  }

  @Test
  void cleaningUpTheFailedWaitOfARunEndsItsAlarm() {
    tool.run("deliver", "g", "--agent", "w", "--fail", "oops", "--run", "first");
    tool.run("gather", "g", "--agent", "lead", "--from", "w", "--run", "first");
    fail(in("first", false));

    tool.run("cleanup", "--state", "error");

    assertThat(check()).isZero();
  }

  @Test
  void theCheckOfManyFailedJobsSuggestsOneCommandThatShowsThemAll() throws Exception {
    for (int i = 1; i <= 8; i++) {
      fail(in("job" + i, true));
    }

    PrintedAlarms alarms = PrintedAlarms.of(tool.run("stats", "--check", "-q"));

    assertThat(alarms.commands()).hasSize(1);
    assertThat(alarms.follow(tool)).contains("job job1: lead", "job job8: lead");
  }

  @Test
  void theDiagnosisNamesTheAgentInJson() throws Exception {
    fail(in("first", true));

    Ran ran = tool.run("diagnose", "--json");

    assertThat(ran.code()).isEqualTo(1);
    new AnswerSchema("diagnose-all").assertDescribes(ran.json());
    JsonNode agent = ran.json().get("failedAgents").get(0);
    assertThat(agent.get("job").asString()).isEqualTo("first");
    assertThat(agent.get("message").asString()).contains("upload refused");
  }

  @Test
  void theDiagnosisNamesTheAgentInPlainOutput() {
    fail(in("first", true));

    assertThat(tool.run("diagnose", "-o", "plain").lines())
        .containsExactly(
            "failed-agent\tlead\tfirst\tthrew java.lang.IllegalStateException: upload refused\tfirst");
  }
}
