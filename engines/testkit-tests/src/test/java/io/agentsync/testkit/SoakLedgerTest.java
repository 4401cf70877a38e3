package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The soak test's ledger notices each kind of violation. */
class SoakLedgerTest {

  private final SoakLedger ledger = new SoakLedger(List.of("a", "b"), Set.of("a", "b"));

  @BeforeEach
  void aHasFinishedCollect_andBHasBegunIt() {
    add("1 a registered", "2 b registered");
    add("1 a begins collect", "2 b begins collect", "1 a finished collect: a1");
  }

  /** Adds lines, which are in round 1 unless they name a round. */
  private void add(String... lines) {
    for (String line : lines) {
      ledger.add(line.replaceFirst("^\\d+ \\w+ \\w+ \\w+(?=:|$)", "$0 in round 1"));
    }
  }

  private void completeCollect() {
    add("2 b finished collect: b1", "1 a begins process", "2 b begins process");
  }

  private void assertValid() {
    assertThat(ledger.violations()).isEmpty();
  }

  /** Asserts that the ledger is valid so far, and that one more line is a violation. */
  private void assertViolation(String line, String message) {
    assertValid();
    add(line);
    assertThat(ledger.violations()).singleElement().asString().contains(message);
  }

  @Test
  void aRestartedMemberMayRepeatItsCurrentPhase() {
    add("3 b registered", "3 b begins collect", "3 b finished collect", "1 a begins process");
    assertValid();
  }

  @Test
  void aPhaseMustNotBeginEarly() {
    assertViolation("1 a begins process", "before all");
  }

  @Test
  void aCompletedPhaseMustNotBeRepeated() {
    add("2 b finished collect", "1 a begins process", "3 b registered");
    assertViolation("3 b begins collect", "has completed");
  }

  @Test
  void workMustNotOutlastItsPhase() {
    add("2 b finished collect", "3 b registered", "3 b begins collect", "1 a begins process");
    assertViolation("3 b finished collect", "has completed");
  }

  @Test
  void aPhaseMustNotBeRepeatedWithoutARestart() {
    assertViolation("1 a begins collect", "repeats");
  }

  @Test
  void aLineMustHaveAKnownFormat() {
    assertViolation("1 a sees collect: everything", "not a line");
  }

  @Test
  void aProcessMustRegisterFirst() {
    assertViolation("3 b begins collect", "not registered");
  }

  @Test
  void membersMustSeeTheSamePayloads_evenIfBothWereProduced() {
    add("2 b finished collect: b1", "3 b registered", "3 b begins collect");
    add("3 b finished collect: b2", "1 a begins process", "3 b begins process");
    add("1 a sees process: collect {a=a1,b=b2}", "3 b sees process: collect {b=b2,a=a1}");
    assertViolation("3 b sees process: collect {a=a1,b=b1}", "differs");
  }

  @Test
  void aPayloadMustNotBeMissing() {
    completeCollect();
    assertViolation("1 a sees process: collect {a=a1}", "lacks the payload of b");
  }

  @Test
  void aPayloadMustComeFromItsMember() {
    completeCollect();
    assertViolation("1 a sees process: collect {a=a1,b=a1}", "b did not produce");
  }

  @Test
  void aPayloadMustNotComeFromAnEarlierRound() {
    completeCollect();
    add("1 a finished process", "2 b finished process");
    add("1 a begins publish", "2 b begins publish", "1 a finished publish", "2 b finished publish");
    add("1 a begins collect in round 2", "2 b begins collect in round 2");
    add("1 a sees collect in round 2: collect {a=a1,b=b1}");
    add("1 a sees collect in round 2: process {}");
    add("1 a finished collect in round 2: a2", "2 b finished collect in round 2");
    add("1 a begins process in round 2");
    assertViolation("1 a sees process in round 2: collect {a=a2,b=b1}", "b did not produce");
  }

  @Test
  void aCompletedPhaseMustHaveAResult() {
    completeCollect();
    add("1 a sees process: process nothing", "1 a sees process: publish nothing");
    assertViolation("1 a sees process: collect nothing", "has no result");
  }

