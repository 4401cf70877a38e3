package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Proposal;
import io.agentsync.model.SyncStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Checks the responses that the tools give to coding agents. */
@Tag("needs-time")
class AgentToolsTest {

  @TempDir Path directory;
  private TestClient client;

  @BeforeEach
  void connect() {
    client = new TestClient(directory);
  }

  @AfterEach
  void close() {
    client.close();
  }

  /** Agent {@code name} meets a, b and c at build, without waiting. */
  private JsonNode meet(String name, Object... more) {
    Map<String, Object> arguments =
        new HashMap<>(
            Map.of(
                "sync_point",
                "build",
                "agent",
                name,
                "with",
                List.of("a", "b", "c"),
                "wait_seconds",
                0));
    for (int i = 0; i < more.length; i += 2) {
      arguments.put((String) more[i], more[i + 1]);
    }
    return client.call("meet", arguments);
  }

  private SyncStatus build() {
    return client.synchronizer().getSyncStatus("build");
  }

  @Test
  void sp17_whileAgentsAreMissing_theAnswerNamesThem_andTheNextCall() {
    JsonNode answer = meet("a");

    assertThat(TestClient.text(answer))
        .matches(
            "Still waiting for b and c at build#1, which times out in (30|29)m.*"
                + " Call meet again with after=0\\.");
    assertThat(answer.get("structuredContent").get("outcome").isNull()).isTrue();
  }

  @Test
  void sp18_theLastAgentReleasesTheOthers_whichCallAgain() {
    meet("a");
    meet("b", "payload", Map.of("branch", "x"));
    JsonNode last = meet("c");
    JsonNode first = meet("a", "after", 0);

    assertThat(TestClient.text(last))
        .isEqualTo(
            """
            Outcome of build#1: COMPLETED. Arrived: a, b, c. Go on. To meet here again, pass after=1.
            Payload from b: {"branch":"x"}\
            """);
    for (JsonNode facts : List.of(last.get("structuredContent"), first.get("structuredContent"))) {
      assertThat(facts.get("outcome").asString()).isEqualTo("COMPLETED");
      assertThat(facts.get("after").asInt()).isEqualTo(1);
      assertThat(facts.get("payloads").get("b").get("branch").asString()).isEqualTo("x");
      assertThat(facts.get("message").asString()).contains("Go on.");
    }
    assertThat(TestClient.text(meet("a", "after", 1)))
        .startsWith("Still waiting for b and c at build#2");
  }

  @Test
  void sp19_aCallThatCouldMeanTwoGenerationsIsAsked_andNothingHappens() {
    meet("a");
    meet("b");
    meet("c");

    assertThat(TestClient.text(meet("a")))
        .matches(
            "Nothing was done\\. You already arrived at build#1, and it completed \\d+s ago\\."
                + " To get its outcome, call meet again with after=0\\. Use after=1 only if .*");
    assertThat(build().generation()).isEqualTo(1);
  }

  @Test
  void sp19_aNewConversationIsSentToANewGeneration() {
    List.of("a", "b", "c").forEach(this::meet);
    client.close();
    client = new TestClient(directory);

    assertThat(TestClient.text(meet("a")))
        .startsWith("Nothing was done. An earlier conversation or task completed build#1 ")
        .contains("To start a new generation, call meet again with after=1.");
  }

  @Test
  void sp19_anOutcomeThatWasReturnedIsOld_alsoIfTheServerOutlivesTheConversation() {
    List.of("a", "b", "c").forEach(this::meet);
    meet("a", "after", 0);

    assertThat(TestClient.text(meet("a"))).contains("so its outcome and payloads are stale");
  }

  @Test
  void sp19_theArrivalOfAnotherConversationInTheSameServerIsOld() {
    Map<String, ?> call = Map.of("sync_point", "p", "agent", "a", "with", "b", "wait_seconds", 0);
    client.call("meet", call, Map.of("_meta", Map.of("sessionId", "one")));
    client.synchronizer().forceCompleteSync("p", "test");
    client.synchronizer().registry().deregisterAgent("a");

    assertThat(
            TestClient.text(client.call("meet", call, Map.of("_meta", Map.of("sessionId", "two")))))
        .contains("so its outcome and payloads are stale");
  }

  @Test
  void sp19_anAgentThatWasLeftOutIsNotSaidToHaveArrived() {
    meet("a");
    client.synchronizer().forceCompleteSync("build", "test");

    assertThat(TestClient.text(meet("b"))).contains("completed without you", "after=1", "after=0");
  }

  private Duration timeUntilDeadline() {
    return Duration.between(build().startedAt().orElseThrow(), build().deadline().orElseThrow());
  }

  @Test
  void aTimeoutThatIsANumberMeansSeconds() {
    assertThat(TestClient.text(meet("a", "timeout", 7200))).startsWith("Still waiting");

    assertThat(build().timeout()).isEqualTo(Duration.ofHours(2));
  }

