package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.testing.TestSize;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Every payload is written as the JSON library's mapper would write it. */
@Tag("needs-time")
class PayloadTest {

  enum Colour {
    RED,
    BLUE {
      @Override
      public String toString() {
        return "bleu";
      }
    }
  }

  record Found(String file, int line, Optional<String> note, Colour colour, List<Found> more) {}

  private static final Found FOUND =
      new Found("A.java", 7, Optional.of("x"), Colour.BLUE, new ArrayList<>());

  enum Renamed {
    @JsonProperty("other")
    ONE
  }

  record Annotated(@JsonProperty("n") int number) {}

  record Wrapped(@JsonValue String text) {}

  interface Labelled {
    @JsonProperty
    String label();
  }

  record OfLabelled(int number) implements Labelled {
    @Override
    public String label() {
      return "l";
    }
  }

  record WithGetter(String first, String last) {
    public String getName() {
      return first + " " + last;
    }
  }

  /** A bean: neither a JDK value nor a record. */
  public static final class Bean {
    private Object content = "x";

    Bean with(Object value) {
      this.content = value;
      return this;
    }

    public Object getContent() {
      return content;
    }
  }

  /** Returns JDK values and records, which are written without the mapper. */
  @SuppressWarnings({"JavaUtilDate", "UnnecessaryStringBuilder"}) // Users have such payloads.
  static Stream<Object> plainValues() throws Exception {
    return Stream.of(
            Stream.of("", "é€😀\n\"\\\u0000", "cut \ud83d", 'c', true, new StringBuilder("b")),
            Stream.of(
                (byte) 1, (short) 2, 3, Long.MIN_VALUE, 0.1f, 0.1, 1e300, -0.0, Double.MIN_VALUE),
            Stream.of(Float.MAX_VALUE, Double.MAX_VALUE),
            Stream.of(BigInteger.TEN.pow(40), BigInteger.TWO, new BigDecimal("1.50")),
            Stream.of(new BigDecimal("1E+3"), new BigDecimal("0.1234567890123456789012345")),
            Stream.of(new AtomicInteger(1), new AtomicLong(2), new AtomicBoolean(true)),
            Stream.of(
                new AtomicReference<>("r"),
                List.of(new AtomicReference<>()),
                Optional.of(List.of(1))),
            Stream.of(Optional.empty(), OptionalInt.of(1), OptionalInt.empty(), OptionalLong.of(2)),
            Stream.of(OptionalLong.empty(), OptionalDouble.of(1.5), OptionalDouble.empty()),
            Stream.of(Colour.values()),
            Stream.of(DayOfWeek.MONDAY, Month.MAY, EnumSet.allOf(Colour.class), FOUND),
            Stream.of(List.of(1, 2.5, true, "é"), Set.of(1), new ArrayDeque<>(List.of(1, 2))),
            Stream.of(Arrays.asList(1, null), Map.of("a", Map.of("b", List.of()))),
            Stream.of(Map.of(1, 2), Map.of(2L, 2), Map.of(true, 1), Map.of(Colour.BLUE, FOUND)),
            Stream.of(Map.of('c', 1), Map.of(UUID.randomUUID(), 1), Map.of(Instant.now(), 1)),
            Stream.of(Map.of(LocalDate.now(ZoneOffset.UTC), 1), Map.of(Duration.ofDays(1), 1)),
            Stream.of(new EnumMap<>(Map.of(Colour.RED, 1))),
            Stream.of(new int[] {1, 2}, new long[] {1}, new double[] {1.5}, new float[] {0.1f}),
            Stream.of(new boolean[] {true}, new short[] {1}, new byte[] {1, 2, 3}, new byte[0]),
            Stream.of(new char[] {'a', 'b'}, new Character[] {'a'}, new int[][] {{1}, {}}),
            Stream.of((Object) new String[] {"a", null}),
            Stream.of(Instant.EPOCH, Instant.parse("2025-01-01T08:00:00.123456789Z"), Instant.MAX),
            Stream.of(LocalDate.of(2025, 1, 2), LocalTime.of(8, 0), LocalTime.of(8, 0, 0, 5)),
            Stream.of(LocalDateTime.of(2025, 1, 2, 8, 0), Year.of(2025), YearMonth.of(2025, 1)),
            Stream.of(OffsetDateTime.of(2025, 1, 2, 8, 0, 0, 0, ZoneOffset.ofHours(1))),
            Stream.of(ZonedDateTime.of(2025, 1, 2, 8, 0, 0, 0, ZoneId.of("Europe/Zurich"))),
            Stream.of(MonthDay.of(1, 2), Duration.ofMillis(1500), Period.ofDays(1), ZoneOffset.UTC),
            Stream.of(ZoneId.of("Europe/Zurich"), new Date(1), UUID.randomUUID(), Locale.GERMANY),
            Stream.of(URI.create("a:b"), URI.create("http://x/y").toURL(), Path.of("a")),
            Stream.of(Currency.getInstance("CHF"), Pattern.compile("a.*"), StandardCharsets.UTF_8))
        .flatMap(UnaryOperator.identity());
  }

