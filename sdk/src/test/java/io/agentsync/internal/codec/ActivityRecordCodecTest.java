package io.agentsync.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.ActivityRecord;
import io.agentsync.internal.registry.ActivityRecord.Arrived;
import io.agentsync.internal.registry.ActivityRecord.Printed;
import io.agentsync.internal.registry.ActivityRecord.Queued;
import io.agentsync.internal.registry.ActivityRecord.Rejected;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InternalModel;
import io.agentsync.model.ManualTime;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Sleeps;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The records of activity journals, and the expected duration in an agent's own journal. */
class ActivityRecordCodecTest {

  private static final Instant AT = Instant.parse("2025-01-01T08:00:00.123Z");
  private static final PublishedSchema SCHEMA = PublishedSchema.of("activity-record");

  static List<ActivityRecord> records() {
    Stream<ActivityRecord> threads =
        Stream.of(ThreadEvidence.State.values())
            .map(state -> thread("w\u00f6rker \"1\"\n", state, List.of("b", "a", "b")));
    List<Blocked> blocked =
        Stream.of(ProcessEvidence.Wait.values())
            .map(on -> new Blocked("sh", 42, on, "/x.lock"))
            .toList();
    ProcessEvidence processes =
        new ProcessEvidence(true, Duration.ofMinutes(1), 93, -1, 48_000_000, blocked, true);
    return Stream.concat(
            threads,
            Stream.of(
                new Sampled(
                    AT,
                    Sleeps.wallOnly(AT),
                    new ActivitySample(
                        Sleeps.wallOnly(AT),
                        true,
                        6,
                        Duration.ofSeconds(3),
                        Optional.empty(),
                        Optional.of(processes),
                        false,
                        false)),
                new Arrived(AT, new ManualTime().now()),
                new Rejected(AT, AT, "p", "its payload is empty")))
        .toList();
  }

  private static Sampled thread(String name, ThreadEvidence.State state, List<String> frames) {
    Optional<String> some = Optional.of(name);
    ThreadEvidence thread =
        new ThreadEvidence(name, state, some, some, frames, frames, some, 80, frames);
    return new Sampled(
        AT,
        Sleeps.wallOnly(AT),
        new ActivitySample(
            Sleeps.wallOnly(AT),
            false,
            0,
            Duration.ZERO,
            Optional.of(thread),
            Optional.empty(),
            false,
            false));
  }

  @ParameterizedTest
  @MethodSource("records")
  void aRecordIsReadAsItWasWritten_andConformsToTheSchema(ActivityRecord record) throws Exception {
    byte[] line = ActivityRecordCodec.encode(record);

    assertThat(ActivityRecordCodec.decode(line)).containsExactly(record);
    SCHEMA.assertAccepts(new String(line, UTF_8));
  }

  @Test
  void aSummaryHandsOnItsRecords() throws Exception {
    byte[] summary = ActivityRecordCodec.encodeSummary(records());

    assertThat(ActivityRecordCodec.decode(summary)).isEqualTo(records());
    SCHEMA.assertAccepts(new String(summary, UTF_8));
  }

  @Test
  void aSummaryHoldsStandardErrorAndQueuedRuns_alsoInTheFormOfEarlierVersions() throws Exception {
    ErrorDetail detail = InternalModel.errorDetail("line", "text", false, "", List.of());
    List<ActivityRecord> records =
        List.of(
            new Queued(AT, AT, "caller", "session", new ManualTime().now(), false),
            new Printed(AT, AT, detail));
    byte[] summary = ActivityRecordCodec.encodeSummary(records);
    String earlier =
        "{\"kind\":\"summary\",\"stderr\":%s,\"queued\":[%s],\"records\":[]}"
            .formatted(
                new String(ActivityRecordCodec.encode(records.get(1)), UTF_8),
                new String(ActivityRecordCodec.encode(records.get(0)), UTF_8));

    assertThat(ActivityRecordCodec.decode(summary)).isEqualTo(records);
    assertThat(ActivityRecordCodec.decode(earlier.getBytes(UTF_8))).isEqualTo(records);
    SCHEMA.assertAccepts(new String(summary, UTF_8));
    SCHEMA.assertAccepts(earlier);
  }

  @Test
  void aSampleWithHugeTextsIsShortenedSoThatItCanBeRead() throws Exception {
    String huge = "\u0001".repeat(100_000);
    Sampled sample = thread(huge, ThreadEvidence.State.LOCK, Collections.nCopies(1_000, huge));

    assertThat(ActivityRecordCodec.decode(ActivityRecordCodec.encode(sample))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "\"soon\"", "null", "1.5", "9223372036854775807"})
  void anInvalidExpectedDurationDoesNotInvalidateAStatus(String value) throws Exception {
    String line =
        "{\"kind\":\"status\",\"op\":\"c\",\"registration\":\"r\",\"status\":\"ERROR\",\"at\":\"%s\",\"expectedMillis\":%s}"
            .formatted(AT, value);

    assertThat(((StatusChange) AgentRecordCodec.decode(line.getBytes(UTF_8))).expected()).isEmpty();
  }
}
