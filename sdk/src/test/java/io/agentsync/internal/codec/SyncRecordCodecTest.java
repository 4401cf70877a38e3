package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Declare;
import io.agentsync.internal.syncpoint.SyncRecord.Ended;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.syncpoint.WithdrawalReason;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conversion of records to JSON and back (J-4, J-5). */
class SyncRecordCodecTest {

  private static final Moment AT =
      new Moment(
          Instant.parse("2026-01-31T12:00:00.123Z"),
          Optional.of(new Domain("boot", Optional.of("402"))),
          987_654_321L);
  private static final Spec SPEC =
      new Spec(Set.of("a", "b"), CompletionRule.ALL, Duration.ofSeconds(30));

  static Stream<SyncRecord> records() {
    return Stream.of(
        Head.FIRST,
        new Head(3, 41, 7, Optional.of(SPEC), true, Optional.of(AT)),
        PhaseCodecTest.HEAD,
        PhaseCodecTest.ARRIVAL,
        new Declare("o", 1, SPEC, AT),
        arrive(new ExpectedSpec(Optional.of(SPEC), Optional.empty()), Optional.empty()),
        arrive(
            new ExpectedSpec(Optional.empty(), Optional.of("n")),
            Optional.of(Duration.ofMillis(7))),
        new Withdraw("o", 1, "n", "c", "a", AT),
        new Withdraw("o", 1, "n", "c", "a", Optional.of(WithdrawalReason.Death.WHILE_WAITING), AT),
        new Timeout("o", 1, "n", "spec:c", Optional.empty(), AT),
        new Force(
            "o", 1, "n", "ops", Optional.of("wéll \u202e"), Optional.empty(), Optional.empty(), AT),
        new Force(
            "o",
            1,
            "n",
            "agent-sync",
            Optional.empty(),
            Optional.of("spec:c"),
            Optional.empty(),
            AT),
        new Abort("o", 1, "n", "ops", Optional.empty(), AT),
        new Abort(
            "o", 1, "n", "agent-sync", Optional.of("r"), Set.of("c", "d"), Optional.empty(), AT),
        new Mismatch("o", 1, "n", "a", Optional.of("s"), Set.of("a", "z"), true, AT),
        new Ended(
            "o",
            1,
            "n",
            SyncOutcome.TIMED_OUT,
            Set.of("a"),
            Set.of("b"),
            Set.of("c"),
            Duration.ofMillis(5),
            Optional.of("r"),
            Optional.empty(),
            Optional.empty(),
            AT),
        new Declare(
            "o", 1, new Spec(Set.of("a", "b"), CompletionRule.quorum(1), SPEC.timeout()), AT),
        new Arrive(
            "o",
            1,
            "a",
            Optional.of("s"),
            new ExpectedSpec(Optional.empty(), Optional.of("n")),
            Optional.empty(),
            Optional.of(2),
            ArrivalStatus.FAILED,
            SyncRecordCodec.payload("a", Map.of("list", List.of(1, 2.5, true, "é"))),
            true,
            Membership.NONE,
            Caller.UNKNOWN,
            AT),
        new Lost("o", 1, "n", Set.of("a"), "a is lost: its process is gone", Optional.empty(), AT),
        new Excuse("o", 1, "n", "b", "ops", Optional.of("ill"), AT),
        new Extend("o", 1, "n", "spec:a", true, Duration.ofMinutes(5), "ops", Optional.empty(), AT),
        new Removed("o", 1, "n", true, AT));
  }

