package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentRecord.Deregister;
import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.AgentRecord.Heartbeat;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentRecord.Removed;
import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.internal.registry.AgentStop;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Registration.Need;
import io.agentsync.internal.registry.ReportedProgress;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.Proposal;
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

/** Conversion of agents' records to JSON and back (J-4, J-5). */
class AgentRecordCodecTest {

  private static final Optional<Application> APPLICATION =
      Optional.of(new Application(List.of("b", "a"), Duration.ofMinutes(1)));
  private static final Moment AT =
      new Moment(
          Instant.parse("2025-01-01T08:00:00.123Z"),
          Optional.of(new Domain("boot", Optional.of("4026531834"))),
          77);
  private static final Profile PROFILE =
      new Profile("builds \u202e things", Set.of("build", "tést"), Map.of("k", "v", "l", ""));
  private static final AgentProcess PROCESS =
      new AgentProcess(42, 7, AT.domain().orElseThrow(), "4026531836", "host", false)
          .under(Optional.of(new AgentProcess.Exec("s", true)));
  private static final Proposal PROPOSAL =
      new Proposal("p", Optional.of("nightly"), 3, "z", "is silent");
  private static final Optional<String> NONE = Optional.empty();

  static Stream<AgentRecord> records() {
    Registration standing =
        new Registration(
            "r",
            3,
            Optional.of("s"),
            Optional.of(7),
            Optional.of(PROCESS),
            PROFILE,
            AT,
            AgentStatus.SYNCING,
            Optional.of("waits"),
            Optional.of(new Need("permission", AT)),
            Optional.of(PROPOSAL),
            AT,
            Optional.of(
                new ReportedProgress(
                    AT,
                    AT,
                    Optional.of(Duration.ofMinutes(2)),
                    7,
                    Duration.ZERO,
                    APPLICATION,
                    Duration.ofSeconds(4),
                    APPLICATION)),
            ErrorDetail.NONE,
            false);
    return Stream.of(
        Head.FIRST,
        new Head(2, 3, Optional.of(standing), Optional.of(AT)),
        new Register("r", 1, NONE, NONE, Optional.empty(), Optional.empty(), PROFILE, AT),
        new Register(
            "r",
            2,
            Optional.of("q"),
            Optional.of("s"),
            Optional.of(0),
            Optional.empty(),
            PROFILE,
            AT),
        new Register("r", 1, NONE, NONE, Optional.empty(), Optional.of(PROCESS), PROFILE, AT),
        new Register(
            "r", 1, NONE, NONE, Optional.empty(), Optional.of(PROCESS.asStarter()), PROFILE, AT),
        new StatusChange(
            "c", "r", AgentStatus.ERROR, NONE, NONE, Optional.empty(), AT, Optional.empty()),
        new StatusChange(
            "c",
            "r",
            AgentStatus.ERROR,
            Optional.of("fails"),
            Optional.of("permission to run \"x\""),
            Optional.of(PROPOSAL),
            AT,
            Optional.empty()),
        new StatusChange(
            "c",
            "r",
            AgentStatus.ERROR,
            NONE,
            NONE,
            Optional.empty(),
            AT,
            Optional.empty(),
            false,
            ErrorDetail.NONE,
            true,
            APPLICATION,
            Duration.ofMillis(1)),
        new AgentRecord.Waited("w", "r", AT, Duration.ofSeconds(22)),
        new AgentRecord.Refused("f", "r", AT),
        new AgentRecord.TeamBegins("t", "r", AT, APPLICATION.orElseThrow()),
        new Deregister(
            "d", "r", AT, Optional.empty(), Optional.of(new AgentStop(List.of(), false))),
        new Deregister(
            "d", "r", AT, Optional.empty(), Optional.of(new AgentStop(List.of("a"), true))),
        new Heartbeat("b", "r", AT),
        new Deregister("d", "r", AT),
        new Deregister("d", "r", AT, Optional.of(new AgentFailure("E: \"x\"\ny", NONE, NONE))),
        new Deregister(
            "d", "r", AT, Optional.of(new AgentFailure("E", Optional.of("job"), Optional.of("p")))),
        new Removed("x", NONE, false, AT),
        new Removed("x", Optional.of("d"), true, AT));
  }

