package io.agentsync.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ResultMapper;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.results.LossyTypes.Basket;
import io.agentsync.results.LossyTypes.Box;
import io.agentsync.results.LossyTypes.Invoice;
import io.agentsync.results.LossyTypes.Panel;
import io.agentsync.results.LossyTypes.Rejection;
import io.agentsync.results.LossyTypes.Verdict;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** A result or payload arrives whole, or is refused. */
class LostDataTest {

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String AS_VERDICT =
      "would be read as its base class " + Verdict.class.getName();

  private final String store = "memory://" + UUID.randomUUID();
  private final AgentSynchronizer sync = AgentSynchronizer.builder().store(store).build();
  private final AtomicInteger calls = new AtomicInteger();

  @AfterEach
  void close() {
    sync.close();
  }

  @SuppressWarnings("unchecked")
  private <T> T step(AgentSynchronizer on, ResultType<T> type, Object result)
      throws InterruptedException {
    try (SyncJob job = on.job("j")) {
      return job.resume(lead ->
          job.step(
              "s",
              "input",
              type,
              LIMIT,
              (me, input) -> {
                calls.incrementAndGet();
                return (T) result;
              }));
    }
  }

  private <T> T step(Class<T> type, Object result) throws InterruptedException {
    return step(sync, ResultType.of(type), result);
  }

  private SyncResult send(Object payload) {
    return send(SyncOptions.builder().payload(payload));
  }

  private SyncResult send(SyncOptions.Builder options) {
    return sync.joinOrCreateSyncPoint("p", "a", Set.of("a"), options.build()).join();
  }

  static Stream<Arguments> lossyTypes() {
    return Stream.of(
        arguments(ResultType.of(Invoice.class), "\"amount\""),
        arguments(ResultType.of(Invoice[].class), "\"amount\""),
        arguments(new ResultType<List<Invoice>>() {}, "\"amount\""),
        arguments(new ResultType<Box<Invoice>>() {}, "\"amount\""),
        arguments(ResultType.of(LossyTypes.InheritedInvoice.class), "\"amount\""),
        arguments(ResultType.of(LossyTypes.Invoices.class), "the field \"byCustomer\""),
        arguments(ResultType.of(LossyTypes.InvoiceBox.class), "\"amount\""),
        arguments(ResultType.of(LossyTypes.Unwrapped.class), "\"amount\""),
        arguments(ResultType.of(LossyTypes.Wrapper.class), "\"amount\""),
        arguments(ResultType.of(LossyTypes.Cached.class), "\"hash\""),
        arguments(ResultType.of(LossyTypes.WithoutGetters.class), "\"count\""),
        arguments(ResultType.of(Basket.class), "no setter for \"items\""),
        arguments(ResultType.of(LossyTypes.Page.class), "\"total\""),
        arguments(ResultType.of(LossyTypes.Order.class), "@JsonSerialize on the field \"id\""),
        arguments(ResultType.of(LossyTypes.Orders.class), "@JsonSerialize"),
        arguments(ResultType.of(LossyTypes.Named.class), "@JsonNaming"),
        arguments(ResultType.of(LossyTypes.Inheriting.class), "@JsonSerialize"),
        arguments(ResultType.of(LossyTypes.Payment.class), "JsonSerializable"),
        arguments(ResultType.of(LossyTypes.Spending.class), "\"budget\""),
        arguments(ResultType.of(LossyTypes.Inner.class), "inner class"),
        arguments(ResultType.of(LossyTypes.Inners.class), "inner class"),
        arguments(new ResultType<Box<LossyTypes.Inner>>() {}, "inner class"),
        arguments(ResultType.of(LossyTypes.local()), "local or anonymous class"),
        arguments(ResultType.of(LossyTypes.Answer.class), "no constructor"),
        arguments(ResultType.of(LossyTypes.Status.class), "no setters"),
        arguments(new ResultType<List<LossyTypes.Shape>>() {}, "is abstract"),
        arguments(new ResultType<Map<Panel, String>>() {}, "Key deserializer"),
        arguments(ResultType.of(LossyTypes.Level.class), "@JsonSerialize"),
        arguments(ResultType.of(LossyTypes.Headers.class), "@JsonSerialize"));
  }

