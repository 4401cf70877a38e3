package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.model.output.TokenUsage;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.ResultMapper;
import io.agentsync.model.ResultType;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Which mapper converts the results of an application's workers. */
@Timeout(120)
class ApplicationMapperTest {

  private static final String ON = "--agent-sync.result-mapper=application";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  record Finding(int sourceCount) {}

  record Answer(AiMessage message, TokenUsage usage) {}

  @Test
  void theBuiltInMapperIsTheDefault() throws Exception {
    try (var context = start(beans -> add(beans, "snake", snakeCase()))) {
      assertThat(storedField(context)).isEqualTo("sourceCount");
    }
  }

  @Test
  void thePropertySelectsSpringBootsMapper() throws Exception {
    try (var context =
        Applications.of(Application.class)
            .run(ON, "--spring.jackson.property-naming-strategy=KEBAB_CASE")) {
      assertThat(storedField(context)).isEqualTo("source-count");
    }
  }

  @Test
  void aGenericResultKeepsItsElementType() throws Exception {
    try (var context = Applications.of(Application.class).run(ON);
        SyncJob job = context.getBean(AgentSynchronizer.class).job()) {
      List<Finding> found =
          job.step(
              "s",
              3,
              new ResultType<List<Finding>>() {},
              LIMIT,
              (me, n) -> List.of(new Finding(n)));

      assertThat(found).containsExactly(new Finding(3));
    }
  }

  @Test
  void aResultMapperBeanNeedsNoProperty() throws Exception {
    ObjectMapper json = snakeCase();
    ResultMapper own =
        new ResultMapper() {
          @Override
          public String write(Object result) throws Exception {
            return json.writeValueAsString(result);
          }

          @Override
          public Object read(String text, Type type) throws Exception {
            return json.readValue(text, json.constructType(type));
          }
        };
    try (var context = start(beans -> beans.registerBean(ResultMapper.class, () -> own))) {
      assertThat(storedField(context)).isEqualTo("source_count");
    }
  }

  @Test
  void thePrimaryMapperIsChosen() throws Exception {
    try (var context =
        start(
            beans -> {
              add(beans, "plain", new ObjectMapper());
              addPrimary(beans, "snake", snakeCase());
            },
            ON)) {
      assertThat(storedField(context)).isEqualTo("source_count");
    }
  }

  @Test
  void aMapperForAnotherFormatIsSkippedEvenIfItIsPrimary() throws Exception {
    JsonFactory xml =
        new JsonFactory() {
          @Override
          public String getFormatName() {
            return "XML";
          }
        };
    try (var context =
        start(
            beans -> {
              addPrimary(beans, "xml", new ObjectMapper(xml));
              add(beans, "snake", snakeCase());
            },
            ON)) {
      assertThat(storedField(context)).isEqualTo("source_count");
    }
  }

  @Test
  void withBothVersionsTheOneOfTheWebLayerIsChosen() throws Exception {
    assumeTrue(Applications.onBoot4(), "Jackson 3 needs newer annotations");
    Consumer<GenericApplicationContext> both =
        beans -> {
          add(beans, "two", snakeCase());
          beans.registerBean(JsonMapper.class, () -> JsonMapper.builder().build());
        };
    try (var usual = start(both, ON);
        var older = start(both, ON, "--spring.http.converters.preferred-json-mapper=jackson2")) {
      assertThat(List.of(storedField(usual), storedField(older)))
          .containsExactly("sourceCount", "source_count");
    }
  }

  @Test
  void severalMappersWithoutAPrimaryOneAreRefused() {
    Consumer<GenericApplicationContext> two =
        beans -> {
          add(beans, "plain", new ObjectMapper());
          add(beans, "snake", snakeCase());
        };

    assertThatThrownBy(() -> start(two, ON)).hasMessageContainingAll("plain, snake", "@Primary");
  }

  @Test
  void anUnknownValueIsRefused() {
    assertThatThrownBy(() -> start(beans -> {}, "--agent-sync.result-mapper=jackson"))
        .rootCause()
        .hasMessageContainingAll("\"jackson\"", "\"application\"");
  }

  @Test
  void aMissingMapperIsRefusedAtStartupEvenIfBeansAreLazy() {
    assertThatThrownBy(() -> start(beans -> {}, ON, "--spring.main.lazy-initialization=true"))
        .hasMessageContaining("no Jackson mapper");
  }

  @Test
  void theSearchNeedsNoJackson2(@TempDir Path directory) throws Exception {
    try (var process = ApplicationProcess.start(Bare.class, directory.resolve("store"), ON)) {
      assertThat(process.ended(1)).contains("no Jackson mapper");
    }
  }

