package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.TIMEOUT;
import static io.agentsync.internal.syncpoint.TestRecords.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Discard;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.GatherRecord.Task;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncState;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.WorkerFailure.Kind;
import io.agentsync.model.text.Payloads;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The effect of each record of a gather at its place in the journal. */
class GatherRulesTest {

  private final SyncPoint point = SyncPoint.startingAt(Head.FIRST);
  private int ops;

  @Test
  void g02_aGatherWithoutALeadHasNoDeadline() {
    deliver("a", 1);

    assertThat(gather().state()).isEqualTo(SyncState.READY);
    assertThat(gather().deadlines()).isEmpty();
  }

  @Test
  void g02_aRecordThatIsAppendedTwiceCountsOnce() {
    lead(Optional.empty(), "a", "b");
    Deliver failure = failure("a");
    point.accept(failure);
    deliver("a", 1);

    point.accept(failure);

    assertThat(gather().receipt(failure.op())).contains(Status.RECORDED);
    assertThat(gather().succeeded()).containsExactly("a");
  }

  @Test
  void g03_withANumberTheFirstWorkersCount_failuresIncluded() {
    point.accept(failure("z"));
    deliver("b", 1);
    deliver("a", 2);

    expect(2);

    assertThat(gather().arrived()).containsExactly("b", "z");
    assertThat(gather().queries().unexpected()).containsExactly("a");
  }

  @Test
  void g03_aWorkerThatHasOnlyStartedHoldsNoPlace() {
    start("slow");
    expect(1);
    assertThat(gather().missing()).containsExactly("slow");

    deliver("quick", 1);

    assertThat(outcome()).contains(SyncOutcome.COMPLETED);
    assertThat(gather().queries().failures()).isEmpty();
  }

  @Test
  void g03_aLeadWithOtherWorkersChangesNothing() {
    lead(Optional.empty(), "a", "b");

    String second = lead(Optional.empty(), "a");
    deliver("a", 1);

    assertThat(gather().receipt(second)).isEmpty();
    assertThat(gather().missing()).containsExactly("b");
  }

  @Test
  void g03_theDeadlineOutlastsTheLead() {
    String lead = lead(Optional.empty(), "a");

    point.accept(new Withdraw(op(), 1, gather().nonce(), lead, "lead", at(1)));

    assertThat(gather().waiting()).isEmpty();
    assertThat(gather().deadlines()).extracting(Deadline::after).containsExactly(TIMEOUT);
  }

  @Test
  void g04_aFailureDoesNotEndTheWaitForTheOthers() {
    lead(Optional.empty(), "a", "b");
    point.accept(failure("a"));
    assertThat(outcome()).isEmpty();

    deliver("b", 1);

    assertThat(outcome()).contains(SyncOutcome.ABORTED);
    assertThat(Payloads.of(gather().payloads())).isEqualTo(Map.of("b", 1L));
  }

  @Test
  void g04_enoughResultsWaitForTheRest_andSucceedInSpiteOfAFailure() {
    lead(Optional.of(1), "a", "b");
    deliver("a", 1);
    assertThat(outcome()).isEmpty();

    point.accept(failure("b"));

    assertThat(outcome()).contains(SyncOutcome.FORCED);
  }

  @Test
  void g04_aResultThatOvertakesTheTimeoutCounts() {
    lead(Optional.of(1), "a", "b");
    SyncRecord timeout = timeout();
    deliver("a", 1);

    point.accept(timeout);

    assertThat(outcome()).contains(SyncOutcome.FORCED);
    assertThat(gather().queries().failures().get("b").kind()).isEqualTo(Kind.MISSING);
  }

  @Test
  void g04_tooFewResultsTimeOut() {
    lead(Optional.of(2), "a", "b", "c");
    deliver("a", 1);

    point.accept(timeout());

    assertThat(outcome()).contains(SyncOutcome.TIMED_OUT);
  }

  @Test
  void g04_aTimeoutIsIgnoredIfTheRecordOfItsLeadIsDamaged() {
    deliver("a", 1);

    point.accept(
        new SyncRecord.Timeout(
            op(), gather().number(), gather().nonce(), "spec:lost", Optional.empty(), at(30)));

    assertThat(gather().open()).isTrue();
  }

  @Test
  void g04_aGatherWithoutALeadCannotBeForced() {
    deliver("a", 1);
    RepairOperation force =
        RepairOperation.of("g", "store", new SyncRepair.Force(Optional.empty()), "operator");

    assertThatThrownBy(() -> force.next(point, at(1), op())).hasMessageContaining("no lead yet");
  }

