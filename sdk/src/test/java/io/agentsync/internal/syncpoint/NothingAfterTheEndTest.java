package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;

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
import io.agentsync.model.ArrivalStatus;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The first record that ends a generation decides, and no later record changes that (SP-7).
 * Combines every kind of record with every kind of end, in both orders.
 */
class NothingAfterTheEndTest {

  private static final Spec ABC = spec("a", "b", "c");

  /** Kinds of records, each with an effect on an open generation where it can have one. */
  enum Kind {
    DECLARE,
    ARRIVE,
    WITHDRAW,
    TIMEOUT,
    ABORT,
    FORCE,
    EXCUSE,
    EXTEND,
    LOST,
    MISMATCH,
    ENDED,
    REMOVED,
    JOURNAL;

    SyncRecord record(TestRecords records) {
      return switch (this) {
        case DECLARE -> new Declare("k-declare", 1, ABC, records.tick());
        case ARRIVE ->
            new Arrive(
                "k-arrive",
                1,
                "b",
                Optional.empty(),
                ExpectedSpec.like("a1"),
                Optional.empty(),
                Optional.empty(),
                ArrivalStatus.OK,
                Optional.empty(),
                false,
                Membership.NONE,
                Caller.UNKNOWN,
                records.tick());
        case WITHDRAW -> new Withdraw("k-withdraw", 1, "a1", "b1", "b", records.tick());
        case TIMEOUT ->
            new Timeout("k-timeout", 1, "a1", "spec:a1", Optional.empty(), records.tick());
        case ABORT -> new Abort("k-abort", 1, "a1", "me", Optional.empty(), records.tick());
        case FORCE ->
            new Force(
                "k-force",
                1,
                "a1",
                "me",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                records.tick());
        case EXCUSE -> new Excuse("k-excuse", 1, "a1", "c", "me", Optional.empty(), records.tick());
        case LOST ->
            new Lost("k-lost", 1, "a1", Set.of("c"), "c is lost", Optional.empty(), records.tick());
        case EXTEND ->
            new Extend(
                "k-extend",
                1,
                "a1",
                "spec:a1",
                false,
                Duration.ofSeconds(9),
                "me",
                Optional.empty(),
                records.tick());
        case MISMATCH ->
            new Mismatch(
                "k-mismatch", 1, "a1", "x", Optional.empty(), Set.of("x"), false, records.tick());
        case ENDED ->
            new Ended(
                "k-ended",
                1,
                "a1",
                io.agentsync.model.SyncOutcome.FORCED,
                Set.of(),
                Set.of(),
                Set.of(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                records.tick());
        case REMOVED -> new Removed("k-removed", 1, "a1", false, records.tick());
        case JOURNAL -> Head.FIRST;
      };
    }

    boolean ends() {
      return this == TIMEOUT || this == ABORT || this == FORCE || this == EXCUSE || this == LOST;
    }
  }

  /** Ways to end the generation in which a and b have arrived and c is missing. */
  enum Ending {
    COMPLETED,
    FORCED,
    ABORTED,
    TIMED_OUT,
    EVERYONE_WITHDREW;

    void apply(TestRecords records) {
      switch (this) {
        case COMPLETED -> records.arriveLike("b2", 1, "b", "a1").arriveLike("c1", 1, "c", "a1");
        case FORCED -> records.force("end", 1, "a1");
        case ABORTED -> records.abort("end", 1, "a1");
        case TIMED_OUT -> records.timeout("end", 1, "a1", mainDeadline(records));
        case EVERYONE_WITHDREW -> {
          for (String claim : new String[] {"b1", "k-arrive", "a1"}) {
            records.withdraw("w-" + claim, 1, "a1", claim);
          }
        }
      }
    }
  }

  private static String mainDeadline(TestRecords records) {
    return records.generation(1).deadlines().stream()
        .map(Deadline::id)
        .findFirst()
        .orElse("spec:a1");
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void sp07_noRecordChangesAGenerationAfterItsEnd(Kind kind, Ending ending) {
    TestRecords records = started();
    ending.apply(records);
    Generation generation = records.generation(1);
    String before = describe(generation);

    records.add(kind.record(records));

    assertThat(describe(generation)).isEqualTo(before);
    assertThat(generation.end().orElseThrow().outcome().name())
        .isEqualTo(ending == Ending.EVERYONE_WITHDREW ? "ABORTED" : ending.name());
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void sp07_theFirstRecordThatEndsAGenerationDecides(Kind kind, Ending ending) {
    TestRecords records = started();
    records.add(kind.record(records));
    boolean ended = kind.ends();
    assertThat(records.generation(1).end().isPresent()).isEqualTo(ended);
    String before = describe(records.generation(1));

    ending.apply(records);

    assertThat(records.generation(1).end()).isPresent();
    if (ended) {
      assertThat(describe(records.generation(1))).isEqualTo(before);
    }
  }

  private static TestRecords started() {
    return new TestRecords().arrive("a1", 1, "a", ABC).arriveLike("b1", 1, "b", "a1");
  }

  private static String describe(Generation generation) {
    return generation.end() + " " + generation.arrived() + " " + generation.missing();
  }

  static Stream<Arguments> pairs() {
    return Arrays.stream(Kind.values())
        .flatMap(kind -> Arrays.stream(Ending.values()).map(end -> Arguments.of(kind, end)));
  }
}
