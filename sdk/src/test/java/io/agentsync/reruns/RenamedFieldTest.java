package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.Gathers;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.internal.codec.JacksonVersion;
import io.agentsync.internal.session.PrintedWarnings;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.ResultMapper;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncOutcome;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** A result that was stored before a field of its type was renamed, added or removed. */
@Timeout(60)
class RenamedFieldTest {

  private static final Map<String, Object> OLD = Map.of("text", "old", "score", 1);
  private static final Map<String, Object> NEW = Map.of("verdict", "new", "score", 1);

  record Review(String verdict, int score) {}

  record Aliased(@JsonAlias("text") String verdict, int score) {}

  record Report(List<Review> allReviews) {}

  record Added(String text, int score, String source) {}

  record AddedInt(String text, int score, int rank) {}

  record AddedInteger(String text, int score, Integer rank) {}

  record Removed(String text) {}

  private record Jackson(JsonMapper json) implements ResultMapper {
    @Override
    public String write(Object result) {
      return json.writeValueAsString(result);
    }

    @Override
    public Object read(String text, Type type) {
      return json.readValue(text, json.constructType(type));
    }
  }

  enum Mapper {
    BUILT_IN,
    OWN,
    WITHOUT_NULLS;

    AgentSynchronizer open() {
      SynchronizerBuilder sync = AgentSynchronizer.builder().store("memory://" + UUID.randomUUID());
      JsonMapper.Builder json = JsonMapper.builder();
      if (this == WITHOUT_NULLS) {
        json.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .changeDefaultPropertyInclusion(
                it -> it.withValueInclusion(JsonInclude.Include.NON_NULL));
      }
      return (this == BUILT_IN ? sync : sync.resultMapper(new Jackson(json.build()))).build();
    }
  }

  enum Reader {
    RESULT,
    CONVERSION,
    EXCEPTION,
    LEAD;

    /** Only the last of many results is an old one. */
    Gathered<Review> read(Mapper mapper) throws InterruptedException {
      List<Integer> inputs = IntStream.range(0, 12).boxed().toList();
      try (AgentSynchronizer sync = mapper.open();
          SyncJob job = sync.job("j");
          SyncJob later = sync.job("j")) {
        Gathered<Object> stored =
            job.fanOut("g", inputs, Object.class, (me, it) -> it == 11 ? OLD : NEW).await();
        Gathers gathers = later.synchronizer().gathers();
        return switch (this) {
          case RESULT -> gathers.result("g", Review.class).orElseThrow();
          case CONVERSION -> stored.as(ResultType.of(Review.class));
          case EXCEPTION -> new GatherFailedException(stored, "").gathered(Review.class);
          case LEAD -> gathers.gather("g", "lead", Review.class).from(stored.workers()).await();
        };
      }
    }
  }

  static final class Program {
    private Program() {}

    public static void main(String[] args) throws Exception {
      for (Reader reader : Reader.values()) {
        reader.read(Mapper.OWN);
      }
    }
  }

