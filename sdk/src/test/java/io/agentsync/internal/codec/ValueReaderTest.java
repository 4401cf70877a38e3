package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.codec.PayloadMapper.ValueReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Records are read as the JSON library's mapper reads them. */
class ValueReaderTest {

  record Numbers(byte b, short s, int i, long l, float f, double d, BigInteger n, BigDecimal m) {}

  record Texts(String s, char c, PayloadTest.Colour e, UUID u, URI l, Path p, boolean yes) {}

  record Times(Instant at, Duration took, LocalDate day, LocalTime time, OffsetDateTime there) {}

  record All(
      List<Numbers> numbers,
      Map<String, Texts> texts,
      Optional<Times> times,
      Optional<String> none,
      Set<Integer> set,
      Map<Integer, List<String>> byNumber,
      @Nullable String absent,
      Object any) {}

  private static final All ALL =
      new All(
          Arrays.asList(
              new Numbers((byte) 1, (short) 2, 3, 4, 0.1f, 1e300, BigInteger.TEN, BigDecimal.ONE),
              new Numbers(
                  (byte) 0,
                  (short) 0,
                  0,
                  0,
                  0,
                  Double.NaN,
                  BigInteger.TWO,
                  new BigDecimal("19.90")),
              null),
          Map.of(
              "t",
              new Texts(
                  "é\n",
                  'c',
                  PayloadTest.Colour.BLUE,
                  new UUID(1, 2),
                  URI.create("a:b"),
                  Path.of("/a b"),
                  true)),
          Optional.of(
              new Times(
                  Instant.EPOCH,
                  Duration.ofMillis(1500),
                  LocalDate.EPOCH,
                  LocalTime.NOON,
                  OffsetDateTime.of(2025, 1, 2, 8, 0, 0, 0, ZoneOffset.UTC))),
          Optional.empty(),
          Set.of(1, 2),
          Map.of(7, List.of("x")),
          null,
          List.of(1L, "x"));

  @Test
  void aRecordArrivesAsItWas() {
    Object payload = SyncRecordCodec.payload("a", ALL).orElseThrow().parse();

    assertThat(ValueReader.read(All.class, payload))
        .isEqualTo(ALL)
        .isEqualTo(PayloadMapper.read(All.class, payload, "The payload"));
  }

  @Test
  void aValueOfAnotherFormIsRefused() {
    for (Object payload : List.of("text", 5L, List.of(), Map.of("b", "many"), Map.of())) {
      assertThatThrownBy(() -> ValueReader.read(Numbers.class, payload))
          .as("%s", payload)
          .isInstanceOfAny(IllegalArgumentException.class, UnusableValueException.class);
    }
  }
}
