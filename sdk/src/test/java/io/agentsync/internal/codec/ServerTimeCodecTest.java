package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.internal.registry.SignsOfLife.CellHeartbeat;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How records say that their time is the server's. */
class ServerTimeCodecTest {

  private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
  private static final Domain BOOT = new Domain("boot-1", Optional.of("1"));
  private static final Moment LOCAL = new Moment(NOON, Optional.of(BOOT), 7);
  private static final Moment SHARED = new Moment(NOON, Optional.of(BOOT.withServerTime()), 7);

  @Test
  void theMarkIsOneMoreField() {
    assertThat(text(SHARED))
        .isEqualTo(text(LOCAL).replace("\"boot\"", "\"serverTime\":true,\"boot\""));
  }

  @Test
  void markedAndUnmarkedRecordsOfOneBootCanAlternate() throws Exception {
    List<Moment> moments = List.of(LOCAL, SHARED, SHARED, LOCAL, LOCAL, SHARED);
    List<String> lines = moments.stream().map(ServerTimeCodecTest::text).toList();

    for (int i = 0; i < lines.size(); i++) {
      assertThat(SyncRecordCodec.decode(lines.get(i).getBytes(UTF_8)))
          .isEqualTo(record(moments.get(i)));
    }
  }

  @Test
  void j04_anInvalidMarkIsSkipped() throws Exception {
    byte[] line = text(SHARED).replace("true", "\"yes\"").getBytes(UTF_8);

    assertThat(SyncRecordCodec.decode(line)).isEqualTo(record(LOCAL));
  }

  @Test
  void sp11_anUnmarkedRecordOfTheSameBootIsComparedByTheMonotonicClock() {
    Moment later = new Moment(NOON.minusSeconds(3600), SHARED.domain(), 10);

    assertThat(LOCAL.until(later)).hasValue(Duration.ofNanos(3));
  }

  @Test
  void theLongestHeartbeatFitsIntoItsCell() {
    Moment at = new Moment(NOON, SHARED.domain(), Long.MIN_VALUE);
    CellHeartbeat heartbeat =
        new CellHeartbeat(9_999_999_999L, "a".repeat(128), at, Optional.empty());

    byte[] cell = AgentRecordCodec.encode(heartbeat, Session.MAX_NOTE_BYTES);

    assertThat(cell.length).isLessThanOrEqualTo(Session.MAX_NOTE_BYTES);
    assertThat(AgentRecordCodec.decode(cell, LOCAL.domain())).hasValue(heartbeat);
  }

  @Test
  void aClockNoteIsNotAHeartbeat() {
    byte[] note = ClockNoteCodec.encode(SHARED);

    assertThat(ClockNoteCodec.decode(note, SHARED.domain())).hasValue(SHARED);
    assertThat(AgentRecordCodec.decode(note, SHARED.domain())).isEmpty();
  }

  @Test
  void aSessionDescriptionMarksEachOfItsTimes() {
    SessionDescription read =
        SessionDescription.read(SessionDescription.ofThisProcess(LOCAL).endedAt(SHARED).bytes());

    assertThat(read.began()).hasValue(LOCAL);
    assertThat(read.ended()).hasValue(SHARED);
  }

  private static Withdraw record(Moment at) {
    return new Withdraw("2", 1, "1", "1", "a", at);
  }

  private static String text(Moment at) {
    return new String(SyncRecordCodec.encode(record(at)), UTF_8);
  }
}
