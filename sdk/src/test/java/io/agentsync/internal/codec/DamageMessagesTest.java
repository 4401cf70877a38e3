package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A damaged record is described in plain words, without the JSON parser's own messages. */
class DamageMessagesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {/* note */}                | is not valid JSON (syntax error near character 2)
          {"kind":"arr                | is not valid JSON (it is incomplete)
          {"kind":"a","kind":"b"}     | has the field "kind" twice
          {"kind":"arrive"}           | has no "op" field
          {"kind":"arrive","op":true} | has a value of the wrong type in "op"
          """)
  void theMessageSaysWhatIsWrong(String line, String message) {
    assertThatThrownBy(() -> SyncRecordCodec.decode(line.getBytes(UTF_8))).hasMessage(message);
  }
}