  @ParameterizedTest
  @MethodSource("lossyTypes")
  void aTypeThatShowsTheLossIsRefusedBeforeTheWork(ResultType<?> type, String reason) {
    assertThatThrownBy(() -> step(sync, type, "unused"))
        .isInstanceOf(GatherFailedException.class)
        .hasMessageContaining(reason);
    assertThat(calls).hasValue(0);
  }

  @Test
  void theRefusalNamesTheWaysOut() {
    assertThatThrownBy(() -> step(Invoice.class, new Invoice()))
        .hasMessageContainingAll("transient", "@JsonIgnore", "record", "resultMapper");
  }

  @Test
  void aFanOutWithALossyTypeRunsNoWorker() throws Exception {
    try (SyncJob job = sync.job()) {
      job.fanOut(
              "f",
              List.of(1, 2, 3, 4, 5),
              Invoice.class,
              (me, n) -> {
                calls.incrementAndGet();
                return new Invoice();
              })
          .awaitOutcome();
    }
    assertThat(calls).hasValue(0);
  }

  static Stream<Arguments> lossyValues() {
    return Stream.of(
        arguments(new Invoice(), "\"amount\""),
        arguments(Map.of("all", List.of(Optional.of(new Invoice()))), "\"amount\""),
        arguments(Map.of(1.5, new Invoice[] {new Invoice()}), "\"amount\""),
        arguments(Box.of(new Invoice()), "\"amount\""),
        arguments(new LossyTypes.Wrapper(new Invoice()), "\"amount\""),
        arguments(JsonNodeFactory.instance.objectNode().putPOJO("a", new Invoice()), "\"amount\""),
        arguments(LossyTypes.Summarized.of("apples"), "no public get method for \"text\""),
        arguments(Basket.of("apples"), "no setter for \"items\""),
        arguments(new LossyTypes.Ticket("t-1"), "no setter for \"id\""),
        arguments(LossyTypes.Extras.of("key"), "no setter for \"rest\""),
        arguments(new LossyTypes.Page(), "\"total\""),
        arguments(new Panel(Set.of(new Verdict(), new Rejection())), AS_VERDICT),
        arguments(LossyTypes.Untyped.of("apples"), "\"data\""),
        arguments(new LossyTypes.Card("4111"), "JsonSerializable"),
        arguments(new LossyTypes.Cards(), "JsonSerializable"),
        arguments(new LossyTypes.Order(1), "@JsonSerialize"),
        arguments(new LossyTypes.HalfMigrated(1), "@JsonSerialize"),
        arguments(Map.of(LossyTypes.Level.HIGH, 1), "@JsonSerialize"),
        arguments(new LossyTypes.Headers(), "@JsonSerialize"));
  }

