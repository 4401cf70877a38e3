package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the model of agent a hears about the agents that it is waiting for, and when. */
@Tag("needs-time")
class MissingAgentsTest {

  private static final int LONG = 900;

  @TempDir Path directory;
  private TestClient client;
  private SynchronizedAgentRegistry registry;

  @BeforeEach
  void connect() {
    client = new TestClient(directory, Duration.ofMillis(20));
    registry = client.synchronizer().registry();
  }

  @AfterEach
  void close() {
    client.close();
  }

  private static Map<String, ?> waitingFor(String others, int seconds) {
    return Map.of("sync_point", "p", "agent", "a", "with", others, "wait_seconds", seconds);
  }

  private String meet(String others) {
    return client.ask("meet", waitingFor(others, 0));
  }

  private void beginToWait(String others) {
    client.beginCall("meet", waitingFor(others, LONG), Map.of("_meta", Map.of("progressToken", 1)));
  }

  /** Returns the next message, which must show that the call is still waiting. */
  private String progress() {
    JsonNode message = client.next();
    assertThat(message.path("method").asString("")).isEqualTo("notifications/progress");
    return message.at("/params/message").asString();
  }

  private String response() {
    long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    JsonNode message = client.next();
    while (!message.has("result")) {
      assertThat(System.nanoTime()).as("the call returns early").isLessThan(end);
      message = client.next();
    }
    return TestClient.text(message.get("result"));
  }

  private void checkIn(String agent) {
    client.ask("check_in", Map.of("agent", agent));
  }

  /** Records a prompt as the hook does. */
  private void prompt(String agent) throws IOException {
    Path journal = directory.resolve("agents/" + agent + ".jsonl");
    String registration =
        Files.readAllLines(journal).stream()
            .filter(line -> line.startsWith("{\"kind\":\"register\""))
            .map(line -> JsonMapper.shared().readTree(line).get("op").asString())
            .findFirst()
            .orElseThrow();
    Files.writeString(
        journal,
        """

        {"kind":"status","op":"hook","registration":"%s","status":"ACTIVE","needs":"an answer","at":"%s"}
        """
            .formatted(registration, Instant.now()),
        StandardOpenOption.APPEND);
  }

  /** Has an agent arrive at p some time ago. Call it first: an open session keeps its clock. */
  private void arrived(String agent, String other, Duration ago, Duration timeout) {
    Moment now = SystemTime.INSTANCE.now();
    try (AgentSynchronizer past =
        AgentSynchronizer.builder()
            .store(directory)
            .time(
                () -> new Moment(now.wall().minus(ago), now.domain(), now.nanos() - ago.toNanos()))
            .build()) {
      past.arrive("p", agent, Set.of(other), SyncOptions.builder().timeout(timeout).build());
    }
  }

  @Test
  void checkInRegistersTheAgent_andArrivesNowhere() {
    assertThat(client.ask("check_in", Map.of("agent", "b"))).startsWith("You are checked in as b");

    assertThat(registry.getActiveAgents()).containsExactly("b");
    assertThat(client.synchronizer().syncPointIds()).isEmpty();
  }

  @Test
  void checkInRefusesANameThatIsInUse() {
    try (SynchronizedAgentRegistry other = SynchronizedAgentRegistry.open(directory)) {
      other.registerAgent("b", "", List.of());

      assertThat(client.ask("check_in", Map.of("agent", "b"))).contains("the name b is in use");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"meet", "diagnose", "status"})
  void anAgentThatHasNotCheckedInMayBeAtWork(String tool) {
    arrived("a", "b", Duration.ofMinutes(5), Duration.ofHours(1));

    assertThat(client.ask(tool, tool.equals("meet") ? waitingFor("b", 0) : Map.of()))
        .containsPattern("b has not checked in and may be at work|b \\(not seen yet\\)")
        .doesNotContain("never started", "propose", "without b", "extend");
  }

  @Test
  void anAgentThatHasNotCheckedInDoesNotEndALongWait() {
    arrived("a", "b", Duration.ofMinutes(5), Duration.ofHours(1));
    beginToWait("b");

    assertThat(List.of(progress(), progress())).allMatch(text -> text.contains("not checked in"));
  }

  @Test
  void aTimeoutWithoutASignOfProgressDoesNotRecommendALongerOne() {
    assertThat(
            client.ask(
                "meet", Map.of("sync_point", "p", "agent", "a", "with", "b", "timeout", 0.05)))
        .contains("TIMED_OUT")
        .doesNotContain("longer");
  }

