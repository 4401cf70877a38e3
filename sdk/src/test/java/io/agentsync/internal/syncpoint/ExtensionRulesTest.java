package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.at;
import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.NotRequiredException;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncState;
import java.time.Duration;
import java.util.Optional;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

/** Extensions of deadlines, and the reports of repairs (SP-10, SP-16). */
class ExtensionRulesTest {

  private static final Spec AB = spec("a", "b");
  private static final SyncRepair NINE_SECONDS =
      new SyncRepair.Extend(Duration.ofSeconds(9), Optional.of("why"));

  private final TestRecords records = new TestRecords();
  private final DeadlineClock clock = new DeadlineClock();

  @Test
  void sp10_anExtensionCountsFromTheOldDeadline() {
    records.arrive("a1", 1, "a", AB);
    extend("e", "spec:a1", false, 10);

    assertThat(clock.untilNext(records.generation(1), at(1))).contains(Duration.ofSeconds(40));
  }

  @Test
  void sp10_anExtensionOfAnOverdueGenerationCountsFromNow() {
    records.arrive("a1", 1, "a", AB);
    extend("e", "spec:a1", true, 10);

    assertThat(clock.untilNext(records.generation(1), at(2))).contains(Duration.ofSeconds(10));
  }

  @Test
  void sp10_anExtensionReplacesEarlierDeadlines_butNotLaterOnes() {
    records
        .arriveWithin("a1", 1, "a", spec("a", "b", "c"), Duration.ofSeconds(5))
        .arrive("b1", 1, "b", spec("a", "b", "c"));
    extend("e", "claim:a1", false, 20);

    records.timeout("t1", 1, "a1", "claim:a1").timeout("t2", 1, "a1", "spec:a1");
    assertThat(records.generation(1).open()).isTrue();
    assertThat(clock.untilNext(records.generation(1), at(1))).contains(Duration.ofSeconds(25));

    records.arriveWithin("a2", 1, "a", spec("a", "b", "c"), Duration.ofSeconds(3));
    assertThat(clock.untilNext(records.generation(1), at(6))).contains(Duration.ofSeconds(3));

    records.timeout("t3", 1, "a1", "claim:a2");
    assertThat(records.generation(1).open()).isFalse();
  }

  @Test
  void sp10_anExtensionOfAnOldDeadlineIsIgnored() {
    records.arrive("a1", 1, "a", AB);
    extend("e1", "spec:a1", false, 10);
    extend("e2", "spec:a1", false, 10);

    assertThat(clock.untilNext(records.generation(1), at(1))).contains(Duration.ofSeconds(40));
    assertThat(records.generation(1).changedBy("e1")).isTrue();
    assertThat(records.generation(1).changedBy("e2")).isFalse();
  }

  @Test
  void sp10_theTimeoutStartsAgainAfterAllArrivalsWereWithdrawn() {
    records.declare("d", 1, AB).arriveLike("a1", 1, "a", "d");
    records.add(
        new Extend(
            "e", 1, "d", "spec:a1", false, Duration.ofHours(1), "op", Optional.empty(), at(1)));
    records.withdraw("w", 1, "d", "a1").arriveLike("b1", 1, "b", "d");

    assertThat(records.generation(1).deadlines())
        .extracting(Deadline::id)
        .containsExactly("spec:b1");
  }

  @Test
  void sp16_anExtensionReportsWhetherItHadAnEffect() {
    records.arrive("a1", 1, "a", AB);
    Step.Append<RepairReport> extension = repair(NINE_SECONDS, "e");
    Step.Append<RepairReport> rival = repair(NINE_SECONDS, "r");
    records.add(rival.record()).add(extension.record());

    assertThat(result(rival)).isTrue();
    assertThat(result(extension)).isFalse();
  }

  @Test
  void sp16_anExcuseReportsWhetherItHadAnEffect() {
    records.arrive("a1", 1, "a", spec("a", "b", "c"));
    Step.Append<RepairReport> excuse = repair(excuse("b"), "e");
    records.add(excuse.record());
    assertThat(result(excuse)).isTrue();

    assertThat(done(repairStep(excuse("b"), "f")).effective()).isFalse();
    assertThat(done(repairStep(excuse("a"), "g")).effective()).isFalse();
    Assertions.assertThatThrownBy(() -> repairStep(excuse("x"), "h"))
        .isInstanceOf(NotRequiredException.class)
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("Generation 1 of \"p\" does not require \"x\". It requires a, b, c");
  }

  @Test
  void sp16_aRepairShowsTheGenerationBeforeAndAfter() {
    records.arrive("a1", 1, "a", AB);
    Step.Append<RepairReport> extension = repair(NINE_SECONDS, "e");
    records.add(extension.record());

    RepairReport report = report(extension);
    assertThat(report.before().deadline()).contains(at(31).wall());
    assertThat(report.after().deadline()).contains(at(40).wall());
    assertThat(report.actor()).isEqualTo("me");
    assertThat(report.quorum()).isEmpty();
  }

  @Test
  void sp16_aGenerationWithoutADeadlineCannotBeExtended() {
    records.declare("d", 1, AB);

    RepairReport report = done(repairStep(NINE_SECONDS, "e"));
    assertThat(report.effective()).isFalse();
    assertThat(report.after().state()).isEqualTo(SyncState.READY);
  }

  @Test
  void sp12_onlyAnExtensionCanSaveAnOverdueGeneration() {
    assertThat(RepairOperation.of("p", "there", NINE_SECONDS, "me"))
        .matches(RepairOperation::sparesOverdue);
    assertThat(RepairOperation.of("p", "there", excuse("b"), "me"))
        .matches(repair -> !repair.sparesOverdue());
  }

  @Test
  void sp16_anExcuseThatEndsTheGenerationReportsThat() {
    records.arrive("a1", 1, "a", AB);
    Step.Append<RepairReport> excuse = repair(excuse("b"), "e");
    records.add(excuse.record());

    assertThat(result(excuse)).isTrue();
    assertThat(records.generation(1).end().orElseThrow().op()).isEqualTo("e");
  }

  @Test
  void j06_aDamagedRepairIsAppendedAgain() {
    records.arrive("a1", 1, "a", AB);
    Step.Append<RepairReport> excuse = repair(excuse("b"), "e");

    assertThat(excuse.then().next(records.point(), records.now(), "z"))
        .isInstanceOfSatisfying(
            Step.Append.class, step -> assertThat(step.record()).isEqualTo(excuse.record()));
  }

  private void extend(String op, String judged, boolean overdue, long seconds) {
    records.add(
        new Extend(
            op,
            1,
            "a1",
            judged,
            overdue,
            Duration.ofSeconds(seconds),
            "op",
            Optional.empty(),
            records.tick()));
  }

  private Step<RepairReport> repairStep(SyncRepair how, String op) {
    return RepairOperation.of("p", "there", how, "me").next(records.point(), records.now(), op);
  }

  private Step.Append<RepairReport> repair(SyncRepair how, String op) {
    return (Step.Append<RepairReport>) repairStep(how, op);
  }

  private boolean result(Step.Append<RepairReport> step) {
    return report(step).effective();
  }

  private RepairReport report(Step.Append<RepairReport> step) {
    return done(step.then().next(records.point(), records.now(), "z"));
  }

  private static RepairReport done(Step<RepairReport> step) {
    return ((Step.Done<RepairReport>) step).result();
  }

  private static SyncRepair excuse(String agent) {
    return new SyncRepair.Excuse(agent, Optional.of("why"));
  }
}