  @Test
  void aRetryAfterATimeoutCanAllowMoreTime_evenIfTheOthersAreNotNamedAgain() {
    assertThat(TestClient.text(meet("a", "timeout", 0.05, "wait_seconds", 60)))
        .contains("TIMED_OUT", "To retry, call meet with after=1.");

    for (int repeat = 0; repeat < 2; repeat++) {
      meet("a", "after", 1, "timeout", "PT2H", "with", List.of());
      assertThat(timeUntilDeadline()).isCloseTo(Duration.ofHours(2), Duration.ofSeconds(1));
    }
  }

  @Test
  void aTimeoutThatCannotMoveTheDeadlineIsReported() {
    meet("a");

    assertThat(TestClient.text(meet("b", "timeout", 7200)))
        .startsWith("Your timeout has no effect, because an earlier deadline is already set.");
    assertThat(TestClient.text(meet("a", "timeout", 60)))
        .startsWith("Your timeout has no effect, because a later deadline is already set.");
    assertThat(timeUntilDeadline()).isCloseTo(Duration.ofMinutes(30), Duration.ofSeconds(1));
  }

  @Test
  void anInvalidTimeoutIsRefused_andNothingIsWritten() {
    for (Object timeout : List.of("soon", 0, -5, true)) {
      assertThat(TestClient.text(meet("a", "timeout", timeout)))
          .startsWith("`timeout` must be a positive duration")
          .contains("\"" + timeout + "\"");
    }
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"meet", "status", "diagnose", "extend", "propose", "check_in"})
  void everyToolNamesAnUnknownArgument(String tool) {
    assertThat(client.ask(tool, Map.of("deadline", 5)))
        .startsWith("Ignored the unknown argument `deadline`; this tool takes ");
  }

  @Test
  void everyToolAcceptsTheOrderingArgumentOfGeminiInSilence() {
    JsonNode tools = client.request("tools/list", "{}").at("/result/tools");

    assertThat(tools)
        .isNotEmpty()
        .extracting(tool -> tool.get("name").asString())
        .allSatisfy(tool ->
            assertThat(client.call(tool, Map.of("wait_for_previous", true)))
                .isEqualTo(client.call(tool, Map.of())));
  }

  @Test
  void anUnknownArgumentIsAlsoNamedInTheFacts_andTheCallCounts() {
    assertThat(meet("a", "deadline", 5).at("/structuredContent/message").asString())
        .contains("`deadline`", "timeout", "Still waiting for b and c");
  }

  @Test
  void proposeIsSuggestedForAnAgentThatHasFailed() {
    fail("c");

    assertThat(TestClient.text(meet("a")))
        .endsWith("If the team can continue without c, call propose first.");
  }

  @Test
  void proposeIsNotSuggestedForAnAgentThatOnlyWaitsForAFailedOne() {
    fail("c");
    meet("b", "sync_point", "review", "with", "c");

    assertThat(TestClient.text(meet("a", "with", "b")))
        .contains("c has failed")
        .doesNotContain("propose");
  }

  @Test
  void proposeIsNotSuggestedForAMisspelledSyncPoint() {
    meet("b", "sync_point", "biuld", "with", "a");

    assertThat(TestClient.text(meet("a", "with", "b"))).contains("biuld").doesNotContain("propose");
  }

  @Test
  void proposeIsNotSuggestedForAMisspelledAgent() {
    client.synchronizer().registry().registerAgent("reviewer", "", List.of());

    assertThat(TestClient.text(meet("a", "with", "reveiwer")))
        .contains("reviewer")
        .doesNotContain("propose");
  }

  private void fail(String agent) {
    client.synchronizer().registry().registerUnattended(agent, "", List.of());
    client.synchronizer().registry().updateAgentStatus(agent, AgentStatus.ERROR);
  }

  @Test
  void aFailureHasItsReason_andTheNextStep() {
    meet("a");
    client.synchronizer().abortSync("build", "no disk");

    assertThat(TestClient.text(meet("a", "after", 0)))
        .startsWith("aborted by ")
        .contains("ABORTED", "(no disk). Missing: b, c.", "To retry, call meet with after=1.")
        .doesNotContain("Go on");
  }

  @Test
  void aMissingAgentThatIsDeadIsNamed() {
    try (AgentSynchronizer other = AgentSynchronizer.open(directory)) {
      other.registry().registerAgent("c", "", List.of());
    }
    client.synchronizer().registry().deregisterAgent("c");

    assertThat(TestClient.text(meet("a")))
        .startsWith("c left without arriving: c was deregistered ");
  }

  @Test
  void theFirstCallAtASyncPointHasToNameTheOthers() {
    assertThat(client.ask("meet", Map.of("sync_point", "draft", "agent", "a")))
        .isEqualTo(
            "Nothing was done: the sync point draft does not exist yet. Call meet again and list the other agents in `with`.");
  }

  @ParameterizedTest
  @CsvSource({
    "First draft, first-draft",
    "build#4, build",
    "Café: résumé!, cafe:-resume",
    "Build.v2, Build.v2",
  })
  void namesAreUnderstood(String written, String name) {
    String answer =
        client.ask(
            "meet", Map.of("sync_point", written, "agent", "a", "with", "b", "wait_seconds", 0));

    assertThat(answer).contains("Still waiting for b at %s#1".formatted(name));
    assertThat(
            answer.contains("\"%s\" is not a valid name, so %s was used".formatted(written, name)))
        .isEqualTo(!written.startsWith(name));
  }

  @Test
  void severalNamesInOneElementAreSeveralAgents() {
    meet("a", "with", List.of("Web, Docs", "c"));

    assertThat(build().missing()).containsExactlyInAnyOrder("Web", "Docs", "c");
  }

  @Test
  void aNameWithoutLatinLettersIsRefused_andTheRuleQuoted() {
    JsonNode answer = client.call("meet", Map.of("sync_point", "会议 1", "agent", "a"));

    assertThat(answer.get("isError").asBoolean()).isTrue();
    assertThat(TestClient.text(answer)).contains("A-Z a-z 0-9");
  }

  @EnabledOnOs(OS.LINUX)
  @Test
  void r02_anAgentIsRegisteredWithItsClient_whichIsTheParentProcess() {
    client.request("initialize", "{\"clientInfo\":{\"name\":\"claude-code\",\"version\":\"2.1\"}}");
    meet("a");
    AgentInfo agent = client.synchronizer().registry().getAgent("a").orElseThrow();

    long parent = ProcessHandle.current().parent().orElseThrow().pid();
    assertThat(agent.process().orElseThrow()).startsWith("pid " + parent + " on ");
    assertThat(agent.metadata()).containsEntry("client", "claude-code 2.1");
  }

  @Test
  void r01_anAgentThatAnotherProcessHoldsIsRefused() {
    try (SynchronizedAgentRegistry other = SynchronizedAgentRegistry.open(directory)) {
      other.registerAgent("a", "", List.of());
      JsonNode answer = meet("a");

      assertThat(answer.get("isError").asBoolean()).isTrue();
      assertThat(TestClient.text(answer))
          .startsWith("Nothing was done: the name a is in use by another agent (pid ");
    }
    assertThat(client.synchronizer().syncPointIds()).isEmpty();
  }

  @Test
  void theFirstAgentCreatesTheStore() {
    client.ask("status", Map.of());
    assertThat(directory).isEmptyDirectory();
    meet("a");

    assertThat(directory.resolve("settings")).exists();
  }

  @Test
  void statusListsSyncPointsAndAgents() {
    assertThat(client.ask("status", Map.of())).isEqualTo("There are no sync points or agents yet.");
    meet("a");

    assertThat(client.ask("status", Map.of()))
        .containsPattern("SYNCING +build +1/3 +b, c")
        .containsPattern("ALIVE +a ");
  }

  @Test
  void diagnoseExplainsOneSyncPoint_orAllThatAreStuck() {
    fail("c");
    meet("a");

    assertThat(client.ask("diagnose", Map.of("sync_point", "build#1")))
        .contains("excuse 'build#1' c");
    assertThat(client.ask("diagnose", Map.of())).contains("excuse 'build#1' c");
    assertThat(client.ask("diagnose", Map.of("sync_point", "nowhere"))).contains("nowhere");
  }

  @Test
  void proposeAsksPeople_andChangesNoSyncPoint() {
    meet("a");
    Map<String, String> proposal =
        Map.of("sync_point", "build", "agent", "a", "without", "c", "reason", "it is optional");
    String answer = client.ask("propose", proposal);

    assertThat(answer)
        .startsWith("Your proposal was recorded. ")
        .endsWith(": sync-diag excuse 'build#1' c");
    assertThat(client.synchronizer().registry().getAgent("a").orElseThrow().proposal())
        .hasValue(new Proposal("build", Optional.empty(), 1, "c", "it is optional"));
    assertThat(build().missing()).containsExactly("b", "c");
    meet("c");
    assertThat(client.ask("propose", proposal))
        .contains("build#1 is not waiting for c. Missing: b.");
  }

  @Test
  void sp10_extendMovesTheDeadline() {
    meet("a");
    Instant before = build().deadline().orElseThrow();
    String answer =
        client.ask(
            "extend", Map.of("sync_point", "build", "by_seconds", 600, "reason", "long tests"));

    assertThat(answer).startsWith("Extended generation 1 of build by 10m");
    assertThat(build().deadline()).hasValue(before.plusSeconds(600));
  }
}
