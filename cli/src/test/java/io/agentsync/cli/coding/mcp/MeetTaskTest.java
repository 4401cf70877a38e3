package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.InternalAccess;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The extension Tasks, by the messages of clients. */
@Tag("needs-time")
class MeetTaskTest {

  private static final String EXTENSION = "io.modelcontextprotocol/tasks";
  private static final Map<String, ?> ARRIVES =
      Map.of("sync_point", "p", "agent", "a", "with", List.of("b"));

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

  /** Sends a request that declares the extension. */
  private JsonNode request(String method, Map<String, ?> parameters) {
    return request(method, parameters, Map.of("extensions", Map.of(EXTENSION, Map.of())));
  }

  private JsonNode request(String method, Map<String, ?> parameters, Map<String, ?> capabilities) {
    Map<String, Object> all = new HashMap<>(parameters);
    all.put(
        "_meta",
        Map.of(
            "io.modelcontextprotocol/protocolVersion",
            "2026-07-28",
            "io.modelcontextprotocol/clientCapabilities",
            capabilities));
    return client.request(method, JsonMapper.shared().writeValueAsString(all));
  }

  private JsonNode meet(Map<String, ?> arguments) {
    return request("tools/call", Map.of("name", "meet", "arguments", arguments)).get("result");
  }

  private JsonNode get(String task) {
    return request("tasks/get", Map.of("taskId", task)).get("result");
  }

  private String begin() {
    return meet(ARRIVES).get("taskId").asString();
  }

  private void arrive(String agent, long after) {
    client.call(
        "meet", Map.of("sync_point", "p", "agent", agent, "after", after, "wait_seconds", 0));
  }

  @Test
  void theServerAnnouncesTheExtension() {
    JsonNode found = request("server/discover", Map.of()).get("result");

    assertThat(found.get("capabilities").get("extensions").get(EXTENSION)).isEmpty();
  }

  @Test
  void aCallThatHasToWaitBecomesATask_whichCompletesWithTheAnswerOfTheTool() {
    JsonNode created = meet(ARRIVES);
    String id = created.get("taskId").asString();
    JsonNode working = get(id);

    assertThat(created.get("resultType").asString()).isEqualTo("task");
    assertThat(working.get("resultType").asString()).isEqualTo("complete");
    for (JsonNode state : List.of(created, working)) {
      assertThat(state.get("status").asString()).isEqualTo("working");
      assertThat(state.get("statusMessage").asString())
          .matches("Waiting for b at p#1, which times out in (30|29)m.*\\. End your turn.*");
      assertThat(state.get("createdAt")).isEqualTo(created.get("createdAt"));
      assertThat(state.get("lastUpdatedAt").asString()).endsWith("Z");
      assertThat(state.get("ttlMs").isNull()).isTrue();
    }

    arrive("b", 0);
    JsonNode completed = get(id);
    assertThat(completed.get("status").asString()).isEqualTo("completed");
    assertThat(TestClient.text(completed.get("result")))
        .contains("COMPLETED", "Go on. To meet here again, pass after=1.");
    assertThat(completed.get("result").get("structuredContent").get("after").asInt()).isEqualTo(1);
  }

  @Test
  void aTaskWithALimitedWaitCompletesWhileAgentsAreMissing_andNamesThem() {
    String id =
        meet(Map.of("sync_point", "p", "agent", "a", "with", "b", "wait_seconds", 600))
            .get("taskId")
            .asString();

    assertThat(get(id).get("status").asString()).isEqualTo("working");
    String begunLongAgo = id.replaceFirst("#[0-9]+#600$", "#0#600");
    assertThat(TestClient.text(get(begunLongAgo).get("result")))
        .startsWith("Still waiting for b at p#1")
        .endsWith("Call meet again with after=0.");
  }

  @Test
  void aTaskCompletesWhenItsGenerationTimesOut_thoughNoCallWaits() {
    client
        .synchronizer()
        .createSyncPoint(
            "p", Set.of("a", "b"), SyncOptions.builder().timeout(Duration.ofMillis(200)).build());
    String id = begin();
    while (get(id).get("status").asString().equals("working")) {
      Thread.onSpinWait();
    }

    assertThat(TestClient.text(get(id).get("result")))
        .contains("TIMED_OUT", "Missing: b")
        .doesNotContain("(still missing");
  }

  @Test
  void aTaskThatCompletedEarlyKeepsItsResult() {
    String id = begin();
    client.synchronizer().registry().registerUnattended("b", "", List.of());
    client.synchronizer().registry().updateAgentStatus("b", AgentStatus.ERROR);
    JsonNode completed = get(id);

    assertThat(TestClient.text(completed.get("result"))).contains("b has failed");
    assertThat(get(id)).isEqualTo(completed);
    arrive("b", 0);
    assertThat(get(id)).isEqualTo(completed);
  }

