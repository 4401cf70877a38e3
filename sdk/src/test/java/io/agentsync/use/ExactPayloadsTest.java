package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.TestSize;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.NullNode;

/** A payload arrives unchanged, or is refused with an error that says whose it is and why. */
class ExactPayloadsTest {

  record Item(BigDecimal price, int count) {}

  record Order(List<Item> items) {}

  record Score(double loss) {}

  private static SyncResult send(Object payload) {
    try (AgentSynchronizer store = AgentSynchronizer.open("memory://" + UUID.randomUUID())) {
      SyncOptions options = SyncOptions.builder().payload(payload).build();
      store.arrive("p", "writer", Set.of("reader"), options);
      return store.joinOrCreateSyncPoint("p", "reader", Set.of("reader", "writer")).join();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "19.90",
        "20.00",
        "0.00",
        "1E+3",
        "1.0E+7",
        "1E-7",
        "0.0001",
        "100",
        "1E-400",
        "0.12345678901234567",
        "19.900000000000000000",
        "123456789012345678901234567890"
      })
  void aBigDecimalKeepsItsDigitsAndItsScale(String text) {
    BigDecimal number = new BigDecimal(text);

    assertThat(send(number).payload("writer", BigDecimal.class)).hasValue(number);
  }

  @Test
  void nestedBigDecimalsKeepTheirScale_alsoInACopyOfTheResult() {
    Random random = new Random(TestSize.SEED);
    Order order =
        new Order(
            Stream.generate(() -> new BigInteger(1 + random.nextInt(90), random))
                .map(digits -> new Item(new BigDecimal(digits, random.nextInt(60) - 20), 1))
                .limit(1000)
                .toList());

    assertThat(send(order).withWaited(Duration.ZERO).payload("writer", Order.class))
        .hasValue(order);
  }

  @Test
  void untypedPayloadsHoldDoubles() {
    SyncResult result = send(Map.of("prices", Arrays.asList(new BigDecimal("19.90"), null, -0.0)));
    Map<String, Object> expected = Map.of("prices", Arrays.asList(19.9, null, -0.0));

    assertThat(result.payloads()).isEqualTo(Map.of("writer", expected));
    assertThat(result.payload("writer", Object.class)).hasValue(expected);
  }

  @Test
  void anIntegerOfAnySizeArrives() {
    BigInteger huge = BigInteger.TEN.pow(400);

    assertThat(send(huge).payloads()).containsEntry("writer", huge);
  }

  @Test
  void aTimeKeepsItsOffset() {
    OffsetDateTime time = OffsetDateTime.parse("2020-01-01T00:30+01:00");

    assertThat(send(time).payload("writer", OffsetDateTime.class).map(Object::toString))
        .hasValue(time.toString());
  }

  @Test
  void aNumberIsNotReadAsATypeThatCannotHoldIt() {
    assertThatThrownBy(() -> send(200).payload("writer", Byte.class)).hasMessageContaining("Byte");
    assertThatThrownBy(() -> send(1e300).payload("writer", Float.class))
        .hasMessageContaining("Float");
  }

  @Test
  void aRecordMayHoldNaN() {
    assertThat(send(new Score(Double.NaN)).payload("writer", Score.class))
        .hasValue(new Score(Double.NaN));
  }

  @Test
  void agentsMayExchangeNaN() throws Exception {
    try (AgentSynchronizer store = AgentSynchronizer.open("memory://" + UUID.randomUUID())) {
      Agent alone = store.agent("a").with("a").join();

      assertThat(alone.at("p").exchange(Double.NaN, Double.class)).containsEntry("a", Double.NaN);
    }
  }

  static Stream<Arguments> valuesThatWouldChange() {
    return Stream.of(
        Arguments.of(Double.NaN, "the value is NaN"),
        Arguments.of(Map.of("loss", Float.NEGATIVE_INFINITY), "\"loss\" is -Infinity"),
        Arguments.of(List.of(1, Double.NaN), "\"[1]\" is NaN"),
        Arguments.of(
            new Order(List.of(new Item(new BigDecimal("1e400"), 1))),
            "\"items[0].price\" is 1E+400"),
        Arguments.of(BigInteger.TEN.pow(2000), "length (2001)"),
        Arguments.of(NullNode.getInstance(), "it is null"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("valuesThatWouldChange")
  void aValueThatWouldChangeIsRefused(Object payload, String problem) {
    assertThatThrownBy(() -> send(payload))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContainingAll("agent writer", problem);
  }

  /** The smaller payload fits the limit by itself, but not with the rest of the arrival. */
  @ParameterizedTest
  @ValueSource(ints = {262_100, 300_000})
  void aPayloadThatIsTooLargeIsRefusedWithItsSize(int bytes) {
    assertThatThrownBy(() -> send("x".repeat(bytes - 2)))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContainingAll("agent writer", bytes + " bytes", "256 KiB");
  }

  static Stream<Arguments> valuesOfAnotherType() {
    return Stream.of(
        Arguments.of(
            order(Map.of("count", "many")),
            Order.class,
            "\"items[0].count\" is the string \"many\""),
        Arguments.of(
            order(Collections.singletonMap("count", null)),
            Order.class,
            "\"items[0].count\" is missing or null"),
        Arguments.of(order(Map.of("count", 1.5)), Order.class, "\"items[0].count\" is 1.5"),
        Arguments.of(
            order(Map.of("count", 1L << 40)), Order.class, "\"items[0].count\" is 1099511627776"),
        Arguments.of(List.of(1), Order.class, "the value is an array"),
        Arguments.of(new BigDecimal("19.90"), Long.class, "the value is 19.90"),
        Arguments.of(List.of(1, 2.5), int[].class, "\"[1]\" is 2.5"));
  }

  private static Object order(Object item) {
    return Map.of("items", List.of(item));
  }

  @ParameterizedTest(name = "{2}")
  @MethodSource("valuesOfAnotherType")
  void aTypeErrorNamesTheAgentAndTheField(Object payload, Class<?> type, String problem) {
    SyncResult result = send(payload);

    assertThatThrownBy(() -> result.payload("writer", type))
        .isInstanceOf(AgentSyncException.class)
        .hasMessageContainingAll("agent writer", problem);
  }

  @Test
  void aWholeNumberWithADecimalPointFitsAnInteger() {
    assertThat(send(new BigDecimal("3.00")).payload("writer", Integer.class)).hasValue(3);
  }
}
