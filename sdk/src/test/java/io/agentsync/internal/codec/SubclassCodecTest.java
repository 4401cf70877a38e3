package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.GatherRecord.Carry;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.model.Moment;
import io.agentsync.model.text.SentSubclass;
import io.agentsync.model.text.StoredPayload;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The field {@code subclasses} of a record. */
class SubclassCodecTest {

  private static final List<SentSubclass> SENT =
      List.of(new SentSubclass("a.b", "x.Sub", List.of("x.Base")));

  private static StoredPayload text(int length, List<SentSubclass> subclasses) {
    return new PayloadBytes(PayloadBytes.of("x".repeat(length)).json, subclasses);
  }

  private static Deliver delivery(StoredPayload result) {
    Moment at = new Moment(Instant.parse("2026-01-31T12:00:00.123Z"), Optional.empty(), 0);
    return new Deliver("o", "w", Optional.of(result), result.size(), Optional.empty(), at);
  }

  private static String encode(SyncRecord record) {
    return new String(SyncRecordCodec.encode(record), UTF_8);
  }

  private static List<SentSubclass> subclassesIn(String line) throws Exception {
    SyncRecord record = SyncRecordCodec.decode(line.getBytes(UTF_8));
    Deliver delivery = record instanceof Carry carry ? carry.delivery() : (Deliver) record;
    return delivery.payload().orElseThrow().subclasses();
  }

  static Stream<SyncRecord> records() {
    return Stream.of(
            text(1, SENT),
            text(10_000, SENT),
            new ResultReference("k", 300_000, 1, 2, false, "{", SENT))
        .map(SubclassCodecTest::delivery)
        .flatMap(it -> Stream.of(it, new Carry(it, Optional.empty(), false)));
  }

  @ParameterizedTest
  @MethodSource("records")
  void theFieldIsReadBack(SyncRecord record) throws Exception {
    PublishedSchema.of("gather-record").assertAccepts(encode(record));
    assertThat(subclassesIn(encode(record))).isEqualTo(SENT);
  }

  @Test
  void anOrdinaryResultHasNoField() {
    assertThat(encode(delivery(text(1, List.of())))).doesNotContain("subclasses");
  }

  @Test
  void aRecordOfTheGreatestLengthOmitsTheField() {
    int room = Json.LONGEST - encode(delivery(text(200_000, List.of()))).length();

    assertThat(encode(delivery(text(200_000 + room, SENT)))).hasSize(Json.LONGEST);
  }

  @Test
  void aLongListIsTruncated() throws Exception {
    List<SentSubclass> many =
        IntStream.range(0, 1000)
            .mapToObj(i -> new SentSubclass("", "S" + i, List.of("B")))
            .toList();

    String line = encode(delivery(text(1, many)));

    assertThat(line.length() - encode(delivery(text(1, List.of()))).length()).isBetween(4000, 4200);
    assertThat(subclassesIn(line)).startsWith(many.get(0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "7",
        "{}",
        "[null,1,{}]",
        "[{\"path\":\"\",\"class\":\"S\",\"bases\":[1]}]"
      })
  void anInvalidValueIsSkipped(String value) throws Exception {
    String line = encode(delivery(text(1, List.of())));

    assertThat(subclassesIn(line.replace("\"bytes\"", "\"subclasses\":" + value + ",\"bytes\"")))
        .isEmpty();
  }
}
