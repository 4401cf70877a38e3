package io.agentsync.internal.syncpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.codec.GatherRecordCodec;
import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.internal.syncpoint.DeliverOperation.Receipt;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.ManualTime;
import io.agentsync.model.Moment;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeliverOperationTest {

  private final Moment now = new ManualTime().now();
  private final SyncPoint point = SyncPoint.startingAt(SyncRecord.Head.FIRST);

  private static DeliverOperation delivery(Object result) {
    return DeliverOperation.of(
        "w",
        Scope.NONE,
        Optional.of(GatherRecordCodec.content("w", result, ResultWriter.BUILT_IN)));
  }

  private SyncRecord append(DeliverOperation operation, String op) {
    SyncRecord record = ((Step.Append<Receipt>) operation.next(point, now, op)).record();
    point.accept(record);
    return record;
  }

  @Test
  void j06_aRetryIsNotLateIfItsFirstAttemptEndedTheGather() {
    GatherPlan plan = new GatherPlan(Set.of("w"), 1, Optional.empty(), Duration.ofHours(1));
    point.accept(new GatherRecord.Lead("l", "lead", Optional.empty(), plan, now));
    DeliverOperation operation = delivery(1).withId("own");
    append(operation, "first");

    Step.Done<Receipt> retry = (Step.Done<Receipt>) operation.next(point, now, "second");

    assertThat(retry.result().status()).isEqualTo(Status.RECORDED);
  }

  @Test
  void g10_aDroppedResultIsNotStored() {
    append(delivery(1), "first");

    assertThat(((GatherRecord.Deliver) append(delivery(2), "second")).payload()).isEmpty();
  }

  @Test
  void g12_onlyTheFirstReturnIsRecorded() {
    append(delivery(1), "first");
    append(delivery(2), "second");

    assertThat(delivery(3).next(point, now, "third")).isInstanceOf(Step.Done.class);
  }
}