  @Test
  void theMapperMayDependOnTheSynchronizer() throws Exception {
    try (var context = Applications.of(Cycle.class, Bare.class).run(ON)) {
      assertThat(storedField(context)).isEqualTo("source_count");
    }
  }

  @Test
  void aStepMayRunBeforeTheMapperBeanExists() {
    try (var context = Applications.of(Early.class, Cycle.class, Bare.class).run(ON)) {
      assertThat(context.getBean(Finding.class)).isEqualTo(new Finding(3));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOWER_CAMEL_CASE", "SNAKE_CASE"})
  void theManualsModuleCarriesLangChain4jsTypes(String naming) throws Exception {
    ToolExecutionRequest call =
        ToolExecutionRequest.builder().id("1").name("search").arguments("{}").build();
    Answer answer =
        new Answer(
            AiMessage.builder()
                .text("Tides")
                .thinking("The moon")
                .toolExecutionRequests(List.of(call))
                .attributes(Map.of("signature", "abc"))
                .build(),
            new TokenUsage(3, 4, 9));
    Class<?> module = Applications.onBoot4() ? ForJackson3.class : LangChain4jJson.class;
    try (var context =
        Applications.of(Application.class, module)
            .run(ON, "--spring.jackson.property-naming-strategy=" + naming)) {
      AgentSynchronizer sync = context.getBean(AgentSynchronizer.class);

      assertThat(Applications.step(sync, Answer.class, () -> answer)).isEqualTo(answer);
    }
  }

  record Counted(String text, TokenUsage usage) {}

  /** Stands for a class such as {@code OpenAiTokenUsage}. */
  static class ProviderUsage extends TokenUsage {
    final int cached = 2;

    ProviderUsage() {
      super(3, null, 9);
    }
  }

  @Test
  void theBuiltInMapperCarriesTheCountsOfAProvidersTokenUsage() throws Exception {
    assumeTrue(Applications.onBoot4(), "Spring Boot 3 has annotations that are too old.");
    try (var context = Applications.of(Application.class).run()) {
      AgentSynchronizer sync = context.getBean(AgentSynchronizer.class);

      assertThat(
              Applications.step(sync, Counted.class, () -> new Counted("a", new ProviderUsage())))
          .isEqualTo(new Counted("a", new TokenUsage(3, null, 9)));
    }
  }

  /** Returns the name under which a result's only field is in the store. */
  private static Object storedField(ConfigurableApplicationContext context) throws Exception {
    try (SyncJob job = context.getBean(AgentSynchronizer.class).job()) {
      var found =
          job.fanOut("findings", List.of(3), Finding.class, (me, n) -> new Finding(n)).await();
      assertThat(found.value(0)).contains(new Finding(3));
      Map<?, ?> stored = found.as(ResultType.of(Map.class)).value(0).orElseThrow();
      return stored.keySet().iterator().next();
    }
  }

  private static ConfigurableApplicationContext start(
      Consumer<GenericApplicationContext> beans, String... arguments) {
    return Applications.of(AgentSyncAutoConfiguration.class)
        .initializers(context -> beans.accept((GenericApplicationContext) context))
        .run(arguments);
  }

  private static void add(GenericApplicationContext beans, String name, ObjectMapper mapper) {
    beans.registerBean(name, ObjectMapper.class, () -> mapper);
  }

  private static void addPrimary(
      GenericApplicationContext beans, String name, ObjectMapper mapper) {
    beans.registerBean(name, ObjectMapper.class, () -> mapper, bean -> bean.setPrimary(true));
  }

  private static ObjectMapper snakeCase() {
    return new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
  }

  @EnableAutoConfiguration
  static class Application {}

  static class Cycle {
    @Bean
    ObjectMapper mapper(AgentSynchronizer unused) {
      return snakeCase();
    }
  }

  static class Early {
    @Bean
    Finding warmUp(AgentSynchronizer sync) throws InterruptedException {
      return Applications.step(sync, Finding.class, () -> new Finding(3));
    }
  }

  static class ForJackson3 extends SimpleModule {
    ForJackson3() {
      setMixInAnnotation(AiMessage.class, LangChain4jJson.Built.class);
      setMixInAnnotation(AiMessage.Builder.class, LangChain4jJson.Built.class);
      setMixInAnnotation(ToolExecutionRequest.class, LangChain4jJson.Built.class);
      setMixInAnnotation(ToolExecutionRequest.Builder.class, LangChain4jJson.Built.class);
      setMixInAnnotation(TokenUsage.class, LangChain4jJson.Counts.class);
    }
  }
}
