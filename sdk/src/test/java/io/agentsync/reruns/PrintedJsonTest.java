package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.Gathered;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncResult;
import io.agentsync.reruns.RenamedFieldTest.Mapper;
import io.agentsync.reruns.RenamedFieldTest.Review;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Typed reads of the JSON that a command has printed, which is stored as a string. */
@Timeout(60)
class PrintedJsonTest {

  private static final String PRINTED = "{\"verdict\": \"good\", \"score\": 1}\n";
  private static final Review GOOD = new Review("good", 1);
  private static final ResultType<Review> REVIEW = ResultType.of(Review.class);

  record Wrapped(String verdict) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Wrapped {}
  }

  private static <T> Gathered<T> gather(Mapper mapper, String text, ResultType<T> type)
      throws InterruptedException {
    try (AgentSynchronizer sync = mapper.open()) {
      sync.gathers().deliver("g", "style", text);
      return sync.gathers().gather("g", "lead", type).from("style").awaitOutcome();
    }
  }

  private static SyncResult sent(String text) throws InterruptedException {
    return gather(Mapper.BUILT_IN, text, ResultType.of(String.class)).result();
  }

  static Stream<Arguments> values() {
    return Stream.of(
        Arguments.of(PRINTED, REVIEW, GOOD),
        Arguments.of("\uFEFF " + PRINTED, REVIEW, GOOD),
        Arguments.of("[" + PRINTED + "]", new ResultType<List<Review>>() {}, List.of(GOOD)),
        Arguments.of("[\"a\"]", ResultType.of(List.class), List.of("a")),
        Arguments.of("[1]", ResultType.of(int[].class), new int[] {1}),
        Arguments.of(
            "{\"a\": 1.50}",
            new ResultType<Map<String, BigDecimal>>() {},
            Map.of("a", new BigDecimal("1.50"))),
        Arguments.of(PRINTED, ResultType.of(String.class), PRINTED),
        Arguments.of(PRINTED, ResultType.of(Object.class), PRINTED),
        Arguments.of(PRINTED, ResultType.of(Wrapped.class), new Wrapped(PRINTED)));
  }

  @ParameterizedTest
  @MethodSource("values")
  void aResultIsParsedOnlyIfTheStringDoesNotFit(String text, ResultType<Object> type, Object value)
      throws Exception {
    for (Mapper mapper : Mapper.values()) {
      assertThat(gather(mapper, text, type).values().get("style"))
          .as("%s", mapper)
          .isEqualTo(value);
    }
  }

  @Test
  void aPayloadIsParsed() throws Exception {
    assertThat(sent(PRINTED).payload("style", Review.class)).contains(GOOD);
  }

  @Test
  void anArrayDoesNotBecomeASingleValue() throws Exception {
    assertThat(gather(Mapper.BUILT_IN, "[2024, 1, 2]", ResultType.of(LocalDate.class)).values())
        .isEmpty();
  }

  @Test
  void aLargeResultReachesTheCallback(@TempDir Path store) throws Exception {
    String verdict = "good".repeat(100_000);
    List<Review> passed = new ArrayList<>();
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(store.toString()).build();
        SyncJob job = sync.job("j")) {
      job.synchronizer().gathers().deliver("g", "style", PRINTED.replace("good", verdict));
      job.synchronizer()
          .gathers()
          .gather("g", "lead", REVIEW)
          .from("style")
          .onResult((worker, it) -> passed.add(it))
          .await();
    }

    assertThat(passed).containsExactly(new Review(verdict, 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Sure! {"score": 1}        | is not valid JSON
          {"score": 1} {"score": 2} | has extra text
          {"score": 1               | incomplete
          null                      | is not a JSON object or array
          {"score": 1, "score": 2}  | twice
          {"score": 1, "x": 1e999}  | the field "x"
          {"score": 1.5}            | does not fit the type int
          {"error": "busy"}         | it has the fields [error]
          """)
  void aRefusalNamesTheSenderAndQuotesTheText(String text, String why) throws Exception {
    SyncResult result = sent(text);

    assertThatThrownBy(() -> result.payload("style", Review.class))
        .hasMessageContainingAll("agent style", text, why);
  }

  @ParameterizedTest
  @EnumSource
  void aRefusalShowsNoSecret(Mapper mapper) throws Exception {
    String key = "sk-ant-api03-" + "a1B2".repeat(30);
    for (String text : List.of("Bad key " + key, "{\"score\": \"" + key + "\"}")) {
      Gathered<Review> found = gather(mapper, text, REVIEW);

      assertThat(found.failures().get("style").message()).contains("***").doesNotContain("a1B2");
      assertThatThrownBy(() -> found.result().payload("style", Review.class)).hasNoCause();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRenamedFieldIsNoticed(Mapper mapper) throws Exception {
    assertThat(gather(mapper, PRINTED.replace("verdict", "text"), REVIEW).warnings())
        .singleElement()
        .asString()
        .contains("\"text\"", "\"verdict\"");
  }

  @Test
  void aStepThatUsedToReturnAStringIsRepeated() throws Exception {
    Review fresh = new Review("fresh", 2);
    try (AgentSynchronizer sync = Mapper.BUILT_IN.open()) {
      try (SyncJob job = sync.job("j")) {
        job.resume(
            lead -> job.step("s", 1, String.class, Duration.ofMinutes(1), (me, it) -> PRINTED));
      }
      try (SyncJob job = sync.job("j")) {
        Review read =
            job.resume(
                lead -> job.step("s", 1, Review.class, Duration.ofMinutes(1), (me, it) -> fresh));

        assertThat(read).isEqualTo(fresh);
      }
    }
  }
}