  @Test
  void aCancelledTaskStaysCancelled_whenItsAgentArrivesAgain() {
    String id =
        meet(Map.of("sync_point", "p", "agent", "a", "with", "b,c")).get("taskId").asString();
    arrive("b", 0);
    client.synchronizer().withdraw("p", 1, "a");
    get(id);
    arrive("a", 0);

    assertThat(get(id).get("status").asString()).isEqualTo("cancelled");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tasks/list", "tasks/result"})
  void methodsThatTheExtensionLacksAreUnknown(String method) {
    assertThat(request(method, Map.of()).at("/error/code").asInt()).isEqualTo(-32601);
    assertThat(request(method, Map.of(), Map.of()).at("/error/code").asInt()).isEqualTo(-32601);
  }

  @Test
  void aSubscriptionToTasksHasToDeclareTheExtension() {
    Map<String, ?> filter = Map.of("notifications", Map.of("taskIds", List.of(begin())));

    assertThat(request("subscriptions/listen", filter, Map.of()).at("/error/code").asInt())
        .isEqualTo(-32021);
    assertThat(request("subscriptions/listen", filter).get("method").asString())
        .isEqualTo("notifications/subscriptions/acknowledged");
  }

  @Test
  void aTaskOutlivesItsServer_andKeepsItsGeneration() {
    String id = begin();
    client.close();
    client = new TestClient(directory);

    assertThat(get(id).get("status").asString()).isEqualTo("working");
    arrive("b", 0);
    arrive("b", 1);
    assertThat(TestClient.text(get(id).get("result")))
        .startsWith("Outcome of p#1: ")
        .contains("COMPLETED");
    assertThat(client.synchronizer().getSyncStatus("p").arrived()).containsExactly("b");
  }

  @Test
  void cancellingATaskKeepsTheArrival_andAnUpdateChangesNothing() {
    String id = begin();

    for (String method : List.of("tasks/cancel", "tasks/update")) {
      assertThat(request(method, Map.of("taskId", id)).get("result").propertyNames())
          .containsExactlyInAnyOrder("resultType", "_meta");
    }
    assertThat(client.synchronizer().getSyncStatus("p").arrived()).containsExactly("a");
  }

  @Test
  void aWithdrawnArrivalCancelsItsTask_andAskingDoesNotArriveAgain() {
    String id = begin();
    arrive("b", 0);
    arrive("b", 1);
    String next =
        meet(Map.of("sync_point", "q", "agent", "a", "with", List.of("b", "c")))
            .get("taskId")
            .asString();
    client.call("meet", Map.of("sync_point", "q", "agent", "b", "wait_seconds", 0));
    client.synchronizer().withdraw("q", 1, "a");

    assertThat(get(next).get("status").asString()).isEqualTo("cancelled");
    assertThat(client.synchronizer().getSyncStatus("q").arrived()).containsExactly("b");
    assertThat(get(id).get("status").asString()).isEqualTo("completed");
  }

  @Test
  void anAnswerThatNeedsNoWaitIsNoTask() {
    client.call("meet", Map.of("sync_point", "p", "agent", "b", "with", "a", "wait_seconds", 0));

    assertThat(meet(ARRIVES).get("resultType").asString()).isEqualTo("complete");
    assertThat(
            meet(Map.of("sync_point", "q", "agent", "a", "with", "b", "wait_seconds", 0))
                .get("resultType")
                .asString())
        .isEqualTo("complete");
  }

  @Test
  void aRequestThatDoesNotDeclareTheExtensionGetsNoTask_alsoAfterOneThatDid() {
    String id = begin();
    Map<String, ?> call =
        Map.of(
            "name",
            "meet",
            "arguments",
            Map.of("sync_point", "p", "agent", "a", "after", 0, "wait_seconds", 0.01));

    JsonNode plain = request("tools/call", call, Map.of()).get("result");
    JsonNode error = request("tasks/get", Map.of("taskId", id), Map.of()).get("error");
    assertThat(TestClient.text(plain)).startsWith("Still waiting for b");
    assertThat(error.get("code").asInt()).isEqualTo(-32021);
    assertThat(error.get("data").get("requiredCapabilities").get("extensions").has(EXTENSION))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "nonsense", "nowhere#1#a#0#0", "p#7#a#0#0"})
  void anUnknownTaskIsAnError(String id) {
    begin();

    for (String method : List.of("tasks/get", "tasks/cancel", "tasks/update")) {
      JsonNode error = request(method, Map.of("taskId", id)).get("error");
      assertThat(error.get("code").asInt()).isEqualTo(-32602);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tasks/get", "tasks/cancel", "tasks/update"})
  void aFailureOfTheStoreIsAnInternalError_andNotAnUnknownTask(String method) throws IOException {
    String id = begin();
    client.close();
    Path journal;
    try (Stream<Path> files = Files.walk(directory)) {
      journal = files.filter(file -> file.endsWith("p.jsonl")).findFirst().orElseThrow();
    }
    Files.delete(journal);
    Files.createDirectory(journal);
    client = new TestClient(directory);

    JsonNode error = request(method, Map.of("taskId", id)).get("error");
    assertThat(error.get("code").asInt()).as("%s", error).isEqualTo(-32603);
    assertThat(error.get("message").asString()).contains("p.jsonl").doesNotContain("bug");
  }

  @Test
  void aTaskRemembersItsJob() {
    String task =
        meet(Map.of("job", "j", "sync_point", "p", "agent", "a", "with", "b"))
            .get("taskId")
            .asString();
    client.call("meet", Map.of("job", "j", "sync_point", "p", "agent", "b"));
    assertThat(get(task).toString()).contains("Go on");
  }

  @Test
  void job05_aTaskEndsWhenItsJobIsCanceled() {
    String task =
        meet(Map.of("job", "j", "sync_point", "p", "agent", "a", "with", "b"))
            .get("taskId")
            .asString();
    InternalAccess.admin(InternalAccess.in(client.synchronizer(), Scope.ofJob("j")))
        .job()
        .cancel(Optional.empty(), false);
    assertThat(get(task).toString()).contains("was canceled", "Do not go on");
  }
}
