package io.agentsync.cli.coding.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The tool meet returns a payload as it was given, or refuses it. */
class MeetPayloadsTest {

  @TempDir Path store;

  private JsonNode meet(String payload) {
    try (TestClient client = new TestClient(store)) {
      String parameters =
          """
          {"name":"meet","arguments":{"sync_point":"p","agent":"a","with":["a"],"payload":%s}}"""
              .formatted(payload);
      return client.request("tools/call", parameters).get("result");
    }
  }

  @Test
  void numbersAndNestedNullsAreReturnedAsTheyWereGiven() {
    String payload = "{\"n\":[19.90,-0.0,1e3,123456789012345678901234567890],\"none\":null}";

    assertThat(TestClient.text(meet(payload))).contains("a: " + payload);
  }

  @Test
  void nullMeansNoPayload_andTheAnswerSaysSo() {
    JsonNode result = meet("null");

    assertThat(TestClient.text(result)).startsWith("`payload` is null, so no payload was sent.");
  }
}
