package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Conversations that share one server. */
class ClientAgentsTest {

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

  private void beginToMeet(String agent, String conversation, String lease, int seconds) {
    client.beginCall(
        "meet",
        Map.of("sync_point", "p-" + lease, "agent", agent, "with", agent, "wait_seconds", seconds),
        Map.of("_meta", Map.of("sessionId", conversation, "codex/connectionLease", lease)));
  }

  private String meet(String agent, String conversation, String lease) {
    beginToMeet(agent, conversation, lease, 0);
    return TestClient.text(client.next().get("result"));
  }

  private void release(String lease) {
    client.request("codex/connection/release", "{\"leaseId\":\"%s\"}".formatted(lease));
  }

  private List<String> active() {
    return client.synchronizer().registry().getActiveAgents();
  }

  @Test
  void r01_twoConversationsCannotHaveOneName() {
    meet("api", "one", "1");

    assertThat(meet("api", "two", "2"))
        .startsWith("Nothing was done: the name api is in use by another agent");
  }

  @Test
  void aConversationThatIsStillWaitingIsNamed_withTheWayToEndIt() {
    client.call(
        "meet",
        Map.of("sync_point", "merge", "agent", "api", "with", "web", "wait_seconds", 0),
        Map.of("_meta", Map.of("sessionId", "one")));

    assertThat(meet("api", "two", "2")).contains("still waiting at merge#1", "`codex resume one`");
  }

  // The server tries the name only once a second.
  @Tag("needs-time")
  @Test
  void r01_aCallWaitsUntilItsNameIsFree() {
    meet("api", "one", "1");
    beginToMeet("api", "two", "2", 60);
    client.ask("status", Map.of());
    client.synchronizer().registry().deregisterAgent("api");

    assertThat(TestClient.text(client.next().get("result"))).contains("COMPLETED");
  }

  @Test
  void r02_closingOneConversationTouchesNoOther() {
    meet("api", "one", "1");
    meet("web", "two", "2");
    release("2");

    assertThat(active()).containsExactly("api");
  }

  @Test
  void r02_aConversationOutlivesTheConnectionOfItsSubagent() {
    meet("api", "one", "1");
    meet("api", "one", "subagent");
    release("subagent");

    assertThat(active()).containsExactly("api");
  }

  @Test
  void r01_theSuccessorOfAClosedConversationIsActive() {
    meet("api", "one", "1");
    release("1");
    meet("api", "two", "2");

    assertThat(active()).containsExactly("api");
  }
}