  @Test
  void g05_theFirstSuccessIsFinal() {
    lead(Optional.empty(), "a", "b");
    deliver("a", 1);

    Status second = deliver("a", 2);
    point.accept(failure("a"));

    assertThat(second).isEqualTo(Status.ALREADY_DELIVERED);
    assertThat(Payloads.of(gather().payloads())).isEqualTo(Map.of("a", 1L));
  }

  @Test
  void g05_aSuccessReplacesAFailureALossAndAnExcuse() {
    lead(Optional.empty(), "a", "b", "c", "d");
    point.accept(failure("a"));
    lose("b", Optional.empty());
    excuse("c");

    List.of("a", "b", "c", "d").forEach(worker -> deliver(worker, 1));

    assertThat(outcome()).contains(SyncOutcome.COMPLETED);
    assertThat(gather().queries().failures()).isEmpty();
  }

  @Test
  void g05_aFailureDoesNotUndoAnExcuse() {
    lead(Optional.empty(), "a", "b");
    excuse("a");
    point.accept(failure("a"));

    deliver("b", 1);

    assertThat(outcome()).contains(SyncOutcome.COMPLETED);
  }

  @Test
  void g06_theLastWorkerThatIsLostEndsTheGather() {
    String start = start("a");
    lead(Optional.empty(), "a");

    lose("a", Optional.of(start));

    assertThat(outcome()).contains(SyncOutcome.AGENT_LOST);
    assertThat(gather().missing()).containsExactly("a");
  }

  @Test
  void g06_aLossIsIgnoredAfterARestart() {
    String first = start("a");
    lead(Optional.empty(), "a");
    start("a");

    lose("a", Optional.of(first));

    assertThat(outcome()).isEmpty();
  }

  @Test
  void g06_aLostWorkerThatIsRestartedIsAwaitedAgain() {
    lead(Optional.empty(), "a", "b");
    lose("a", Optional.empty());

    start("a");
    deliver("b", 1);

    assertThat(outcome()).isEmpty();
    assertThat(gather().missing()).containsExactly("a");
  }

  @Test
  void g06_aWorkerThatWasDeregisteredIsNotSaidToHaveDied() {
    lead(Optional.empty(), "a");

    point.accept(new Lose(op(), 1, "a", Optional.empty(), "it was deregistered", at(20)));

    assertThat(JournalCauses.of("g", gather())).map(RootCause::kind).contains(CauseKind.LEFT);
  }

  @Test
  void g09_aWorkerThatFailedDoesNotCollectForTheOthers() {
    deliver("a", 1);
    point.accept(failure("b"));
    expect(2);

    point.accept(new Collect(op(), 1, "b", Optional.empty(), at(1)));

    assertThat(gather().queries().collected()).isFalse();
  }

  @Test
  void g07_aResultAfterTheEndIsLate() {
    lead(Optional.empty(), "a");
    point.accept(timeout());

    assertThat(deliver("a", 1)).isEqualTo(Status.LATE);
    assertThat(gather().queries().late()).containsExactly("a");
    assertThat(gather().payloads()).isEmpty();
  }

  @Test
  void g07_nothingOpensAGatherAfterItsCleanup() {
    deliver("a", 1);
    lead(Optional.empty(), "a");
    point.accept(point.closing(false, any -> true, op(), at(2)).orElseThrow());
    SyncPoint next = SyncPoint.startingAt(point.successor());

    next.accept(failure("a"));

    assertThat(next.gather()).isEmpty();
  }

  @Test
  void g08_aWorkerThatWasNotAskedForIsReported() {
    lead(Optional.empty(), "writer");

    assertThat(deliver("writter", 1)).isEqualTo(Status.UNEXPECTED);
    assertThat(gather().queries().unexpected()).containsExactly("writter");
    assertThat(gather().missing()).containsExactly("writer");
  }

  @Test
  void g09_workersThatAlsoLeadHaveToCollectOneByOne() {
    deliver("a", 1);
    deliver("b", 1);
    expect(2);

    point.accept(new Collect(op(), 1, "a", Optional.empty(), at(1)));
    assertThat(gather().queries().collected()).isFalse();

    point.accept(new Collect(op(), 1, "b", Optional.empty(), at(1)));
    assertThat(gather().queries().collected()).isTrue();
  }

  @Test
  void g09_aDiscardIsIgnoredAfterAnotherDelivery() {
    deliver("a", 1);
    Discard discard = new Discard(op(), gather().lastOp(), at(1));
    deliver("b", 1);

    point.accept(discard);

    assertThat(outcome()).isEmpty();
  }