  @SuppressWarnings("JavaUtilDate") // Users have such payloads.
  static Stream<Object> valuesForTheMapper() {
    return Stream.of(
        new Bean(),
        List.of(new Bean(), 1),
        Map.of("bean", new Bean().with(FOUND)),
        Renamed.ONE,
        new Annotated(5),
        new Wrapped("w"),
        new OfLabelled(5),
        new WithGetter("a", "b"),
        Map.of(Locale.GERMANY, 1),
        Map.of(new Date(0), 1),
        Map.of(LocalTime.of(8, 0), 1),
        TimeZone.getTimeZone("UTC"),
        String.class,
        InetAddress.getLoopbackAddress());
  }

  @ParameterizedTest
  @MethodSource({"plainValues", "valuesForTheMapper"})
  void aPayloadIsWrittenAsTheLibraryWritesIt(Object value) throws Exception {
    byte[] byMapper =
        JsonMapper.shared()
            .writer()
            .with(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
            .writeValueAsBytes(Map.of("payload", value));

    assertThat(arrived(value))
        .isEqualTo(Optional.ofNullable(Json.readByLibrary(byMapper).get("payload")));
  }

  @Test
  void textIsKeptExactly() {
    for (String text : List.of("\ud800", "a\udc00b", "€".repeat(5000) + "\ud83d", "\ud83d\ude00")) {
      assertThat(arrived(text)).hasValue(text);
    }
  }

  static Stream<Object> valuesThatContainThemselves() {
    Map<String, Object> map = new HashMap<>();
    map.put("map", map);
    List<Object> list = new ArrayList<>();
    list.add(Map.of("list", list));
    Object[] array = new Object[1];
    array[0] = Arrays.asList((Object) array);
    List<Found> more = new ArrayList<>();
    Found found = new Found("", 0, Optional.empty(), Colour.RED, more);
    more.add(found);
    Bean bean = new Bean();
    bean.with(List.of(bean));
    return Stream.of(map, list, (Object) array, found, bean, Map.of("bean", bean));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("valuesThatContainThemselves")
  void aPayloadThatContainsItselfIsRefused(Object value) {
    assertThatThrownBy(() -> arrived(value))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("contains itself");
  }

  @Test
  void aNumberThatWouldBecomeInfiniteIsRefused() {
    BigDecimal huge = new BigDecimal("1e999999999");
    for (Object value :
        List.of(huge, List.of(huge.negate()), Map.of("n", huge), new Bean().with(huge))) {
      assertThatThrownBy(() -> arrived(value))
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContaining("too large for a double");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "12345678901234567890.123456789",
        "0.12345678901234567",
        "1234567890123456.7",
        "-1e-400",
        "12345678901234567"
      })
  void aNumberKeepsAllItsDigits(String digits) {
    BigDecimal number = new BigDecimal(digits);

    Object arrived = Payloads.plain(arrived(number).orElseThrow());

    assertThat(new BigDecimal(arrived.toString())).isEqualByComparingTo(number);
  }

  @Test
  void aDoubleArrivesAsADouble_alsoIfOtherLanguagesWriteItWithMoreDigits() {
    Random random = new Random(TestSize.SEED);
    for (int i = 0; i < 10_000; i++) {
      double number = random.nextDouble();
      BigDecimal longer = new BigDecimal(number).round(new MathContext(17 + random.nextInt(20)));
      assertThat(arrived(number)).hasValue(number);
      assertThat(arrived(longer).map(Payloads::plain)).hasValue(number);
    }
  }

  @Test
  void anObjectWithFieldsButNoGettersIsRefused() {
    Object hidden =
        new Object() {
          private final int count = 1;

          @Override
          public String toString() {
            return "count " + count;
          }
        };

    for (Object payload : List.of(hidden, List.of(hidden), new Bean().with(hidden))) {
      assertThatThrownBy(() -> arrived(payload))
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContainingAll(hidden.getClass().getName(), "getters");
    }
    assertThat(arrived(new Object() {})).hasValue(Map.of());
  }

  @Test
  void aMapWithANullKeyOrTheSameNameTwiceIsRefused() {
    Map<Object, Object> keys = new HashMap<>();
    keys.put(null, 1);
    assertThatThrownBy(() -> arrived(keys)).isInstanceOf(InvalidRequestException.class);
    assertThatThrownBy(() -> arrived(Map.of(1, "a", "1", "b")))
        .isInstanceOf(InvalidRequestException.class);
  }

  private static Optional<Object> arrived(Object sent) {
    return SyncRecordCodec.payload("a", sent).map(StoredPayload::parse);
  }
}