  @ParameterizedTest
  @MethodSource("records")
  void j05_aRecordIsReadAsItWasWritten(SyncRecord record) throws Exception {
    byte[] bytes = SyncRecordCodec.encode(record);

    assertThat(new String(bytes, StandardCharsets.UTF_8))
        .doesNotContain("\n")
        .startsWith("{\"kind\":");
    assertThat(SyncRecordCodec.decode(bytes)).isEqualTo(record);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"null", "7", "\"restart\"", "[]", "{}", "{\"kind\":7}", "{\"kind\":\"dance\"}"})
  void sp26_aWithdrawalWithAnUnknownReasonStillCounts(String because) throws Exception {
    Withdraw plain = new Withdraw("o", 1, "n", "c", "a", AT);
    String json = new String(SyncRecordCodec.encode(plain), StandardCharsets.UTF_8);
    String extended = json.substring(0, json.length() - 1) + ",\"because\":" + because + "}";

    assertThat(SyncRecordCodec.decode(extended.getBytes(StandardCharsets.UTF_8))).isEqualTo(plain);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "{",
        "{}",
        "{\"kind\":\"force\"}",
        "{\"kind\":\"dance\",\"op\":\"o\"}",
        "{\"kind\":7}",
        "{\"kind\":\"force\",\"kind\":\"abort\"}",
        "FORCE}",
        "FORCE} {}",
        "FORCE,\"generation\":1}",
        "FORCE,\"generation\":0,\"nonce\":\"n\",\"actor\":\"x\",\"at\":\"2026-01-01T00:00:00Z\"}",
        "FORCE,\"generation\":1.0,\"nonce\":\"n\",\"actor\":\"x\",\"at\":\"2026-01-01T00:00:00Z\"}",
        "FORCE,\"generation\":\"1\",\"nonce\":\"n\",\"actor\":\"x\",\"at\":\"2026-01-01T00:00:00Z\"}",
        "FORCE,\"generation\":1,\"nonce\":null,\"actor\":\"x\",\"at\":\"2026-01-01T00:00:00Z\"}",
        "FORCE,\"generation\":1,\"nonce\":\"n\",\"actor\":\"x\",\"at\":\"yesterday\"}",
        "FORCE,\"generation\":1,\"nonce\":\"n\",\"actor\":\"x\",\"at\":\"2026-13-01T00:00:00.000Z\"}",
        "FORCE,\"generation\":1,\"nonce\":\"n\",\"actor\":\"x\",\"at\":\"2026-01-01T01:00:00+01:00\"}",
        "FORCE,\"generation\":99999999999999999999,\"nonce\":\"n\",\"actor\":\"x\",\"at\":\"2026-01-01T00:00:00Z\"}",
        "{\"kind\":\"arrive\",\"op\":\"o\",\"generation\":1,\"agent\":\"a\",\"like\":\"n\",\"atLeast\":-1,\"at\":\"2026-01-01T00:00:00Z\"}",
        "{\"kind\":\"declare\",\"op\":\"o\",\"generation\":1,\"required\":[],\"rule\":\"all\",\"timeoutMillis\":1,\"at\":\"2026-01-01T00:00:00Z\"}",
        "{\"kind\":\"declare\",\"op\":\"o\",\"generation\":1,\"required\":[\"../x\"],\"rule\":\"all\",\"timeoutMillis\":1,\"at\":\"2026-01-01T00:00:00Z\"}",
        "{\"kind\":\"declare\",\"op\":\"o\",\"generation\":1,\"required\":[\"a\"],\"rule\":\"most\",\"timeoutMillis\":1,\"at\":\"2026-01-01T00:00:00Z\"}",
        "{\"kind\":\"declare\",\"op\":\"o\",\"generation\":1,\"required\":[\"a\"],\"rule\":\"all\",\"timeoutMillis\":0,\"at\":\"2026-01-01T00:00:00Z\"}",
      })
  void j04_aLineThatIsNoRecordIsDamaged(String text) {
    String json = text.replace("FORCE", "{\"kind\":\"force\",\"op\":\"o\"");

    assertThatThrownBy(() -> SyncRecordCodec.decode(json.getBytes(StandardCharsets.UTF_8)))
        .isInstanceOf(DamagedRecordException.class);
  }

  @Test
  void j04_unknownFieldsAreIgnored() throws Exception {
    String json =
        new String(SyncRecordCodec.encode(new Declare("o", 1, SPEC, AT)), StandardCharsets.UTF_8);
    String more = json.replace("{\"kind\"", "{\"colour\":{\"r\":[1.5,null,true]},\"kind\"");

    assertThat(SyncRecordCodec.decode(more.getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(new Declare("o", 1, SPEC, AT));
  }

  @Test
  void j04_anotherFormatIsRefused() {
    byte[] head = "{\"kind\":\"journal\",\"version\":2}".getBytes(StandardCharsets.UTF_8);

    assertThatThrownBy(() -> SyncRecordCodec.decode(head))
        .isInstanceOf(UnknownFormatException.class)
        .hasMessageContaining("format 2");
  }

  @Test
  void j05_otherEncodingsDeepNestingAndGreatLengthAreDamaged() {
    byte[] overlong = {'{', '"', (byte) 0xc0, (byte) 0xaf, '"', ':', '1', '}'};
    byte[] utf16 = "{\"kind\":\"force\"}".getBytes(StandardCharsets.UTF_16LE);
    byte[] deep = ("{\"a\":" + "[".repeat(100_000)).getBytes(StandardCharsets.UTF_8);
    byte[] huge = new byte[256 * 1024 + 1];

    for (byte[] bytes : new byte[][] {overlong, utf16, deep, huge}) {
      assertThatThrownBy(() -> SyncRecordCodec.decode(bytes))
          .isInstanceOf(DamagedRecordException.class);
    }
  }

  private static Arrive arrive(ExpectedSpec view, Optional<Duration> timeout) {
    return new Arrive(
        "o",
        1,
        "a",
        Optional.of("s"),
        view,
        timeout,
        Optional.empty(),
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN,
        AT);
  }
}
