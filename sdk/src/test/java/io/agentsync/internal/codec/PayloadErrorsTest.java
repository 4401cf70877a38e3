package io.agentsync.internal.codec;

import static io.agentsync.internal.codec.JacksonVersion.refusesMissingPrimitives;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.agentsync.internal.codec.ForeignPayloads.Primitives;
import io.agentsync.internal.codec.PayloadMapper.ValueReader;
import io.agentsync.model.InternalModel;
import io.agentsync.model.ResultType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice for a missing primitive, and for a class that cannot be built from its own JSON. */
class PayloadErrorsTest {

  private static final Map<String, Object> FINDING = Map.of("topic", "tides", "score", 3);

  record Outer(Primitives inner) {}

  record Holder<T>(List<T> items) {}

  /** Jackson would use a public constructor, because the tests keep the names of parameters. */
  static class Finding {
    private final String topic;
    private final int score;

    Finding(String topic, int score) {
      this.topic = topic;
      this.score = score;
    }

    public String getTopic() {
      return topic;
    }

    public int getScore() {
      return score;
    }
  }

  static class OneParameter extends Finding {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    OneParameter(String topic) {
      super(topic, 0);
    }
  }

  static class WithDefaults extends Finding {
    WithDefaults() {
      super("", 0);
    }
  }

  @SuppressWarnings("ClassCanBeStatic") // That is the mistake.
  class Inner {
    public String topic;
  }

  static class Id {
    @JsonValue final String text;

    @JsonCreator
    Id(String text) {
      this.text = text;
    }
  }

  record AsRecord(String topic, int score) {}

  static class WithCreator extends Finding {
    @JsonCreator
    WithCreator(@JsonProperty("topic") String first, @JsonProperty("score") int second) {
      super(first, second);
    }
  }

  static class WithSetters {
    String topic;
    int score;

    public void setTopic(String topic) {
      this.topic = topic;
    }

    public void setScore(int score) {
      this.score = score;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "z, Boolean",
    "b, Byte",
    "c, Character",
    "s, Short",
    "i, Integer",
    "l, Long",
    "f, Float",
    "d, Double"
  })
  void bothReadersAdviseTheWrapperForAPrimitiveWithoutAValue(String field, String wrapper) {
    Map<String, Object> inner =
        new HashMap<>(Map.of("z", true, "b", 1, "c", "c", "s", 1, "i", 1, "l", 1, "f", 1, "d", 1));
    if (refusesMissingPrimitives()) {
      inner.remove(field);
    } else {
      inner.put(field, null);
    }
    Map<String, Object> payload = Map.of("inner", inner);
    String[] words = {"\"inner." + field + "\"", "missing or null", "declare it as " + wrapper};

    assertThatThrownBy(() -> InternalModel.read(ResultType.of(Outer.class), payload, "It"))
        .hasMessageContainingAll(words);
    assertThatThrownBy(() -> ValueReader.read(Outer.class, payload)).hasMessageContainingAll(words);
  }

  @Test
  void aWrapperIsNoRemedyForAWrongValue() {
    assertThatThrownBy(
            () -> InternalModel.read(ResultType.of(AsRecord.class), Map.of("score", "high"), "It"))
        .hasMessageEndingWith("the type int. Make sure that all agents use the same type.");
  }

  static Stream<Arguments> unreadableClasses() {
    Object held = Map.of("items", List.of(FINDING));
    return Stream.of(
        Arguments.of(ResultType.of(Finding.class), FINDING, "Finding has no constructor"),
        Arguments.of(
            ResultType.of(Finding[].class), List.of(FINDING), "Finding has no constructor"),
        Arguments.of(
            new ResultType<Map<String, Finding>>() {},
            Map.of("a", FINDING),
            "Finding has no constructor"),
        Arguments.of(
            new ResultType<Holder<Finding>>() {}, held, "\"items[0]\": Finding has no constructor"),
        Arguments.of(ResultType.of(OneParameter.class), FINDING, "OneParameter has no constructor"),
        Arguments.of(
            new ResultType<Holder<OneParameter>>() {}, held, "OneParameter has no constructor"),
        Arguments.of(ResultType.of(WithDefaults.class), FINDING, "WithDefaults has no setters"),
        Arguments.of(ResultType.of(Inner.class), FINDING, "Make it static"));
  }

  @ParameterizedTest
  @MethodSource("unreadableClasses")
  void theErrorSaysWhatAClassLacks(ResultType<?> type, Object payload, String lack) {
    assertThatThrownBy(() -> InternalModel.read(type, payload, "It"))
        .hasMessageContaining(lack)
        .hasMessageNotContaining("the same type");
  }

  @ParameterizedTest
  @ValueSource(classes = {AsRecord.class, WithCreator.class, WithSetters.class})
  void eachRemedyForAnImmutableClassWorks(Class<?> type) {
    Object read = InternalModel.read(ResultType.of(type), FINDING, "It");

    assertThat(read).extracting("topic", "score").containsExactly("tides", 3);
  }

  @ParameterizedTest
  @ValueSource(classes = {AsRecord.class, WithCreator.class, WithSetters.class, Id.class})
  void aReadableClassIsNotBlamedForAnObjectOfAnotherType(Class<?> type) {
    assertThatThrownBy(() -> InternalModel.read(ResultType.of(type), Map.of("error", "busy"), "It"))
        .hasMessageContaining("all agents use the same type");
  }
}
