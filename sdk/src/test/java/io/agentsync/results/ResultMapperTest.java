package io.agentsync.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.Gathers;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ResultMapper;
import io.agentsync.model.ResultType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

class ResultMapperTest {

  /** Has no getters, like the response classes of model clients. */
  static final class Reply {
    private String text = "";

    static Reply of(String text) {
      Reply reply = new Reply();
      reply.text = text;
      return reply;
    }

    String text() {
      return text;
    }
  }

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

  /** Writes the same text for every result, and reads it as a string. */
  private record Fixed(String text) implements ResultMapper {
    @Override
    public String write(Object result) {
      return text;
    }

    @Override
    public Object read(String json, Type type) {
      return json;
    }
  }

  private static final ResultMapper BY_FIELDS =
      new Jackson(
          JsonMapper.builder()
              .changeDefaultVisibility(it -> it.withFieldVisibility(Visibility.ANY))
              .enable(SerializationFeature.INDENT_OUTPUT)
              .build());

  private final String store = "memory://" + UUID.randomUUID();
  private final List<AgentSynchronizer> opened = new ArrayList<>();

  @AfterEach
  void close() {
    opened.forEach(AgentSynchronizer::close);
  }

  private SyncJob job(SynchronizerBuilder builder) {
    AgentSynchronizer sync = builder.store(store).build();
    opened.add(sync);
    return sync.job("j");
  }

  private SyncJob job(ResultMapper mapper) {
    return job(AgentSynchronizer.builder().resultMapper(mapper));
  }

  private FanOut<String, Reply> replies(ResultMapper mapper, String text) {
    return job(mapper).fanOut("g", List.of(text), Reply.class, (me, input) -> Reply.of(input));
  }

  private String failureWith(ResultMapper mapper) throws InterruptedException {
    return replies(mapper, "hello").awaitOutcome().failure(0).orElseThrow().message();
  }

  @ParameterizedTest
  @ValueSource(strings = {"two\nlines", "Grüße 😀", "half \ud83d"})
  void aTypeThatOnlyTheMapperKnowsArrives(String text) throws Exception {
    assertThat(replies(BY_FIELDS, text).await().value(0).map(Reply::text)).hasValue(text);
  }

  @Test
  void aLeadWithoutTheMapperReadsPlainJson() throws Exception {
    replies(BY_FIELDS, "hello").await();

    Gathered<Object> found =
        job(AgentSynchronizer.builder())
            .synchronizer()
            .gathers()
            .result("g", Object.class)
            .orElseThrow();

    assertThat(found.value(0)).hasValue(Map.of("text", "hello"));
  }

  @Test
  void aStoredOutcomeIsReadWithTheMapper() throws Exception {
    replies(BY_FIELDS, "hello").await();

    Gathered<Reply> found =
        job(BY_FIELDS).synchronizer().gathers().result("g", Reply.class).orElseThrow();

    assertThat(found.value(0).map(Reply::text)).hasValue("hello");
  }

  @Test
  void aStepReplaysAGenericResult() throws Exception {
    ResultType<List<Reply>> type = new ResultType<>() {};
    Duration limit = Duration.ofMinutes(1);
    job(BY_FIELDS).step("s", 1, type, limit, (me, input) -> List.of(Reply.of("first")));

    List<Reply> again =
        job(BY_FIELDS).step("s", 1, type, limit, (me, input) -> List.of(Reply.of("second")));

    assertThat(again).map(Reply::text).containsExactly("first");
  }

  @Test
  void callbacksGetMappedResults() throws Exception {
    List<String> texts = new ArrayList<>();

    replies(BY_FIELDS, "hello")
        .on(Runnable::run)
        .onResult((input, reply) -> texts.add(reply.text()))
        .await();

    assertThat(texts).containsExactly("hello");
  }

  @Test
  void aWorkerOutsideAFanOutUsesTheMapperAndSoDoesTheExceptionOfItsLead() throws Exception {
    SyncJob job = job(BY_FIELDS);
    job.agent("a").deliver("g", me -> Reply.of("hello"));
    job.synchronizer().gathers().failWith("g", "b", new IllegalStateException());

    GatherFailedException failed =
        catchThrowableOfType(
            GatherFailedException.class,
            () -> job.agent("lead").run(me -> me.gather("g", Reply.class).from("a", "b").await()));

    assertThat(failed.gathered(Reply.class).value(0).map(Reply::text)).hasValue("hello");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "text: hello",
        "{\"a\":",
        "1,\"kind\":\"abort\"",
        "{} {}",
        "{\"a\":1,\"a\":2}"
      })
  void textThatIsNotOneJsonValueIsRefused(String text) throws Exception {
    assertThat(failureWith(new Fixed(text)))
        .contains("cannot be written as JSON", "the result mapper wrote");
  }

  @Test
  void anObjectOfAnotherClassIsRefused() throws Exception {
    assertThat(failureWith(new Fixed("1")))
        .contains("the result mapper returned a java.lang.String");
  }

  @Test
  void aMapperThatSilentlyDropsAllFieldsIsRefused() throws Exception {
    assertThat(failureWith(new Jackson(new JsonMapper())))
        .contains("the field \"text\"", "would be lost");
  }

  @Test
  void aFutureIsNotGivenToTheMapper() {
    Gathers gathers = job(BY_FIELDS).synchronizer().gathers();

    assertThatThrownBy(() -> gathers.deliver("g", "w", new CompletableFuture<>()))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("is a future");
  }

  @Test
  void aWorkerHasTheSameNameWithAndWithoutTheMapper() throws Exception {
    List<Reply> inputs = List.of(Reply.of("hello"));
    job(AgentSynchronizer.builder())
        .fanOut("g", inputs, String.class, (me, input) -> "first")
        .await();

    Gathered<String> again =
        job(BY_FIELDS).fanOut("g", inputs, String.class, (me, input) -> "second").await();

    assertThat(again.value(0)).hasValue("first");
  }
}
