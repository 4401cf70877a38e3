package io.agentsync.testkit;

import static io.agentsync.model.Delivery.Status.ALREADY_DELIVERED;
import static io.agentsync.model.Delivery.Status.LATE;
import static io.agentsync.model.Delivery.Status.RECORDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.Delivery.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checker finds every kind of violation in a log, and no false one. */
class GatherCheckerTest {

  private final GatherLog log = new GatherLog();

  @Test
  void retriesRepeatsAndLateDeliveriesAreCorrect() {
    deliver("g", "a", "failure-1", RECORDED);
    deliver("g", "a", "a1", RECORDED);
    deliver("g", "a", "a2", ALREADY_DELIVERED);
    deliver("g", "b", "failure-2", RECORDED);
    deliver("g", "b", "b1", LATE);
    outcome("g one 1 ABORTED a=a1 b=FAILED ");
    outcome("g two 1 ABORTED a=a1 b=FAILED ");

    assertThat(violations()).isEmpty();
  }

  @Test
  void aDeliveryWithoutAReceiptMayCountOrNot() {
    log.take("gather deliver g a a1");
    log.take("gather deliver g b b1");
    outcome("g lead 1 AGENT_LOST a=a1 b=LOST ");

    assertThat(violations()).isEmpty();
  }

  @Test
  void aRecordedResultThatTheLeadDidNotGetIsLost() {
    deliver("g", "a", "a1", RECORDED);
    outcome("g lead 1 TIMED_OUT  a=MISSING,b=MISSING ");

    assertOnly("lost");
  }

  @Test
  void aRecordedResultWhoseGatherHasVanishedIsLost() {
    deliver("g", "a", "a1", RECORDED);

    assertOnly("lost");
  }

  @Test
  void aRecordedResultThatWasReplacedIsLost() {
    deliver("g", "a", "a1", RECORDED);
    log.take("gather deliver g a a2");
    outcome("g lead 1 FORCED a=a2 b=MISSING ");

    assertOnly("lost");
  }

  @Test
  void aRecordedFailureThatTheLeadDidNotGetIsLost() {
    deliver("g", "a", "failure-1", RECORDED);
    outcome("g lead 1 TIMED_OUT  a=MISSING,b=MISSING ");

    assertOnly("lost");
  }

  @Test
  void anEarlierResultThatWasPromisedButIsAbsentIsLost() {
    deliver("g", "a", "a2", ALREADY_DELIVERED);
    outcome("g lead 1 TIMED_OUT  a=MISSING,b=MISSING ");

    assertOnly("lost");
  }

  @Test
  void aResultMayBeUnexpectedOnlyIfOthersHaveAllPlaces() {
    deliver("full", "c", "c1", RECORDED);
    outcome("full lead 1 TIMED_OUT  a=MISSING,b=MISSING c");
    assertThat(violations()).isEmpty();

    deliver("g", "c", "c2", RECORDED);
    outcome("g lead 1 TIMED_OUT  a=MISSING c");
    assertOnly("lost");
  }

  @Test
  void twoRecordedResultsOfOneWorkerAreCountedTwice() {
    deliver("g", "a", "a1", RECORDED);
    deliver("g", "a", "a2", RECORDED);
    outcome("g lead 1 FORCED a=a1 b=MISSING ");

    assertThat(violations()).anyMatch(it -> it.startsWith("counted twice:"));
  }

  @Test
  void aResultUnderTwoNamesIsCountedTwice() {
    deliver("g", "a", "a1", RECORDED);
    outcome("g lead 1 COMPLETED a=a1,b=a1  ");

    assertOnly("counted twice");
  }

  @Test
  void aWorkerWithAResultAndAFailureIsCountedTwice() {
    deliver("g", "a", "a1", RECORDED);
    outcome("g lead 1 ABORTED a=a1 a=FAILED ");

    assertOnly("counted twice");
  }

  @Test
  void aResultThatDiffersAtItsEndIsChanged() {
    log.take("gather deliver g a " + GatherChecker.digest("a1 xxx"));
    outcome("g lead 1 FORCED a=" + GatherChecker.digest("a1 xx") + " b=MISSING ");

    assertOnly("changed");
  }

  @Test
  void aLateResultInTheNextJobIsCountedForAnotherGather() {
    deliver("g", "a", "a1", LATE);
    outcome("next lead 1 FORCED a=a1 b=MISSING ");

    assertOnly("counted for another gather");
  }

  @Test
  void aLateResultCountsInTheNextAttempt() {
    deliver("g", "a", "a1", LATE);
    outcome("g lead 1 TIMED_OUT  a=MISSING,b=MISSING ");
    outcome("g lead 2 FORCED a=a1 b=MISSING ");

    assertThat(violations()).isEmpty();
  }

  @Test
  void aResultThatIsNotInTheNextAttemptIsLost() {
    log.take("gather deliver g a a1");
    outcome("g lead 1 TIMED_OUT a=a1 b=MISSING ");
    outcome("g lead 2 TIMED_OUT  a=MISSING,b=MISSING ");

    assertOnly("lost by reopening");
  }

  @Test
  void anUnexpectedResultNeedNotBeReportedInTheNextAttempt() {
    deliver("g", "c", "c1", RECORDED);
    outcome("g lead 1 TIMED_OUT  a=MISSING,b=MISSING c");
    outcome("g lead 2 TIMED_OUT  a=MISSING,b=MISSING ");

    assertThat(violations()).isEmpty();
  }

  @Test
  void aLateResultMustNotCount() {
    deliver("g", "a", "a1", LATE);
    outcome("g lead 1 FORCED a=a1 b=MISSING ");

    assertOnly("counted against its receipt");
  }

  @Test
  void leadsMustAgreeOnTheOutcomeTheResultsAndTheFailures() {
    deliver("g", "a", "a1", RECORDED);
    outcome("g first 1 FORCED a=a1 b=MISSING ");
    outcome("g outcome 1 TIMED_OUT a=a1 b=MISSING ");
    outcome("g results 1 FORCED a=a2 b=MISSING ");
    outcome("g failures 1 FORCED a=a1 b=LOST ");

    assertThat(violations()).hasSize(3).allMatch(it -> it.startsWith("leads disagree:"));
  }

  @Test
  void theLogShowsWhetherAKillHitAWorkerOrALead() {
    log.take("gather work g a");
    log.take("gather lead g lead");
    assertThat(List.of(log.endsWhileWorking(), log.endsWhileLeading())).containsOnly(true);

    log.take("gather deliver g a a1");
    log.take("gather left g lead");
    assertThat(List.of(log.endsWhileWorking(), log.endsWhileLeading())).containsOnly(false);
  }

  private void deliver(String gather, String worker, String content, Status receipt) {
    log.take("gather deliver %s %s %s".formatted(gather, worker, content));
    log.take("gather receipt %s %s".formatted(content, receipt));
  }

  private void outcome(String words) {
    log.take("gather outcome " + words);
  }

  private void assertOnly(String violation) {
    assertThat(violations()).singleElement().asString().startsWith(violation + ":");
  }

  private List<String> violations() {
    return GatherChecker.violations(2, log.attempts(), log.outcomes());
  }
}
