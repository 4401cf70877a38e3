package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.at;
import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What ends a generation, and when (SP-7 to SP-12, SP-16). */
class EndingRulesTest {

  private static final Spec AB = spec("a", "b");
  private static final Spec ABCD = spec("a", "b", "c", "d");

  private final TestRecords records = new TestRecords();
  private final DeadlineClock clock = new DeadlineClock();

  @Test
  void sp07_theLastArrivalCompletesTheGeneration() {
    records.arrive("a1", 1, "a", AB);
    assertThat(records.generation(1).open()).isTrue();
    records.arrive("b1", 1, "b", AB);

    assertThat(outcome()).isEqualTo(SyncOutcome.COMPLETED);
    assertThat(records.generation(1).missing()).isEmpty();
  }

  @Test
  void sp07_aSingleRequiredAgentCompletesAtOnce() {
    records.arrive("a1", 1, "a", spec("a"));

    assertThat(outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  @Test
  void sp07_forceAndAbortNameTheOperatorAndTheReason() {
    records.arrive("a1", 1, "a", AB).force("f", 1, "a1");
    End end = records.generation(1).end().orElseThrow();
    assertThat(end.outcome()).isEqualTo(SyncOutcome.FORCED);
    assertThat(end.actor()).contains("operator");
    assertThat(end.reason()).contains("because");

    records.arrive("a2", 2, "a", AB).abort("x", 2, "a2");
    assertThat(records.generation(2).end().orElseThrow().outcome()).isEqualTo(SyncOutcome.ABORTED);
  }

  @Test
  void sp07_aTimeoutNamesTheMissingAgents() {
    records.arrive("a1", 1, "a", AB).timeout("t", 1, "a1", "spec:a1");

    assertThat(outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
    assertThat(records.generation(1).end().orElseThrow().reason().orElseThrow()).contains("b");
  }

  @Test
  void sp08_forceMayEndAnEmptyGeneration() {
    records.declare("d", 1, AB).force("f", 1, "d");

    assertThat(outcome()).isEqualTo(SyncOutcome.FORCED);
    assertThat(records.generation(1).missing()).containsExactly("a", "b");
  }

  @Test
  void sp09_allCallersGetTheSameOutcome() {
    records.arrive("a1", 1, "a", AB).arrive("b1", 1, "b", AB);
    SyncResult one = SyncResults.of(call("a"), records.generation(1), false, List.of());
    SyncResult other = SyncResults.of(call("b"), records.generation(1), true, List.of());

    assertThat(one).usingRecursiveComparison().ignoringFields("late").isEqualTo(other);
  }

  @Test
  void sp10_theDeadlineStartsWithTheFirstArrival() {
    records.declare("d", 1, AB);
    assertThat(clock.untilNext(records.generation(1), at(500))).isEmpty();

    records.arriveLike("a1", 1, "a", "d");
    assertThat(clock.untilNext(records.generation(1), at(12))).contains(Duration.ofSeconds(20));
  }

  @Test
  void sp10_anArrivalCanShortenTheTimeout_untilItIsWithdrawn() {
    records.arrive("a1", 1, "a", spec("a", "b", "c"));
    records.arriveWithin("b1", 1, "b", AB, Duration.ofSeconds(5));
    assertThat(clock.untilNext(records.generation(1), at(3))).contains(Duration.ofSeconds(4));

    records.withdraw("w", 1, "a1", "b1");
    assertThat(clock.untilNext(records.generation(1), at(3))).contains(Duration.ofSeconds(28));
    records.timeout("t", 1, "a1", "claim:b1");
    assertThat(records.generation(1).open()).isTrue();
  }

  @Test
  void sp10_anArrivalCannotExtendTheTimeout() {
    records.arrive("a1", 1, "a", AB).arriveWithin("a2", 1, "a", AB, Duration.ofSeconds(90));

    assertThat(records.generation(1).deadlines()).hasSize(1);
  }

  @Test
  void sp10_aTimeoutForAnOldDeadlineIsIgnored() {
    records.declare("d", 1, AB).arriveLike("a1", 1, "a", "d").withdraw("w", 1, "d", "a1");
    records.arriveLike("b1", 1, "b", "d").timeout("t", 1, "d", "spec:a1");

    assertThat(records.generation(1).open()).isTrue();
  }

  @Test
  void sp11_theWallClockDoesNotMatter() {
    records.arrive("a1", 1, "a", AB);
    Moment jumped =
        new Moment(Instant.parse("2099-01-01T00:00:00Z"), at(2).domain(), at(2).nanos());

    assertThat(clock.judge(records.generation(1), jumped)).isEmpty();
    assertThat(clock.judge(records.generation(1), at(31))).isPresent();
  }

  @Test
  void sp11_inAnotherClockDomainADeadlineCountsFromItsFirstReading() {
    records.arrive("a1", 1, "a", AB);
    Moment first = elsewhere(1_000_000);

    assertThat(clock.untilNext(records.generation(1), first)).contains(Duration.ofSeconds(30));
    assertThat(clock.judge(records.generation(1), elsewhere(1_000_029))).isEmpty();
    assertThat(clock.judge(records.generation(1), elsewhere(1_000_030))).isPresent();
  }

  @Test
  void sp11_inAnotherClockDomainADeadlineCountsFromTheFirstLaterArrivalThere() {
    records.arrive("a1", 1, "a", ABCD);
    arriveElsewhere("b1", "b", 1_000_000);
    arriveElsewhere("c1", "c", 1_000_020);

    assertThat(new DeadlineClock().judge(records.generation(1), elsewhere(1_000_029))).isEmpty();
    assertThat(new DeadlineClock().judge(records.generation(1), elsewhere(1_000_030))).isPresent();
  }

  @Test
  void sp11_aLaterArrivalCountsAlsoIfTheFirstOneIsWithdrawn() {
    records.arrive("a1", 1, "a", ABCD);
    arriveElsewhere("b1", "b", 1_000_000);
    records.withdraw("w", 1, "a1", "a1");

    assertThat(clock.untilNext(records.generation(1), elsewhere(1_000_010)))
        .contains(Duration.ofSeconds(20));
  }

  @Test
  void sp11_anEarlierArrivalDoesNotStartTheDeadlineOfALaterOne() {
    arriveElsewhere("b1", "b", 1_000_000);
    records.arriveWithin("a1", 1, "a", ABCD, Duration.ofSeconds(5));

    assertThat(clock.untilNext(records.generation(1), elsewhere(1_000_010)))
        .contains(Duration.ofSeconds(5));
  }

  @Test
  void sp16_aRepairReportsWhetherItEndedTheGeneration() {
    records.arrive("a1", 1, "a", AB);
    Step.Append<RepairReport> force = repair(new SyncRepair.Force(Optional.empty()), "f");
    Step.Append<RepairReport> abort = repair(new SyncRepair.Abort(Optional.empty()), "g");
    records.add(abort.record()).add(force.record());

    assertThat(result(force)).isFalse();
    assertThat(result(abort)).isTrue();
    assertThat(outcome()).isEqualTo(SyncOutcome.ABORTED);
  }

  @Test
  void sp16_aRepairDoesNotChangeAnEndedGeneration() {
    records.arrive("a1", 1, "a", spec("a"));

    Step<RepairReport> step =
        RepairOperation.of("p", "there", new SyncRepair.Force(Optional.empty()), "me")
            .next(records.point(), records.now(), "f");

    assertThat(step)
        .isInstanceOfSatisfying(
            Step.Done.class,
            done ->
                assertThat(done.result())
                    .extracting("effective", "after.outcome")
                    .containsExactly(false, Optional.of(SyncOutcome.COMPLETED)));
  }

  private Step.Append<RepairReport> repair(SyncRepair how, String op) {
    return (Step.Append<RepairReport>)
        RepairOperation.of("p", "there", how, "me").next(records.point(), records.now(), op);
  }

  private boolean result(Step.Append<RepairReport> step) {
    return report(step).effective();
  }

  private RepairReport report(Step.Append<RepairReport> step) {
    return ((Step.Done<RepairReport>) step.then().next(records.point(), records.now(), "z"))
        .result();
  }

  private SyncOutcome outcome() {
    return records.generation(1).end().orElseThrow().outcome();
  }

  private void arriveElsewhere(String op, String agent, long seconds) {
    records.add(
        new Arrive(
            op,
            1,
            agent,
            Optional.empty(),
            ExpectedSpec.of(ABCD),
            Optional.empty(),
            Optional.empty(),
            ArrivalStatus.OK,
            Optional.empty(),
            false,
            Membership.NONE,
            Caller.UNKNOWN,
            elsewhere(seconds)));
  }

  private static Moment elsewhere(long seconds) {
    Domain domain = new Domain("boot-2", Optional.of("7"));
    return new Moment(Instant.EPOCH, Optional.of(domain), Duration.ofSeconds(seconds).toNanos());
  }

  private static JoinRequest call(String agent) {
    return TestRecords.call(agent, 0, Optional.of(AB), at(0));
  }
}
