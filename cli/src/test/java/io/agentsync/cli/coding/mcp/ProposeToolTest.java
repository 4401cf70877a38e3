package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A proposal in a client that can ask its person. */
class ProposeToolTest {

  private static final Map<String, ?> PROPOSAL =
      Map.of("sync_point", "p", "agent", "a", "without", "b", "reason", "it is optional");
  private static final Map<String, ?> META =
      Map.of(
          "io.modelcontextprotocol/protocolVersion",
          "2026-07-28",
          "io.modelcontextprotocol/clientCapabilities",
          Map.of("elicitation", Map.of()));
  private static final String CONTINUE =
      "{\"action\":\"accept\",\"content\":{\"choice\":\"Continue without b\"}}";

  @TempDir Path directory;
  private TestClient client;

  @BeforeEach
  void connect() {
    client = new TestClient(directory);
    arrive(0);
  }

  @AfterEach
  void close() {
    client.close();
  }

  private void arrive(int after) {
    client.call(
        "meet",
        Map.of("sync_point", "p", "agent", "a", "with", "b", "after", after, "wait_seconds", 0));
  }

  /** Proposes, and returns the key of the question. */
  private String propose() {
    JsonNode result = client.call("propose", PROPOSAL, Map.of("_meta", META));
    assertThat(result.get("resultType").asString()).isEqualTo("input_required");
    return result.get("inputRequests").propertyNames().iterator().next();
  }

  private JsonNode answer(String key, String json) {
    Map<String, ?> responses = Map.of(key, JsonMapper.shared().readTree(json));
    return client.call("propose", PROPOSAL, Map.of("_meta", META, "inputResponses", responses));
  }

  private boolean stillWaits() {
    return client.synchronizer().getSyncStatus("p").open();
  }

  @Test
  void sp16_theChoiceExcusesTheAgent_inTheNameOfThePerson() {
    assertThat(TestClient.text(answer(propose(), CONTINUE))).startsWith("Your user has excused b");

    assertThat(directory.resolve("syncpoints/p.jsonl"))
        .content()
        .contains("\"kind\":\"excuse\"", "proposed by a: it is optional")
        .contains("\"actor\":\"" + System.getProperty("user.name").replace("?", "unknown"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"action\":\"accept\"}",
        "{\"action\":\"accept\",\"content\":{}}",
        "{\"action\":\"accept\",\"content\":{\"choice\":true}}",
        "{\"action\":\"accept\",\"content\":{\"choice\":\"Keep waiting\"}}",
        "{\"action\":\"decline\",\"content\":{\"choice\":\"Continue without b\"}}",
        "{\"action\":\"cancel\"}",
      })
  void anyOtherAnswerExcusesNoAgent(String json) {
    assertThat(TestClient.text(answer(propose(), json))).contains("call meet again");
    assertThat(stillWaits()).isTrue();
  }

  @Test
  void aLateAnswerDoesNotCountForTheNextGeneration() {
    String key = propose();
    client.synchronizer().abortSync("p", "again");
    arrive(1);
    answer(key, CONTINUE);

    assertThat(stillWaits()).isTrue();
  }

  @Test
  void aLegacyClientGetsTheQuestionAsARequest() {
    client.request("initialize", "{\"capabilities\":{\"elicitation\":{}}}");
    client.beginCall("propose", PROPOSAL);
    JsonNode question = client.next();
    client.send("{\"id\":%s,\"result\":%s}".formatted(question.get("id"), CONTINUE));

    assertThat(question.get("method").asString()).isEqualTo("elicitation/create");
    assertThat(TestClient.text(client.next().get("result"))).startsWith("Your user has excused b");
  }
}
