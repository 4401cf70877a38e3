package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InternalModel;
import io.agentsync.model.report.Action;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.WaitKind;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactCodecTest {

  private record Text(String text) {}

  private record Times(Instant at, List<Instant> later, Duration length, long number) {}

  private record Ordered(Set<String> first, Set<String> second, Map<String, Boolean> entries) {}

  private record Variants(List<Action> actions, Optional<ErrorDetail> detail) {}

  private record Unsupported(Object anything) {}

  @SuppressWarnings("unchecked") // The class of a T.
  private static <T extends Record> T copy(T value) {
    return CompactCodec.decode(
        CompactCodec.encode(new Text("other"), value), 1, (Class<T>) value.getClass());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "plain", "Grüße", "😀 and half \ud83d", "nul \0"})
  void textIsUnchanged(String text) {
    assertThat(copy(new Text(text))).isEqualTo(new Text(text));
  }

  @Test
  void extremeTimesAndNumbersAreUnchanged() {
    Times times =
        new Times(
            Instant.MAX,
            List.of(Instant.MIN, Instant.ofEpochMilli(1234), Instant.ofEpochSecond(5, 6)),
            Duration.ofNanos(-1),
            Long.MIN_VALUE);

    assertThat(copy(times)).isEqualTo(times);
  }

  @Test
  void equalSetsKeepTheirOwnOrders() {
    Ordered read =
        copy(
            new Ordered(
                new LinkedHashSet<>(List.of("a", "b")),
                new LinkedHashSet<>(List.of("b", "a")),
                Map.of()));

    assertThat(List.copyOf(read.first())).containsExactly("a", "b");
    assertThat(List.copyOf(read.second())).containsExactly("b", "a");
  }

  @Test
  void nestedSealedTypesAndDetailsAreUnchanged() {
    Action.Target target = new Action.Target(WaitKind.GATHER, Scope.ofJob("j"), "g", 2);
    Variants value =
        new Variants(
            List.of(new Action.Manual(), new Action.Excuse(target, "w")),
            Optional.of(
                InternalModel.errorDetail("line", "stderr", true, "Root", List.of("frame"))));

    assertThat(copy(value)).isEqualTo(value);
  }

  @Test
  void aTypeThatCannotBeRestoredIsRefused() {
    assertThatThrownBy(() -> CompactCodec.encode(new Unsupported("x")))
        .hasMessageContaining("java.lang.Object");
  }
}
