package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Calls that are repeated after their outcome was sent, which Gemini CLI may have dropped. */
class DroppedOutcomesTest {

  private static final String GEMINI = "gemini-cli-mcp-client";
  private static final Map<String, ?> MEET = Map.of("sync_point", "p", "agent", "a", "with", "b");
  private static final Map<String, ?> GATHER = Map.of("sync_point", "g", "agent", "a", "from", "b");

  @TempDir Path directory;
  private TestClient client;

  @BeforeEach
  void letTheOtherAgentFinish() {
    client = new TestClient(directory);
    client.call(
        "meet",
        Map.of("sync_point", "p", "agent", "b", "with", "a", "payload", "42!", "wait_seconds", 0));
    client.call("deliver", Map.of("sync_point", "g", "agent", "b", "result", "42!"));
  }

  @AfterEach
  void close() {
    client.close();
  }

  private void initialize(String name) {
    client.request(
        "initialize", "{\"clientInfo\":{\"name\":\"%s\",\"version\":\"1\"}}".formatted(name));
  }

  private void sendOutcome(String name, String tool) {
    initialize(name);
    assertThat(ask(tool)).contains("Go on", "42!");
  }

  private String ask(String tool) {
    return client.ask(tool, tool.equals("meet") ? MEET : GATHER);
  }

  private static Map<String, ?> with(Map<String, ?> arguments, String name, Object value) {
    Map<String, Object> all = new HashMap<>(arguments);
    all.put(name, value);
    return all;
  }

  private static String offeredCursor(JsonNode refusal) {
    return TestClient.text(refusal).replaceFirst(".*Only if .*cursor=(.*)\\.", "$1");
  }

  @Test
  void aRepeatedMeetGetsBothNumbers_andNoOutcome() {
    sendOutcome(GEMINI, "meet");

    assertThat(ask("meet"))
        .containsSubsequence("Nothing was done", "after=1", "Only if", "after=0")
        .doesNotContain("stale", "Go on", "42!");
    assertThat(client.ask("meet", with(MEET, "after", 0))).contains("Go on", "42!");
  }

  @Test
  void aRepeatedGatherGetsACursor_andNoResults() {
    sendOutcome(GEMINI, "gather");
    JsonNode refusal = client.call("gather", GATHER);
    String cursor = offeredCursor(refusal);

    assertThat(refusal.toString()).doesNotContain("Go on", "42!");
    assertThat(client.ask("gather", with(GATHER, "cursor", cursor)))
        .contains("from an earlier call", "Go on", "42!");
  }

  @Test
  void aRepeatedCallWithACursorGetsAnotherCursor_andNoResults() {
    initialize(GEMINI);
    Map<String, ?> first = Map.of("sync_point", "h", "agent", "a", "from", "b", "wait_seconds", 0);
    String cursor = client.call("gather", first).at("/structuredContent/cursor").asString();
    client.call("deliver", Map.of("sync_point", "h", "agent", "b", "result", "42!"));
    assertThat(client.ask("gather", with(with(first, "cursor", cursor), "wait_seconds", 50)))
        .contains("Go on");

    JsonNode refusal = client.call("gather", with(first, "cursor", cursor));
    assertThat(refusal.toString()).doesNotContain("Go on", "42!");
    assertThat(client.ask("gather", with(first, "cursor", offeredCursor(refusal))))
        .contains("Go on", "42!");
  }

  @Test
  void theOfferedCursorWorksOnlyOnce() {
    sendOutcome(GEMINI, "gather");
    Map<String, ?> again = with(GATHER, "cursor", offeredCursor(client.call("gather", GATHER)));
    client.call("gather", again);

    assertThat(client.ask("gather", again)).contains("can be used only once").doesNotContain("42!");
  }

  @Test
  void inAJobTheUsualCursorGetsTheResults() {
    initialize(GEMINI);
    Map<String, ?> gather = with(GATHER, "job", "j");
    client.call("deliver", Map.of("job", "j", "sync_point", "g", "agent", "b", "result", "42!"));
    client.call("gather", gather);
    String cursor = offeredCursor(client.call("gather", gather));

    assertThat(client.ask("gather", with(gather, "cursor", cursor))).contains("42!");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # client, seconds later, another call, its agent, its job, offered
          gemini-cli-mcp-client, 570,         ,    ,  , true
          gemini-cli-mcp-client, 601,         ,    ,  , false
          gemini-cli-mcp-client,   0, check_in,   c,  , true
          gemini-cli-mcp-client,   0, check_in,   a,  , false
          gemini-cli-mcp-client,   0, check_in, (a),  , false
          gemini-cli-mcp-client,   0, check_in,   a, j, false
          gemini-cli-mcp-client,   0,   status,    ,  , false
          claude-code,             0,         ,    ,  , false
          codex-mcp-client,        0,         ,    ,  , false
          """)
  void onlyTheNextCallFromGeminiWithinTenMinutesGetsTheOffer(
      String name, int seconds, String other, String agent, String job, boolean offered) {
    for (String tool : new String[] {"meet", "gather"}) {
      sendOutcome(name, tool);
      client.skip(Duration.ofSeconds(seconds));
      if (other != null) {
        client.call(other, with(with(Map.of(), "agent", agent), "job", job));
      }

      String answer = ask(tool);
      assertThat(tool.equals("meet") ? !answer.contains("stale") : answer.contains("cursor="))
          .as(answer)
          .isEqualTo(offered);
    }
  }

  @Test
  void anOutcomeOfAnotherSyncPointLeadsToNoOffer() {
    sendOutcome(GEMINI, "meet");
    sendOutcome(GEMINI, "gather");

    assertThat(ask("meet")).contains("stale");
  }
}
