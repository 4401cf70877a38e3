package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.EnumNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.EnumNaming;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.text.StoredPayload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A field in another spelling is read or refused, but never skipped. */
class FieldSpellingsTest {

  record Verdict(String by, @Nullable Integer blockingIssue) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  static class Bean {
    public String by = "";
    public int blockingIssue;
  }

  record Panel(Map<String, List<Optional<Verdict>>> byTopic) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  @JsonSubTypes(@JsonSubTypes.Type(value = Rejection.class, name = "no"))
  interface Outcome {}

  record Rejection(Integer blockingIssue) implements Outcome {}

  record Aliased(@JsonAlias("issue") Integer blockingIssue) {}

  @JsonNaming(SnakeCaseStrategy.class)
  record Usage(int inputTokens) {}

  @EnumNaming(EnumNamingStrategies.LowerCamelCaseStrategy.class)
  enum Reason {
    TOOL_USE
  }

  @JsonNaming(SnakeCaseStrategy.class)
  record Answer(Reason finishReason, Usage tokenUsage) {}

  private static final Answer ANSWER = new Answer(Reason.TOOL_USE, new Usage(42));
  private static final String RENAMED =
      "{'finish_reason':'toolUse','token_usage':{'input_tokens':42}}";
  private static final String AS_IN_JAVA =
      "{'finishReason':'TOOL_USE','tokenUsage':{'inputTokens':42}}";

  private static Object parse(String json) throws DamagedRecordException {
    return Objects.requireNonNull(Json.readValue(json.replace('\'', '"')));
  }

  private static Object read(String json, Class<?> type) throws DamagedRecordException {
    return PayloadMapper.read(type, parse(json), "It");
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocking_issue", "blocking-issue", "BlockingIssue", "BLOCKING_ISSUE"})
  void anotherSpellingOfAMissingFieldIsRefused(String name) {
    assertThatThrownBy(() -> read("{'by':'a','" + name + "':1}", Verdict.class))
        .isInstanceOf(AgentSyncException.class)
        .hasMessageContainingAll(name, "blockingIssue", "@JsonAlias");
  }

  static Stream<Arguments> misspelled() {
    return Stream.of(
        arguments("{'by':'a','blocking_issue':1}", Bean.class),
        arguments("{'byTopic':{'t':[{'by':'a','blocking_issue':1}]}}", Panel.class),
        arguments("{'type':'no','blocking_issue':1}", Outcome.class),
        arguments("{'blocking_issue':1,'type':'no'}", Outcome.class));
  }

  @ParameterizedTest
  @MethodSource("misspelled")
  void itIsRefusedInEveryKindOfObject(String json, Class<?> type) {
    assertThatThrownBy(() -> read(json, type)).hasMessageContaining("spells it");
  }

  @Test
  void itIsRefusedWithoutTheMapper() {
    Object json = Map.of("by", "a", "blocking_issue", 1L);

    assertThatThrownBy(() -> PayloadMapper.ValueReader.read(Verdict.class, json))
        .hasMessageContaining("spells it");
  }

  static Stream<Arguments> harmless() {
    return Stream.of(
        arguments("{'by':'a','model':'m'}", Verdict.class),
        arguments("{'blockingIssue':1,'blocking_issue':1}", Verdict.class),
        arguments("{'issue':1,'blocking_issue':1}", Aliased.class));
  }

  @ParameterizedTest
  @MethodSource("harmless")
  void otherExtraAndMissingFieldsAreAllowed(String json, Class<?> type) {
    assertThatCode(() -> read(json, type)).doesNotThrowAnyException();
  }

  @Test
  void theNamesOfJackson2AreWritten() throws Exception {
    assertThat(PayloadWriter.throughJson("a", ANSWER).orElseThrow().parse())
        .isEqualTo(parse(RENAMED));
  }

  @ParameterizedTest
  @ValueSource(strings = {RENAMED, AS_IN_JAVA})
  void bothSpellingsAreRead(String json) throws Exception {
    assertThat(read(json, Answer.class)).isEqualTo(ANSWER);
  }

  @Test
  void aResultThatWasStoredWithTheJavaNamesHasNoRenamedField() throws Exception {
    StoredPayload stored = PayloadBytes.of(parse(AS_IN_JAVA));

    assertThat(RenamedField.find(stored, ANSWER, Optional.empty())).isEmpty();
  }
}