  @Test
  void aPhaseMustHaveNoResultBeforeItCompletes() {
    assertViolation("2 b sees collect: collect {a=a1}", "never completed");
  }

  @Test
  void aMeetingMustWaitForTheWholePair() {
    completeCollect();
    add("1 a meets process");
    assertViolation("1 a met process: 1", "whole pair");
  }

  @Test
  void thePairMustMeetOncePerRound_evenIfThePhaseIsRepeated() {
    completeCollect();
    add("1 a meets process", "2 b meets process", "1 a met process: 1", "2 b met process: 1");
    add("3 b registered", "3 b begins process", "3 b meets process");
    assertViolation("3 b met process: 2", "exactly once");
  }

  @Test
  void aProcessFrozenWhileWorkingMayFinish_butNotBeginAnotherPhase() {
    add("2 b frozen", "3 b registered", "3 b begins collect", "3 b finished collect: b2");
    add("1 a begins process", "2 b finished collect: b1");
    assertViolation("2 b begins process", "replaced");
  }

  @Test
  void aProcessFrozenWhileWaitingMustNotBeginAnotherPhase() {
    add("1 a frozen", "2 b finished collect: b1", "2 b begins process", "3 a registered");
    assertViolation("1 a begins process", "replaced");
  }

  @Test
  void aProcessFrozenAfterItsLastCheckMayBeginOnePhase() {
    add("2 b finished collect: b1", "1 a frozen", "3 a registered", "3 a begins process");
    add("2 b begins process", "2 b finished process", "3 a finished process", "2 b begins publish");
    add("1 a begins process", "1 a finished process");
    assertViolation("1 a begins publish", "replaced");
  }

  @Test
  void aSuccessorReplacesAProcessThatWasNeverFrozen() {
    add("3 a registered", "2 b finished collect: b1");
    assertViolation("1 a begins process", "replaced");
  }

  @Test
  void aReplacedProcessMustNotReleaseTheTeam() {
    add("2 b frozen", "3 b registered", "3 b begins collect", "2 b finished collect: b1");
    assertViolation("1 a begins process", "before all");
  }

  @Test
  void aReplacedProcessMustNotDeliverAPayload() {
    add("2 b frozen", "3 b registered", "3 b begins collect", "3 b finished collect: b2");
    add("2 b finished collect: b1", "1 a begins process");
    assertViolation("1 a sees process: collect {a=a1,b=b1}", "b did not produce");
  }

  @Test
  void anArrivalThatWasUnderWayMayCompleteThePhaseThatTheSuccessorRepeats() {
    add("2 b finished collect: b1", "2 b frozen", "3 b registered", "3 b begins collect");
    add("1 a begins process", "1 a sees process: collect {a=a1,b=b1}", "3 b finished collect: b2");
    add("4 a registered", "4 a begins process");
    assertViolation("4 a finished collect: a2", "has completed");
  }

  @Test
  void onlyAReplacedProcessMayStop() {
    add("3 b registered", "2 b stops");
    assertViolation("1 a stops", "has not been replaced");
  }

  @Test
  void aLargerTeamMustWaitForItsNewMember() {
    add("team a,b,c", "3 a registered", "4 b registered", "4 b begins collect");
    add("4 b finished collect: b1");
    assertViolation("3 a begins process", "before all");
  }

  @Test
  void aNewMemberNeedsAPayloadOnlyOnceItHasJoined() {
    completeCollect();
    add("1 a finished process: a2", "team a,b,c", "3 b registered", "4 c registered");
    add("3 b begins process", "4 c begins process", "4 c sees process: collect {a=a1,b=b1}");
    add("3 b finished process: b2", "4 c finished process: c1", "4 c begins publish");
    assertViolation("4 c sees publish: process {a=a2,b=b2}", "lacks the payload of c");
  }

  @Test
  void aRemovedMemberNeedsAPayloadOnlyUntilItHasLeft() {
    completeCollect();
    add("1 a finished process: a2", "team a", "3 a registered", "3 a begins publish");
    add("3 a sees publish: process {a=a2}");
    assertViolation("3 a sees publish: collect {a=a1}", "lacks the payload of b");
  }
}