  private static List<String> warnings(Mapper mapper, Object result, ResultType<?> type)
      throws InterruptedException {
    try (AgentSynchronizer sync = mapper.open()) {
      sync.gathers().deliver("g", "w", result);
      return sync.gathers().gather("g", "lead", type).from("w").await().warnings();
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyReaderIsWarned(Reader reader) throws Exception {
    for (Mapper mapper : Mapper.values()) {
      assertThat(reader.read(mapper).warnings())
          .as("%s", mapper)
          .filteredOn(it -> it.contains("\"text\"") && it.contains("\"verdict\""))
          .hasSize(1);
    }
  }

  @Test
  @Tag("needs-time")
  void everyReaderLogsTheWarningOnce() throws Exception {
    assertThat(PrintedWarnings.outputOf(Program.class).lines())
        .filteredOn(it -> it.startsWith("WARN") && it.contains("\"verdict\""))
        .hasSize(Reader.values().length);
  }

  @ParameterizedTest
  @EnumSource
  void aFieldInAListIsNoticed(Mapper mapper) throws Exception {
    assertThat(warnings(mapper, List.of(OLD), new ResultType<List<Review>>() {})).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource
  void aNestedFieldIsNoticed(Mapper mapper) throws Exception {
    String field = mapper == Mapper.WITHOUT_NULLS ? "all_reviews" : "allReviews";

    assertThat(warnings(mapper, Map.of(field, List.of(OLD)), ResultType.of(Report.class)))
        .singleElement()
        .asString()
        .contains(field + ".verdict");
  }

  @ParameterizedTest
  @EnumSource
  void anAddedRemovedOrAliasedFieldIsNoReasonToWarn(Mapper mapper) throws Exception {
    for (Class<?> type : List.of(Added.class, Removed.class, Aliased.class)) {
      assertThat(warnings(mapper, OLD, ResultType.of(type))).as("%s", type).isEmpty();
    }
  }

  @Test
  void anAddedIntRepeatsTheWorkOnlyIfJacksonRefusesIt() throws Exception {
    AddedInt repeated = new AddedInt("new", 2, 2);

    assertThat(resumed(AddedInt.class, repeated))
        .isEqualTo(
            JacksonVersion.refusesMissingPrimitives() ? repeated : new AddedInt("old", 1, 0));
  }

  @Test
  void anAddedIntegerRepeatsNothing() throws Exception {
    assertThat(resumed(AddedInteger.class, new AddedInteger("new", 2, 2)))
        .isEqualTo(new AddedInteger("old", 1, null));
  }

  /** Stores an old result, and returns the result of a second run with another type. */
  private static <T> T resumed(Class<T> type, T repeated) throws Exception {
    try (AgentSynchronizer sync = Mapper.BUILT_IN.open()) {
      try (SyncJob job = sync.job("j")) {
        job.resume(lead -> job.fanOut("g", List.of(1), Object.class, (me, it) -> OLD).await());
      }
      try (SyncJob job = sync.job("j")) {
        return job.resume(lead -> job.fanOut("g", List.of(1), type, (me, it) -> repeated).await())
            .list()
            .get(0);
      }
    }
  }

  private static final Review REPEATED = new Review("repeated", 2);

  /** Runs a fan-out outside {@code resume}, as a new start of the program would. */
  private static <T> Gathered<T> fanOut(
      AgentSynchronizer sync, List<Integer> inputs, Class<T> type, FanOut.Worker<Integer, T> work)
      throws InterruptedException {
    try (SyncJob job = sync.job("j")) {
      return job.fanOut("g", inputs, type, work).awaitOutcome();
    }
  }

  private static Gathered<Review> afterRename(AgentSynchronizer sync, List<Integer> inputs)
      throws InterruptedException {
    fanOut(sync, List.of(1, 2), Object.class, (me, it) -> it == 2 ? OLD : NEW);
    return fanOut(sync, inputs, Review.class, (me, it) -> REPEATED);
  }

  @ParameterizedTest
  @EnumSource(names = {"BUILT_IN", "OWN"})
  void job10_aFanOutOutsideResumeRepeatsOnlyTheOldResult(Mapper mapper) throws Exception {
    try (AgentSynchronizer sync = mapper.open()) {
      assertThat(afterRename(sync, List.of(1, 2)).list())
          .containsExactly(new Review("new", 1), REPEATED);
    }
  }

  @Test
  void job10_theRepeatedResultIsReplayed() throws Exception {
    try (AgentSynchronizer sync = Mapper.BUILT_IN.open()) {
      afterRename(sync, List.of(1, 2));

      assertThat(fanOut(sync, List.of(1, 2), Review.class, (me, it) -> null).value(1))
          .contains(REPEATED);
    }
  }

  @Test
  void job10_afterARollbackTheOldResultIsUsedAgain() throws Exception {
    record Old(String text, int score) {}
    try (AgentSynchronizer sync = Mapper.BUILT_IN.open()) {
      fanOut(sync, List.of(1), Object.class, (me, it) -> OLD);
      fanOut(sync, List.of(1), Review.class, (me, it) -> REPEATED);

      assertThat(fanOut(sync, List.of(1), Old.class, (me, it) -> null).list())
          .containsExactly(new Old("old", 1));
    }
  }

  @Test
  void job10_aResultThatCannotBeReadIsRepeatedOutsideResume() throws Exception {
    try (AgentSynchronizer sync = Mapper.BUILT_IN.open()) {
      fanOut(sync, List.of(1), String.class, (me, it) -> "one");

      assertThat(fanOut(sync, List.of(1), Integer.class, (me, it) -> it).list()).containsExactly(1);
    }
  }

  @Test
  void job10_aFieldThatIsSpelledDifferentlyIsRepeatedOutsideResume() throws Exception {
    Report repeated = new Report(List.of(REPEATED));
    try (AgentSynchronizer sync = Mapper.BUILT_IN.open()) {
      fanOut(sync, List.of(1), Object.class, (me, it) -> Map.of("all_reviews", List.of()));

      assertThat(fanOut(sync, List.of(1), Report.class, (me, it) -> repeated).list())
          .containsExactly(repeated);
    }
  }

  @Test
  void otherInputsAreStillRefusedOutsideResume() throws Exception {
    try (AgentSynchronizer sync = Mapper.BUILT_IN.open()) {
      assertThat(afterRename(sync, List.of(2, 3)).result().outcome())
          .isEqualTo(SyncOutcome.MISMATCH);
    }
  }

  @Test
  void aFanOutWhoseMapperOmitsNullsIsOnlyWarned() throws Exception {
    try (AgentSynchronizer sync = Mapper.WITHOUT_NULLS.open()) {
      assertThat(afterRename(sync, List.of(1, 2)).warnings())
          .anyMatch(it -> it.contains("\"verdict\""));
    }
  }

  @Test
  void theWarningDoesNotApplyToAnotherType() throws Exception {
    assertThat(Reader.RESULT.read(Mapper.OWN).as(ResultType.of(Aliased.class)).warnings())
        .isEmpty();
  }
}
