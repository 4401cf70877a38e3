package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tool prints a payload as it was given, or refuses it. */
class ExactPayloadOutputTest {

  static final List<String> PAYLOADS =
      List.of(
          "19.90",
          "-0.0",
          "[-0,1e3,1.0E1,0.0000001,12345678.5,1e-400]",
          "[123456789012345678901234567890,0.12345678901234567,0.1234567890123456789012345]",
          "{\"z\":null,\"a\":[{\"price\":2.50},null],\"\":{}}");

  @TempDir Path store;

  private Ran sync(String payload, String... more) {
    String[] call = {"sync", "p", "--agent", "a", "--with", "a", "--payload=" + payload};
    return Tool.on(store).run(Tool.plus(call, more));
  }

  @ParameterizedTest
  @FieldSource("PAYLOADS")
  void jsonOutputHasThePayloadAsItWasGiven(String payload) {
    assertThat(sync(payload, "--json").out()).contains("\"payloads\":{\"a\":" + payload + "}");
  }

  @Test
  void textOutputHasThePayloadAsItWasGiven() {
    assertThat(sync("[19.90]").out()).contains("a: [19.90]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", " null\n", "NaN", "1e400", "{\"n\":[-1e400]}", "1e9999999999"})
  void aValueThatWouldChangeIsRefusedBeforeTheAgentArrives(String payload) {
    Ran ran = sync(payload);

    assertThat(ran.code()).as(ran.err()).isEqualTo(2);
    assertThat(store.resolve("syncpoints")).doesNotExist();
  }
}
