package io.agentsync.internal.syncpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The 2 GiB of an attempt, with references that only state their size (G-17). */
class ResultLimitsTest {

  private static final Moment NOW = new Moment(Instant.EPOCH, Optional.empty(), 0);

  /** This many of the largest results fill an attempt. */
  private static final int FULL = 128;

  private final SyncPoint point = SyncPoint.startingAt(SyncRecord.Head.FIRST);
  private int ops;

  @BeforeEach
  void fillAllButTheLastPlace() {
    lead(0);
    for (int worker = 0; worker < FULL; worker++) {
      assertThat(deliver(worker, ResultLimits.ONE_RESULT)).isEqualTo(Status.RECORDED);
    }
  }

  @Test
  void g17_oneByteBeyondTwoGibibytesIsAFailureOfItsWorker() {
    assertThat(deliver(FULL, 1)).isEqualTo(Status.TOO_LARGE);
    assertThat(newest().queries().failures())
        .containsExactly(entry("w" + FULL, ResultLimits.ATTEMPT_FULL.failure()));
  }

  @Test
  void g17_referencesTakeNoRoomInTheJournal() {
    assertThat(newest().results().resultBytes()).isZero();
  }

  @Test
  void g17_resultsThatAreCarriedOverStillCount() {
    reopen(Set.of());
    lead(0);

    assertThat(deliver(FULL, 1)).isEqualTo(Status.TOO_LARGE);
  }

  @Test
  void g17_aSupersededResultMakesRoom() {
    reopen(Set.of());
    lead(1);

    assertThat(deliver(FULL, ResultLimits.ONE_RESULT)).isEqualTo(Status.RECORDED);
    assertThat(deliver(FULL + 1, 1)).isEqualTo(Status.TOO_LARGE);
  }

  @Test
  void g17_aDroppedResultMakesRoom() {
    reopen(Set.of("w0"));
    lead(0);

    assertThat(deliver(0, ResultLimits.ONE_RESULT)).isEqualTo(Status.RECORDED);
  }

  private void lead(int firstWorker) {
    Set<String> workers =
        IntStream.rangeClosed(firstWorker, firstWorker + FULL)
            .mapToObj(it -> "w" + it)
            .collect(Collectors.toSet());
    GatherPlan plan = new GatherPlan(workers, FULL + 1, Optional.empty(), Duration.ofMinutes(1));
    point.accept(new Lead("op" + ++ops, "lead", Optional.empty(), plan, NOW));
  }

  private void reopen(Set<String> dropped) {
    point.accept(
        new Reopen(
            "op" + ++ops,
            2,
            Optional.of(newest().lastOp()),
            "me",
            dropped,
            Reopen.Why.REQUESTED,
            NOW));
  }

  private Status deliver(int worker, int size) {
    String op = "op" + ++ops;
    ResultReference result = new ResultReference(op, size, 0, 0, true, "", List.of());
    point.accept(new Deliver(op, "w" + worker, Optional.of(result), size, Optional.empty(), NOW));
    return newest().receipt(op).orElseThrow();
  }

  private Gather newest() {
    return point.gather().orElseThrow();
  }
}