  static Stream<String> damagedLines() {
    return Stream.of(
        "{}",
        "{\"kind\":\"arrive\"}",
        "{\"kind\":\"beat\",\"op\":\"b\",\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"beat\",\"op\":1,\"registration\":\"r\",\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"status\",\"op\":\"b\",\"registration\":\"r\",\"status\":\"BUSY\",\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"status\",\"op\":\"b\",\"registration\":\"r\",\"status\":\"ACTIVE\",\"needs\":1,\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"status\",\"op\":\"b\",\"registration\":\"r\",\"status\":\"ACTIVE\",\"proposal\":{\"syncId\":\"p\",\"generation\":1,\"without\":\"-\",\"reason\":\"\"},\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"register\",\"op\":\"b\",\"number\":0,\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"register\",\"op\":\"b\",\"number\":1,\"capabilities\":[\" \"],\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"register\",\"op\":\"b\",\"number\":1,\"metadata\":{\"k\":1},\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"register\",\"op\":\"b\",\"number\":1,\"slot\":-1,\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"register\",\"op\":\"b\",\"number\":1,\"process\":{\"pid\":0},\"at\":\"2025-01-01T08:00:00Z\"}",
        "{\"kind\":\"journal\",\"version\":1,\"epoch\":1,\"after\":-1}");
  }

  @Test
  void r06_anInvalidFailureDoesNotInvalidateTheDeregistration() throws Exception {
    Deregister plain = new Deregister("d", "r", AT);
    String line = new String(AgentRecordCodec.encode(plain), UTF_8);

    assertThat(
            AgentRecordCodec.decode(
                line.replace("}", ",\"failure\":{\"error\":1}}").getBytes(UTF_8)))
        .isEqualTo(plain);
  }

  @ParameterizedTest
  @MethodSource("records")
  void j04_aRecordIsReadAsItWasWritten(AgentRecord record) throws Exception {
    byte[] bytes = AgentRecordCodec.encode(record);

    assertThat(AgentRecordCodec.decode(bytes)).isEqualTo(record);
    assertThat(new String(bytes, UTF_8)).doesNotContain("\n");
  }

  @ParameterizedTest
  @MethodSource("damagedLines")
  void j04_aLineThatBreaksTheFormatIsDamaged(String line) {
    assertThatThrownBy(() -> AgentRecordCodec.decode(line.getBytes(UTF_8)))
        .isInstanceOf(DamagedRecordException.class);
  }

  @Test
  void j04_anotherFormatIsRefused() {
    assertThatThrownBy(() ->
            AgentRecordCodec.decode(
                "{\"kind\":\"journal\",\"version\":2,\"epoch\":1}".getBytes(UTF_8)))
        .isInstanceOf(UnknownFormatException.class);
  }

  @Test
  void j05_theLongestRegistrationAndStatusFitIntoAHead() {
    String longest = "x".repeat(65_000);
    Profile profile = new Profile(longest, Set.of(), Map.of());
    Registration standing =
        new Registration(
            "r",
            1,
            Optional.of("s"),
            Optional.of(0),
            Optional.empty(),
            profile,
            AT,
            AgentStatus.ACTIVE,
            Optional.of(longest),
            Optional.empty(),
            Optional.empty(),
            AT,
            Optional.empty(),
            ErrorDetail.NONE,
            false);

    assertThat(AgentRecordCodec.encode(new Head(2, 1, Optional.of(standing), Optional.of(AT))))
        .hasSizeLessThan(256 * 1024);
    assertThatThrownBy(() ->
            AgentRecordCodec.encode(
                new StatusChange(
                    "c",
                    "r",
                    AgentStatus.ERROR,
                    Optional.of("x" + longest.repeat(2)),
                    NONE,
                    Optional.empty(),
                    AT,
                    Optional.empty())))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("64 KiB");
  }

  @Test
  void j05_aRecordAboveTheLimitIsDamaged() {
    String line =
        "{\"kind\":\"register\",\"op\":\"b\",\"number\":1,\"role\":\"%s\",\"at\":\"2025-01-01T08:00:00Z\"}"
            .formatted("x".repeat(66_000));
    assertThatThrownBy(() -> AgentRecordCodec.decode(line.getBytes(UTF_8)))
        .isInstanceOf(DamagedRecordException.class);
  }
}
