package io.agentsync.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Proposal;
import io.agentsync.model.SyncStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What the tools tell coding agents. */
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
            "Still waiting for b, c in build#1, which times out in (30|29)m.*"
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
            build#1 COMPLETED: a, b, c. Go on. To meet here again: after=1.
            Data of b: {"branch":"x"}""");
    for (JsonNode facts : List.of(last.get("structuredContent"), first.get("structuredContent"))) {
      assertThat(facts.get("outcome").asString()).isEqualTo("COMPLETED");
      assertThat(facts.get("after").asInt()).isEqualTo(1);
      assertThat(facts.get("payloads").get("b").get("branch").asString()).isEqualTo("x");
      assertThat(facts.get("message").asString()).contains("Go on.");
    }
    assertThat(TestClient.text(meet("a", "after", 1)))
        .startsWith("Still waiting for b, c in build#2");
  }

  @Test
  void sp19_aCallThatCouldMeanTwoGenerationsIsAsked_andNothingHappens() {
    meet("a");
    meet("b");
    meet("c");

    assertThat(TestClient.text(meet("a")))
        .matches(
            "Nothing was done\\. build#1 was completed \\d+s ago, with you\\. To meet again: after=1\\."
                + " If that was for your present task.*: after=0\\.");
    assertThat(build().generation()).isEqualTo(1);
  }

  @Test
  void aFailureHasItsReason_andTheNextStep() {
    meet("a");
    client.synchronizer().abortSync("build", "no disk");

    assertThat(TestClient.text(meet("a", "after", 0)))
        .startsWith("aborted by ")
        .contains("ABORTED", "(no disk); missing: b, c", "To try again: after=1.");
  }

  @Test
  void aMissingAgentThatIsDeadIsNamed() {
    try (AgentSynchronizer other = AgentSynchronizer.open(directory)) {
      other.registry().registerAgent("c", "", List.of());
    }
    client.synchronizer().registry().deregisterAgent("c");

    assertThat(TestClient.text(meet("a"))).startsWith("c has left: the registration of c ended ");
  }

  @Test
  void theFirstCallAtASyncPointHasToNameTheOthers() {
    assertThat(client.ask("meet", Map.of("sync_point", "draft", "agent", "a")))
        .isEqualTo("Nothing was done: draft is new. Name the other agents in `with`.");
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

    assertThat(answer).contains("Still waiting for b in %s#1".formatted(name));
    assertThat(answer.contains("\"%s\" is %s here".formatted(written, name)))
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
      assertThat(TestClient.text(answer)).startsWith("Nothing was done: a is another agent, pid ");
    }
    assertThat(client.synchronizer().admin().syncPointIds()).isEmpty();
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
    assertThat(client.ask("status", Map.of()))
        .isEqualTo("There are no sync points and no agents yet.");
    meet("a");

    assertThat(client.ask("status", Map.of()))
        .containsPattern("SYNCING +build +1/3 +b, c")
        .containsPattern("ALIVE +a ");
  }

  @Test
  void diagnoseExplainsOneSyncPoint_orAllThatAreStuck() {
    meet("a");

    assertThat(client.ask("diagnose", Map.of("sync_point", "build#1"))).contains("force 'build#1'");
    assertThat(client.ask("diagnose", Map.of())).contains("force 'build#1'");
    assertThat(client.ask("diagnose", Map.of("sync_point", "nowhere"))).contains("nowhere");
  }

  @Test
  void proposeAsksPeople_andChangesNoSyncPoint() {
    meet("a");
    Map<String, String> proposal =
        Map.of("sync_point", "build", "agent", "a", "without", "c", "reason", "it is optional");
    String answer = client.ask("propose", proposal);

    assertThat(answer).startsWith("Proposed. ").endsWith(": sync-diag excuse 'build#1' c");
    assertThat(client.synchronizer().registry().getAgent("a").orElseThrow().proposal())
        .hasValue(new Proposal("build", Optional.empty(), 1, "c", "it is optional"));
    assertThat(build().missing()).containsExactly("b", "c");
    meet("c");
    assertThat(client.ask("propose", proposal)).contains("build#1 waits for b, not for c");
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
