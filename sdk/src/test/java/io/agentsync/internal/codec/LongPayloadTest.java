package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.testing.TestSize;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A long record's payload is copied instead of parsed, which must not change what counts. */
@Tag("needs-time")
class LongPayloadTest {

  private static final String DAMAGED = "damaged";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"é\\\"\\ud83d😀\"",
        " [ 1 , 19.90, {\"payload\": null} ] ",
        "1e3",
        "null",
        "true",
        "{}",
        "\"\""
      })
  void aCopiedPayloadHasTheSameValueAsAParsedOne(String payload) {
    assertThat(copied(payload)).isNotEqualTo(DAMAGED).isEqualTo(parsed(payload));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[{\"a\":1,\"a\":2}]", "[\"\\x\"]", "[\"\t\"]", "[01]", "[1,]", "[[", "\"a"})
  void anInvalidPayloadDamagesItsRecord(String payload) {
    assertThat(copied(payload)).isEqualTo(DAMAGED);
  }

  @Test
  void aPayloadThatIsNestedTooDeeplyDamagesItsRecord() {
    assertThat(copied("[".repeat(32) + "]".repeat(32))).isEqualTo(DAMAGED);
  }

  @Test
  void copyingAndParsingAgreeOnCorruptedPayloads() {
    Random random = new Random(TestSize.SEED);
    String characters = "{}[],:\"\\abu0-.e é\t";
    for (int i = 0; i < 5_000; i++) {
      char[] text =
          "{\"a\":[1.5,-20,\"x\\u00e9\\n\",true],\"b\":{\"a\":null,\"b\":[]}}".toCharArray();
      text[random.nextInt(text.length)] = characters.charAt(random.nextInt(characters.length()));
      String payload = new String(text);
      assertThat(copied(payload)).as(payload).isEqualTo(parsed(payload));
    }
  }

  private static Object copied(String payload) {
    try {
      Map<Object, Object> fields = new HashMap<>(Json.readAroundPayload(record(payload)));
      fields.replaceAll((name, value) -> value instanceof PayloadBytes it ? it.parse() : value);
      return fields;
    } catch (DamagedRecordException e) {
      return DAMAGED;
    }
  }

  private static Object parsed(String payload) {
    try {
      return Json.read(record(payload));
    } catch (DamagedRecordException e) {
      return DAMAGED;
    }
  }

  private static byte[] record(String payload) {
    return "{\"before\":\"%s\",\"payload\":%s,\"after\":1}"
        .formatted("é".repeat(Json.SHORT), payload)
        .getBytes(UTF_8);
  }
}
