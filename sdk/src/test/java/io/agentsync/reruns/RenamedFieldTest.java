package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathers;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.internal.session.PrintedWarnings;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.ResultMapper;
import io.agentsync.model.ResultType;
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

/** The warning for a result that was stored before a field of its type was renamed. */
@Timeout(60)
class RenamedFieldTest {

  private static final Map<String, Object> OLD = Map.of("text", "old", "score", 1);
  private static final Map<String, Object> NEW = Map.of("verdict", "new", "score", 1);

  record Review(String verdict, int score) {}

  record Aliased(@JsonAlias("text") String verdict, int score) {}

  record Report(List<Review> allReviews) {}

  record Added(String text, int score, String source) {}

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
    LEAD,
    FAN_OUT;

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
          case FAN_OUT -> later.fanOut("g", inputs, Review.class, (me, it) -> null).await();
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
  void theWarningDoesNotApplyToAnotherType() throws Exception {
    assertThat(Reader.RESULT.read(Mapper.OWN).as(ResultType.of(Aliased.class)).warnings())
        .isEmpty();
  }
}