  @Test
  void g10_aResultBeyondTheLimitIsAFailure() {
    lead(Optional.of(1), "a", "b");
    point.accept(
        new Deliver(
            op(),
            "a",
            SyncRecordCodec.payload("a", 1),
            ResultLimits.IN_JOURNAL,
            Optional.empty(),
            at(1)));

    assertThat(deliver("b", 2)).isEqualTo(Status.TOO_LARGE);
    assertThat(gather().payloads()).containsOnlyKeys("a");
    assertThat(gather().queries().failures().get("b").message()).contains("16 MiB");
  }

  @Test
  void g10_theFailureThatOtherVersionsStoreForALargeResultIsRecognized() throws Exception {
    String stored =
        """
        {"kind":"deliver","op":"large","agent":"a","at":"2025-01-01T08:00:00.000Z",\
        "failure":{"message":"its result did not fit: all results together are limited to 16 MiB"}}\
        """;

    point.accept(SyncRecordCodec.decode(stored.getBytes(StandardCharsets.UTF_8)));

    assertThat(gather().receipt("large")).contains(Status.TOO_LARGE);
  }

  @Test
  void job02_outsideAJobAStartLeavesAFailureInPlace() {
    lead(Optional.empty(), "a", "b");
    point.accept(failure("a"));
    start("a");
    deliver("b", 1);

    assertThat(outcome()).contains(SyncOutcome.ABORTED);
  }

  @Test
  void job03_anExcuseDoesNotLowerAQuorum() {
    lead(
        new GatherPlan(
            Set.of("a", "b"),
            2,
            Optional.of(2),
            TIMEOUT,
            new EndRules(true, false, Optional.empty())));
    deliver("a", 1);
    excuse("b");

    assertThat(outcome()).contains(SyncOutcome.ABORTED);
  }

  @Test
  void job03_anExcuseIsNoReasonToFailFast() {
    lead(
        new GatherPlan(
            Set.of("a", "b"),
            2,
            Optional.empty(),
            TIMEOUT,
            new EndRules(false, true, Optional.empty())));
    excuse("b");
    deliver("a", 1);

    assertThat(outcome()).contains(SyncOutcome.COMPLETED);
  }

  @Test
  void job04_aFailureThatIsAppendedAgainDoesNotCountInTheNextAttempt() {
    lead(Optional.empty(), "a");
    Deliver failure = failure("a");
    point.accept(failure);
    point.accept(
        new Reopen(op(), 2, Optional.empty(), "operator", Set.of(), Reopen.Why.REQUESTED, at(2)));
    point.accept(failure);

    assertThat(gather().queries().failures()).isEmpty();
  }

  private Gather gather() {
    return point.gather().orElseThrow();
  }

  private Optional<SyncOutcome> outcome() {
    return gather().end().map(End::outcome);
  }

  private String op() {
    return "op-" + ++ops;
  }

  private String start(String worker) {
    Start start = new Start(op(), worker, Optional.empty(), false, Task.UNKNOWN, at(0));
    point.accept(start);
    return start.op();
  }

  private Status deliver(String worker, int result) {
    Deliver deliver =
        new Deliver(op(), worker, SyncRecordCodec.payload("w", result), 1, Optional.empty(), at(1));
    point.accept(deliver);
    return gather().receipt(deliver.op()).orElseThrow();
  }

  private Deliver failure(String worker) {
    Optional<StoredFailure> failure =
        Optional.of(StoredFailure.of(WorkerFailure.reported("no sources")));
    return new Deliver(op(), worker, Optional.empty(), 0, failure, at(1));
  }

  private String lead(Optional<Integer> atLeast, String... workers) {
    return lead(new GatherPlan(Set.of(workers), workers.length, atLeast, TIMEOUT));
  }

  private String lead(GatherPlan plan) {
    Lead lead = new Lead(op(), "lead", Optional.empty(), plan, at(0));
    point.accept(lead);
    return lead.op();
  }

  private void expect(int workers) {
    lead(new GatherPlan(Set.of(), workers, Optional.empty(), TIMEOUT));
  }

  private void lose(String worker, Optional<String> start) {
    point.accept(new Lose(op(), 1, worker, start, "its process has ended", at(20)));
  }

  private void excuse(String worker) {
    point.accept(
        new Excuse(op(), 1, gather().nonce(), worker, "operator", Optional.empty(), at(1)));
  }

  private SyncRecord timeout() {
    return gather().endAtDeadline(gather().deadlines().get(0), op(), at(30));
  }
}
