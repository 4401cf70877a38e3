package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ResultType;
import io.agentsync.model.text.StoredPayload;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A tree of Jackson 2 travels as its JSON. */
class Jackson2TreesTest {

  private static final ObjectMapper JACKSON_2 = new ObjectMapper();

  record Reply(JsonNode body) {}

  /** The annotation leaves this record to the mapper. */
  record MappedReply(@JsonProperty("body") JsonNode body, int status) {}

  record Typed(ObjectNode object, ArrayNode array) {}

  static Stream<JsonNode> nodes() throws IOException {
    JsonNode parsed =
        JACKSON_2.readTree(
            """
            [{"a": {"b": [1, null]}, "payload": "x"}, {}, [], [true, "x"], "grüße \\"€\\"", "", "cut \\ud83d",
             42, 12345678901, 123456789012345678901234567890, 0.1, 1.0E300, false]
            """);
    return Stream.concat(
        parsed.valueStream(),
        Stream.of("19.90", "0.1234567890123456789012345", "1E+3")
            .map(digits -> DecimalNode.valueOf(new BigDecimal(digits))));
  }

  static Stream<JsonNode> nodesAndNull() throws IOException {
    return Stream.concat(nodes(), Stream.of(NullNode.getInstance()));
  }

  @ParameterizedTest
  @MethodSource("nodes")
  void aNodeComesBackWithTheSameDigits(JsonNode node) {
    JsonNode read = InternalModel.read(ResultType.of(JsonNode.class), stored(node), "It");

    assertThat((Object) read).isEqualTo(node).hasToString(node.toString());
  }

  @ParameterizedTest
  @MethodSource("nodesAndNull")
  void aNestedNodeIsWrittenAsItsJson(JsonNode node) throws Exception {
    byte[] byJackson2 = JACKSON_2.writeValueAsBytes(Map.of("payload", Map.of("body", node)));
    Object expected = Json.read(byJackson2).get("payload");

    assertThat(stored(Map.of("body", node)).parse()).isEqualTo(expected);
    assertThat(stored(List.of(new Reply(node))).parse()).isEqualTo(List.of(expected));
    assertThat(stored(new PayloadTest.Bean().with(new Reply(node))).parse())
        .isEqualTo(Map.of("content", expected));
  }

  @ParameterizedTest
  @MethodSource("nodesAndNull")
  void aNestedNodeComesBack(JsonNode node) {
    Map<String, List<MappedReply>> sent = Map.of("a", List.of(new MappedReply(node, 200)));

    assertThat(
            InternalModel.read(
                new ResultType<Map<String, List<MappedReply>>>() {}, stored(sent), "It"))
        .isEqualTo(sent)
        .hasToString(sent.toString());
  }

  @ParameterizedTest
  @MethodSource("nodesAndNull")
  void aNestedNodeComesBackWithoutTheMapper(JsonNode node) {
    assertThat(PayloadMapper.ValueReader.read(Reply.class, stored(new Reply(node)).parse()))
        .isEqualTo(new Reply(node));
  }

  @Test
  void aFieldMayHaveTheTypeOfOneKindOfNode() {
    Typed sent = new Typed(JACKSON_2.createObjectNode().put("a", 1), null);

    assertThat(InternalModel.read(ResultType.of(Typed.class), stored(sent), "It")).isEqualTo(sent);
  }

  @Test
  void anotherKindOfNodeIsRefused() {
    StoredPayload text = stored(TextNode.valueOf("x"));

    assertThatThrownBy(() -> InternalModel.read(ResultType.of(ObjectNode.class), text, "It"))
        .isInstanceOf(AgentSyncException.class)
        .hasMessageContaining("TextNode, not ObjectNode");
  }

  @Test
  void aNodeWithoutAValueIsRefusedLikeNull() {
    for (JsonNode node : List.of(NullNode.getInstance(), MissingNode.getInstance())) {
      assertThatThrownBy(() -> stored(node))
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContaining("it is null");
    }
  }

  @Test
  void objectsAndBytesInATreeAreWrittenLikeOtherPayloads() {
    ObjectNode node =
        JACKSON_2
            .createObjectNode()
            .putPOJO("at", Instant.EPOCH)
            .put("bytes", new byte[] {1, 2, 3});

    assertThat(stored(node)).hasToString("{\"at\":\"1970-01-01T00:00:00Z\",\"bytes\":\"AQID\"}");
  }

  @Test
  void aTreeThatContainsItselfIsRefused() {
    ArrayNode node = JACKSON_2.createArrayNode();
    node.add(node);

    for (Object payload : List.of(node, new PayloadTest.Bean().with(node))) {
      assertThatThrownBy(() -> stored(payload))
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContaining("contains itself");
    }
  }

  @Test
  void aNodeIsAPayloadAndAResult() throws Exception {
    JsonNode tree = JACKSON_2.readTree("{\"answer\": [42]}");
    try (AgentSynchronizer sync =
            AgentSynchronizer.builder().store("memory://trees").environment(Map.of()).build();
        SyncJob job = sync.job();
        Agent agent = job.agent("a").with("a").join()) {
      assertThat(agent.at("p").exchange(tree, JsonNode.class)).containsEntry("a", tree);
      assertThat(job.fanOut("g", List.of(1), JsonNode.class, (me, one) -> tree).await().value(0))
          .contains(tree);
    }
  }

  private static StoredPayload stored(Object value) {
    return SyncRecordCodec.payload("a", value).orElseThrow();
  }
}