  @Test
  void theResponseSaysWhatARunningAgentIsDoing() {
    checkIn("b");
    registry.updateAgentStatus("b", AgentStatus.ACTIVE, "tool call: Bash");

    assertThat(meet("b")).contains("tool call: Bash").doesNotContain("extend", "propose");
  }

  @Test
  void nothingFollowsACommandOnItsLine() {
    checkIn("b");
    registry.updateAgentStatus("b", AgentStatus.ERROR, "no disk");
    client.skip(Duration.ofSeconds(1));
    client.synchronizer().arrive("other", "b", Set.of("b"), SyncOptions.builder().build());

    assertThat(meet("b")).contains(" status b ACTIVE\n");
  }

  @Test
  void extendIsRecommendedForAnAgentThatIsMakingProgress_whenTheDeadlineIsNear() {
    arrived("a", "b", Duration.ofMinutes(57), Duration.ofHours(1));
    checkIn("b");
    registry.updateAgentStatus("b", AgentStatus.ACTIVE, "tool call: Bash");

    assertThat(meet("b")).containsPattern("call extend with sync_point=p#1 and by_seconds=\\d+\\.");
  }

  @Test
  void aLongWaitEndsEarly_whenAMissingAgentQuits() {
    checkIn("b");
    beginToWait("b");
    progress();
    registry.deregisterAgent("b");

    assertThat(response()).startsWith("b left without arriving");
  }

  @Test
  void aPromptEndsALongWait_onlyAfterTheUserHasHadTimeToAnswer() throws IOException {
    checkIn("b");
    prompt("b");
    client.skip(Duration.ofMinutes(-5));
    beginToWait("b");
    assertThat(List.of(progress(), progress())).allMatch(text -> text.contains("b needs input"));

    client.skip(Duration.ofMinutes(6));
    assertThat(response()).startsWith("b needs input from a person (an answer)");
  }

  @Test
  void aCauseThatWasReportedDoesNotEndTheNextWait_butAnotherOneDoes() {
    checkIn("b");
    checkIn("c");
    registry.updateAgentStatus("b", AgentStatus.ERROR);
    meet("b,c");
    beginToWait("b,c");
    progress();
    progress();
    registry.deregisterAgent("c");

    assertThat(response()).contains("b has failed", "c left without arriving");
  }

  @Test
  void aLatecomerReadsThatTheOthersTimedOutAndWereToldToStop() {
    client.ask("meet", Map.of("sync_point", "p", "agent", "b", "with", "a", "timeout", 0.05));

    assertThat(meet("b"))
        .containsPattern(
            "^You are late: p#1 timed out without you \\w+ ago\\. b had arrived, and was told to stop\\.")
        .doesNotContain("propose");
  }

  @Test
  void aLatecomerReadsThatTheOthersContinuedWithoutIt() {
    client.ask("meet", Map.of("sync_point", "p", "agent", "b", "with", "a", "wait_seconds", 0));
    client.synchronizer().forceCompleteSync("p", "test");

    assertThat(
            client.ask(
                "meet", Map.of("sync_point", "p", "agent", "a", "after", 1, "wait_seconds", 0)))
        .contains("p#1 was forced to complete without you", "was told to continue");
  }

  @Test
  void aGenerationThatFailedTheDayBeforeMakesNoAgentLate() {
    arrived("b", "a", Duration.ofDays(1), Duration.ofMinutes(30));

    assertThat(meet("b")).contains("p#2").doesNotContain("You are late");
  }

  @Test
  void aNewAgentIsNotLateForAGenerationThatFailedHalfAnHourAgo() {
    arrived("b", "a", Duration.ofHours(1), Duration.ofMinutes(30));

    assertThat(meet("b")).contains("p#2").doesNotContain("You are late");
  }

  @Test
  void aTimeoutThatMoreTimeWouldHaveAvoidedRecommendsALongerOne() {
    arrived("b", "a", Duration.ofMinutes(5), Duration.ofMinutes(1));
    arrived("a", "b", Duration.ofMinutes(3), Duration.ofMinutes(1));

    assertThat(client.ask("meet", Map.of("sync_point", "p", "agent", "a", "after", 1)))
        .contains("TIMED_OUT", "pass a longer `timeout`");
  }
}
