package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.agentsync.model.text.StoredPayload;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ZonedTimesTest {

  private static final ZonedDateTime BERLIN =
      ZonedDateTime.of(2027, 3, 24, 9, 0, 0, 0, ZoneId.of("Europe/Berlin"));
  private static final String WITHOUT_REGION = "2027-03-24T09:00:00+01:00";

  record Agenda(Map<ZonedDateTime, List<ZonedDateTime>> times) {}

  record Formatted(@JsonFormat(pattern = "yyyy-MM-dd HH:mmXXX") ZonedDateTime start) {}

  private static Optional<StoredPayload> written(Object value) {
    return PayloadWriter.throughJson("a", value);
  }

  private static <T> T sent(Object value, Class<T> type) {
    return PayloadMapper.read(type, written(value).orElseThrow().parse(), "It");
  }

  static Stream<Object> zoned() {
    return Stream.of(
        BERLIN,
        BERLIN.withFixedOffsetZone(),
        BERLIN.withZoneSameInstant(ZoneId.of("UTC")),
        ZonedDateTime.parse("2027-10-31T02:30+01:00[Europe/Berlin]"),
        new Agenda(Map.of(BERLIN, List.of(BERLIN))));
  }

  @ParameterizedTest
  @MethodSource("zoned")
  void aTimeComesBackEqual(Object value) {
    assertThat(sent(value, value.getClass())).isEqualTo(value);
  }

  @Test
  void aTimeCanBeReadAsAnInstant() {
    assertThat(sent(BERLIN, Instant.class)).isEqualTo(BERLIN.toInstant());
  }

  @Test
  void aTimeCanBeReadWithOnlyItsOffsetWithoutTheMapper() {
    Object json = written(BERLIN).orElseThrow().parse();

    assertThat(PayloadMapper.ValueReader.read(OffsetDateTime.class, json))
        .isEqualTo(BERLIN.toOffsetDateTime());
  }

  @Test
  void theApplicationsFormatIsKept() {
    assertThat(written(new Formatted(BERLIN)).orElseThrow().parse())
        .isEqualTo(Map.of("start", "2027-03-24 09:00+01:00"));
  }

  @Test
  void aTimeThatWasStoredWithoutItsRegionIsRead() {
    assertThat(sent(WITHOUT_REGION, ZonedDateTime.class)).isEqualTo(BERLIN);
  }

  @Test
  void aTimeRepeatsOneThatWasStoredWithoutItsRegion() {
    Object stored = Map.of("times", Map.of(WITHOUT_REGION, List.of(WITHOUT_REGION)));
    Agenda given = new Agenda(Map.of(BERLIN, List.of(BERLIN)));

    assertThat(SameValue.test(written(given), written(stored))).isTrue();
  }

  @Test
  void aTimeDoesNotRepeatOneInAnotherRegion() {
    ZonedDateTime paris = BERLIN.withZoneSameInstant(ZoneId.of("Europe/Paris"));

    assertThat(SameValue.test(written(BERLIN), written(paris))).isFalse();
  }
}
