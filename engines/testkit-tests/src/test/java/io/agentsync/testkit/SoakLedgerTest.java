package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The soak test's ledger notices each kind of violation. */
class SoakLedgerTest {

  /** Adds lines of round 1, after a has finished collect and b has begun it. */
  private static List<String> violations(String... lines) {
    SoakLedger ledger = new SoakLedger(List.of("a", "b"));
    Stream.concat(
            Stream.of("1 a begins collect", "2 b begins collect", "1 a finished collect"),
            Stream.of(lines))
        .forEach(line -> ledger.add(line + " in round 1"));
    return ledger.violations();
  }

  @Test
  void aRestartedMemberMayRepeatItsCurrentPhase() {
    assertThat(violations("3 b begins collect", "3 b finished collect", "1 a begins process"))
        .isEmpty();
  }

  @Test
  void aPhaseMustNotBeginEarly() {
    assertThat(violations("1 a begins process")).singleElement().asString().contains("before all");
  }

  @Test
  void aCompletedPhaseMustNotBeRepeated() {
    assertThat(violations("2 b finished collect", "1 a begins process", "3 b begins collect"))
        .singleElement()
        .asString()
        .contains("has completed");
  }

  @Test
  void workMustNotOutlastItsPhase() {
    assertThat(
            violations(
                "2 b finished collect",
                "3 b begins collect",
                "1 a begins process",
                "3 b finished collect"))
        .singleElement()
        .asString()
        .contains("has completed");
  }

  @Test
  void aPhaseMustNotBeRepeatedWithoutARestart() {
    assertThat(violations("1 a begins collect")).singleElement().asString().contains("repeats");
  }
}
