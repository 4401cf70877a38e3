package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.report.OversizedResult;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Writing stops at the limit. None of these values would fit into any heap as JSON. */
class EndlessValuesTest {

  private static final String TEXT = "x".repeat(100_000);

  static class Bean {
    public List<String> lines = endless(TEXT);
  }

  private static <T> List<T> endless(T element) {
    return Collections.nCopies(Integer.MAX_VALUE, element);
  }

  /** Each has a name, because JUnit would print the value. */
  static Stream<Named<Object>> values() {
    return Stream.of(
        Named.of("texts", endless(TEXT)),
        Named.of("bytes", endless(new byte[100_000])),
        Named.of("characters", endless(TEXT.toCharArray())),
        Named.of("a stream", Stream.generate(() -> TEXT)),
        Named.of("a bean", new Bean()));
  }

  @ParameterizedTest
  @MethodSource("values")
  void aPayloadIsRefused(Object value) {
    assertThatThrownBy(() -> PayloadWriter.throughJson("a", value))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContainingAll("too large", "256 KiB");
  }

  @ParameterizedTest
  @MethodSource("values")
  void aLargeResultIsRefused(Object value) {
    assertThatThrownBy(() -> ResultWriter.BUILT_IN.allowingLarge(true).write("a", value))
        .matches(OversizedResult::isReasonFor);
  }

  @Test
  void thePayloadOfAFailureIsOmitted() {
    assertThat(PayloadWriter.ofFailure("a", endless(TEXT)).orElseThrow().json())
        .contains("omitted because it is too large");
  }
}
