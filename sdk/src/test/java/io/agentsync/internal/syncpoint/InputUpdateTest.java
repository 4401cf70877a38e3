package io.agentsync.internal.syncpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.model.ManualTime;
import io.agentsync.model.Moment;
import io.agentsync.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The records with which a lead brings its inputs up to date. Each goes through the codec. */
class InputUpdateTest {

  private static final List<String> FEW = List.of("c", "a", "b");
  private static final List<String> MOST =
      IntStream.range(0, WorkerNames.MOST).mapToObj(it -> "%014d".formatted(99_999 - it)).toList();

  private final Moment now = new ManualTime().now();
  private final SyncPoint point = SyncPoint.startingAt(SyncRecord.Head.FIRST);
  private int ops;

  private static GatherPlan plan(List<String> workers) {
    return new GatherPlan(
        Set.copyOf(workers), workers.size(), Optional.empty(), Duration.ofDays(1));
  }

  private static Map<String, String> names(List<String> workers, String start) {
    return workers.stream().collect(Collectors.toMap(Function.identity(), start::concat));
  }

  private static Operation<?> lead(List<String> workers, Map<String, String> names) {
    return LeadOperation.of(
        new LeadOperation.Request(
            "g",
            Optional.of("j"),
            "store",
            "lead",
            Optional.empty(),
            plan(workers),
            false,
            false,
            true,
            Optional.of(new RunMark(Instant.EPOCH, true)),
            0,
            true,
            InputUpdate.of(workers, names),
            false));
  }

  private Step<?> step(Operation<?> lead) {
    return lead.next(point, now, "op" + ops++);
  }

  /** Takes steps until the lead waits or is done, and returns its records. */
  private List<SyncRecord> run(Operation<?> lead) throws Exception {
    List<SyncRecord> records = new ArrayList<>();
    for (Step<?> step = step(lead); step instanceof Step.Append<?> it; step = step(it.then())) {
      records.add(it.record());
      point.accept(SyncRecordCodec.decode(SyncRecordCodec.encode(it.record())));
    }
    return records;
  }

  private void deliver(List<String> workers) {
    workers.forEach(
        it -> point.accept(new Deliver("d" + it, it, Optional.empty(), 0, Optional.empty(), now)));
  }

  private Gather gather() {
    return point.gather().orElseThrow();
  }

  @Test
  void job14_aFewInputsNeedNoRecordOfTheirOwn() throws Exception {
    assertThat(run(lead(FEW, names(FEW, "x")))).singleElement().isInstanceOf(Lead.class);
    assertThat(gather().inputOrder()).isEqualTo(FEW);
  }

  @Test
  @Tag("needs-time")
  void job14_theMostInputsWithTheLongestNamesFitIntoRecords() throws Exception {
    Map<String, String> names = names(MOST, "😀".repeat(186));

    run(lead(MOST, names));

    assertThat(gather().displayNames().equals(names)).isTrue();
    assertThat(gather().inputOrder().equals(MOST)).isTrue();
  }

  @Test
  void job14_theOrderIsKnownBeforeALeadEndsTheAttempt() throws Exception {
    // Long IDs fill the lead's record with fewer workers, and leave no room for their order.
    List<String> workers =
        TestSize.FULL
            ? MOST
            : IntStream.range(0, 1_500).mapToObj(it -> "%0128d".formatted(9_999 - it)).toList();
    deliver(workers);

    assertThat(run(lead(workers, Map.of())))
        .extracting(it -> it.getClass().getSimpleName())
        .containsExactly("Inputs", "Lead", "Collect");
  }

  @Test
  void job14_onlyTheChangedNamesAreWritten() throws Exception {
    deliver(FEW);
    run(lead(FEW, Map.of("a", "1", "b", "2", "c", "3")));

    assertThat(run(lead(FEW, Map.of("a", "1", "b", "4"))))
        .extracting(it -> ((GatherRecord.Inputs) it).changes())
        .containsExactly(new InputChanges(List.of(), Map.of("b", "4", "c", "")));
  }

  @Test
  void j06_aRecordThatWasLostIsWrittenAgain() throws Exception {
    deliver(FEW);
    run(lead(FEW, Map.of()));
    Step.Append<?> lost = (Step.Append<?>) step(lead(FEW, names(FEW, "x")));

    run(lost.then());

    assertThat(gather().displayNames()).isEqualTo(names(FEW, "x"));
  }

  @Test
  void job14_aLeadDoesNotCorrectTheNamesOfALaterOne() throws Exception {
    deliver(FEW);
    run(lead(FEW, Map.of()));
    Step.Append<?> first = (Step.Append<?>) step(lead(FEW, names(FEW, "x")));
    point.accept(first.record());
    run(lead(FEW, names(FEW, "y")));

    assertThat(run(first.then())).isEmpty();
  }

  @Test
  void job14_anAttemptWithTheSameWorkersKeepsTheOrder() throws Exception {
    assertThat(orderAfterALeadWithoutOne(FEW)).isEqualTo(FEW);
  }

  @Test
  void job14_theOrderOfOtherWorkersDoesNotApply() throws Exception {
    assertThat(orderAfterALeadWithoutOne(List.of("a", "b", "d"))).isEmpty();
  }

  private List<String> orderAfterALeadWithoutOne(List<String> workers) throws Exception {
    deliver(FEW);
    run(lead(FEW, Map.of()));
    point.accept(new Reopen("r", 2, Optional.empty(), "me", Set.of(), Reopen.Why.REQUESTED, now));
    point.accept(new Lead("l", "lead", Optional.empty(), plan(workers), now));
    return gather().inputOrder();
  }
}