  @ParameterizedTest
  @MethodSource("lossyValues")
  void aLossyPayloadIsRefusedEveryTime(Object payload, String reason) {
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> send(payload))
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContaining(reason);
    }
  }

  @ParameterizedTest
  @MethodSource("lossyValues")
  void aLossyDeliveryIsRefused(Object result, String reason) {
    assertThatThrownBy(() -> sync.gathers().deliver("g", "w", result))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void aLossyElementOfAStreamIsRefused() {
    assertThatThrownBy(() -> send(Stream.of(new Invoice()))).hasMessageContaining("\"amount\"");
  }

  @Test
  void aStreamInABeanIsNotStoredUnmasked() {
    Object cards = Box.of(Stream.of(new LossyTypes.Card("4111")));

    assertThatThrownBy(() -> send(cards)).hasMessageContaining("JsonSerializable");
  }

  @Test
  void aLossyPayloadOfAFailureIsReplacedByTheReason() {
    SyncResult result =
        send(SyncOptions.builder().status(ArrivalStatus.FAILED).payload(new Invoice()));

    assertThat(result.payload("a", String.class).orElseThrow()).contains("\"amount\"");
  }

  static Stream<Arguments> lossyResults() {
    Verdict overriding =
        new Verdict() {
          @Override
          boolean approves() {
            return false;
          }
        };
    return Stream.of(
        arguments(ResultType.of(Verdict.class), new Rejection(), AS_VERDICT),
        arguments(ResultType.of(Verdict.class), new LossyTypes.Veto(), AS_VERDICT),
        arguments(ResultType.of(Verdict.class), overriding, AS_VERDICT),
        arguments(
            new ResultType<Map<String, List<Verdict>>>() {},
            Map.of("all", List.of(new Verdict(), new Rejection())),
            AS_VERDICT),
        arguments(new ResultType<Box<Verdict>>() {}, Box.of(new Rejection()), AS_VERDICT),
        arguments(ResultType.of(Object.class), new Invoice(), "\"amount\""),
        arguments(ResultType.of(LossyTypes.Ticket.class), new LossyTypes.Ticket("t"), "\"id\""),
        arguments(
            ResultType.of(LossyTypes.Summarized.class), LossyTypes.Summarized.of("a"), "\"text\""));
  }

  @ParameterizedTest
  @MethodSource("lossyResults")
  void aLossThatOnlyTheValueShowsFailsTheWorker(ResultType<?> type, Object result, String reason) {
    assertThatThrownBy(() -> step(sync, type, result))
        .isInstanceOf(GatherFailedException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void aSubclassIsNotExchangedAsItsBaseClass() {
    try (Agent agent = sync.agent("a").with("b").join()) {
      assertThatThrownBy(() -> agent.at("p").within(LIMIT).exchange(new Rejection(), Verdict.class))
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContaining(AS_VERDICT);
    }
  }

  static Stream<Object> wholeValues() {
    return Stream.of(
        new WholeTypes.Omissions(),
        new WholeTypes.OnlyOmissions(),
        new WholeTypes.Selection(),
        new WholeTypes.Filtered(new Invoice()),
        new WholeTypes.Names(),
        WholeTypes.Converting.filled(),
        new WholeTypes.Constants(),
        new WholeTypes.Derived("two words"),
        WholeTypes.OnlyShown.filled(),
        new WholeTypes.AnyFields().with("key", 1),
        new WholeTypes.Flat(),
        new WholeTypes.Built(List.of("tag")),
        new WholeTypes.Failure(),
        new Rejection(),
        new WholeTypes.Drawing(List.of(new WholeTypes.Shape(), new WholeTypes.Circle())),
        new WholeTypes.Exact(new Rejection(), new Verdict(), new Rejection()),
        new WholeTypes.Ring(),
        new WholeTypes.Id("id"),
        new WholeTypes.OwnSerializer(new Invoice()),
        new WholeTypes.Bounded(),
        JsonNodeFactory.instance.objectNode().put("a", 1),
        new WholeTypes.Unchanged(new UUID(1, 2), List.of(), "Ann", 1L),
        new WholeTypes.Implementation(1),
        new WholeTypes.BothVersions("Ann"),
        new WholeTypes.Tools(),
        new WholeTypes.ToolWithGetter(),
        new WholeTypes.Outer(),
        new WholeTypes.WithoutProblems(null, List.of()),
        new StackTraceElement("A", "b", "A.java", 1));
  }

  @ParameterizedTest
  @MethodSource("wholeValues")
  void aWholeValueIsAResult(Object value) throws Exception {
    assertThat(step(value.getClass(), value)).hasSameClassAs(value);
  }

  @ParameterizedTest
  @MethodSource("wholeValues")
  void aWholeValueIsAPayload(Object value) {
    assertThat(send(value).payload("a", value.getClass()).orElseThrow()).hasSameClassAs(value);
  }

  @SuppressWarnings("DoubleBraceInitialization")
  static Stream<Arguments> harmlessSubclasses() {
    Verdict initialized =
        new Verdict() {
          {
            by = "editor";
          }
        };
    return Stream.of(
        arguments(Verdict.class, initialized),
        arguments(WholeTypes.Shape.class, new WholeTypes.Circle()),
        arguments(WholeTypes.Operation.class, WholeTypes.Operation.PLUS),
        arguments(List.class, new WholeTypes.OwnList()),
        arguments(Object.class, new Panel(Set.of(new Rejection()))),
        arguments(Object.class, Basket.of("apples")));
  }

  @ParameterizedTest
  @MethodSource("harmlessSubclasses")
  void aValueMayHaveAnotherClassThanItsTypeIfNothingIsLost(Class<?> type, Object value) {
    assertThatCode(() -> step(type, value)).doesNotThrowAnyException();
  }

  static final class WriteOnly {
    private final String text;

    WriteOnly(String text, int unused) {
      this.text = text;
    }

    public String getContent() {
      return text;
    }
  }

  @Test
  void aPayloadThatCannotBeReadAsItsOwnClassOnlyNeedsCompleteJson() {
    assertThat(send(new WriteOnly("apples", 0)).payloads())
        .containsEntry("a", Map.of("content", "apples"));
  }

  @Test
  void theSerializerOfACollectionIsUsed() {
    WholeTypes.Masked masked = new WholeTypes.Masked();
    masked.put("card", "4111");

    assertThat(send(masked).payloads()).containsEntry("a", Map.of());
  }

  /** Loses what the built-in mapper would lose. */
  static final class PlainMapper implements ResultMapper {
    private final JsonMapper json = new JsonMapper();

    @Override
    public String write(Object result) {
      return json.writeValueAsString(result);
    }

    @Override
    public Object read(String text, Type type) {
      return json.readValue(text, json.constructType(type));
    }
  }

  private <T> T stepWithOwnMapper(Class<T> type, Object result) throws InterruptedException {
    try (AgentSynchronizer own =
        AgentSynchronizer.builder().store(store).resultMapper(new PlainMapper()).build()) {
      return step(own, ResultType.of(type), result);
    }
  }

  static Stream<Arguments> refusedResults() {
    return Stream.of(
        arguments(Invoice.class, new Invoice()),
        arguments(Basket.class, Basket.of("apples")),
        arguments(Verdict.class, new Rejection()),
        arguments(LossyTypes.Named.class, new LossyTypes.Named("Ann")));
  }

  @ParameterizedTest
  @MethodSource("refusedResults")
  void theApplicationsMapperIsNotChecked(Class<?> type, Object result) throws Exception {
    assertThat(stepWithOwnMapper(type, result)).isInstanceOf(type);
  }

  @ParameterizedTest
  @MethodSource("refusedResults")
  void aFinishedStepReplaysAlthoughItsResultWouldBeRefused(Class<?> type, Object result)
      throws Exception {
    stepWithOwnMapper(type, result);

    assertThat(step(type, result)).isInstanceOf(type);
    assertThat(calls).hasValue(1);
  }

  @Test
  void storedResultsAreReusedForFewerInputsAlthoughTheirTypeWouldBeRefused() throws Exception {
    try (AgentSynchronizer own =
        AgentSynchronizer.builder().store(store).resultMapper(new PlainMapper()).build()) {
      invoices(own, List.of(1, 2, 3));
    }

    assertThat(invoices(sync, List.of(3, 1))).hasSize(2);
  }

  private static List<Invoice> invoices(AgentSynchronizer on, List<Integer> inputs)
      throws InterruptedException {
    try (SyncJob job = on.job("j")) {
      return job.resume(
          lead -> job.fanOut("f", inputs, Invoice.class, (me, n) -> new Invoice()).await().list());
    }
  }
}
