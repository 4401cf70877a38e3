package io.agentsync.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.admin.KnownProblems.Change;
import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.admin.KnownProblems.Delays;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Incident.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KnownProblemsTest {

  private static final Instant START = Instant.parse("2026-01-01T22:00:00Z");

  private final KnownProblems known =
      new KnownProblems(
          new Delays(
              Duration.ofHours(12), Duration.ZERO, Duration.ofHours(1), Duration.ofMinutes(1)),
          Map.of());
  private Instant now = START;

  private static Current waiting(Severity severity, Set<String> agents, String... places) {
    return new Current(
        places[0],
        Set.of(places),
        severity,
        agents,
        List.of(),
        Optional.empty(),
        "2 agents wait",
        false);
  }

  private Current failed(String... places) {
    return new Current(
        places[0],
        Set.of(places),
        Severity.ERROR,
        Set.of("b"),
        List.of(),
        Optional.of(now),
        "timed out",
        false);
  }

  /** Looks every ten minutes, and returns at which looks a problem began or ended. */
  private List<String> told(int checks, IntPredicate isThere) {
    List<String> told = new ArrayList<>();
    for (int check = 0; check < checks; check++) {
      if (isThere.test(check) && known.add(failed("p"), now) == Change.NEW) {
        told.add("new " + check);
      }
      if (!known.finish(now).isEmpty()) {
        told.add("ended " + check);
      }
      now = now.plus(Duration.ofMinutes(10));
    }
    return told;
  }

  @Test
  void aProblemIsNewOnce_andEndsOnce() {
    assertThat(told(60, check -> check > 2 && check < 50)).containsExactly("new 3", "ended 50");
  }

  @Test
  void whatFailsEveryNightIsNewEveryNight() {
    assertThat(known.add(failed("p"), now)).isEqualTo(Change.NEW);
    now = now.plus(Duration.ofDays(1));
    assertThat(known.add(failed("p"), now)).isEqualTo(Change.NEW);
  }

  @Test
  void whatComesAndGoesIsToldTwice_andThenAfterAnHourWithoutIt() {
    assertThat(told(60, check -> check < 40 && check % 2 == 0))
        .containsExactly("new 0", "ended 1", "new 2", "ended 44");
  }

  @Test
  void aWaitThatHoldsUpMoreSyncPointsIsTheSameProblem() {
    assertThat(known.add(waiting(Severity.ERROR, Set.of("b"), "p"), now)).isEqualTo(Change.NEW);
    assertThat(known.add(waiting(Severity.ERROR, Set.of("b"), "a", "p"), now))
        .isEqualTo(Change.NONE);
  }

  @Test
  void eachFailedSyncPointIsAProblem() {
    assertThat(known.add(failed("p"), now)).isEqualTo(Change.NEW);
    assertThat(known.add(failed("a", "p"), now)).isEqualTo(Change.NEW);
    assertThat(known.add(failed("p"), now)).isEqualTo(Change.NONE);
  }

  @Test
  void aWarningThatBecomesAnErrorIsWorse() {
    known.add(waiting(Severity.WARNING, Set.of("b"), "p"), now);

    assertThat(known.add(waiting(Severity.ERROR, Set.of("b"), "p"), now)).isEqualTo(Change.WORSE);
    assertThat(known.add(waiting(Severity.WARNING, Set.of("b"), "p"), now)).isEqualTo(Change.NONE);
    assertThat(known.add(waiting(Severity.ERROR, Set.of("b"), "p"), now)).isEqualTo(Change.NONE);
  }

  @Test
  void anotherMissingAgentIsNew_oneLessIsNot() {
    assertThat(known.add(waiting(Severity.ERROR, Set.of("b", "c"), "p"), now))
        .isEqualTo(Change.NEW);
    assertThat(known.add(waiting(Severity.ERROR, Set.of("c"), "p"), now)).isEqualTo(Change.NONE);
    assertThat(known.add(waiting(Severity.ERROR, Set.of("d"), "p"), now)).isEqualTo(Change.NEW);
  }

  private boolean isNew(String place, Condition condition, String error) {
    List<AgentFingerprint> b =
        List.of(new AgentFingerprint("agent b", condition, "wait", error, Optional.empty()));
    return known.add(
            new Current(
                place, Set.of(place), Severity.ERROR, Set.of("b"), b, Optional.empty(), "b", false),
            now)
        == Change.NEW;
  }

  @Test
  void eachErrorIsNewOnce() {
    assertThat(Stream.of("401", "", "503", "401").map(it -> isNew("p", Condition.CRASHED, it)))
        .containsExactly(true, false, true, false);
  }

  @Test
  void aLateAgentThatTurnsOutToBeStuckIsTheSameProblem_butItsCrashIsNew() {
    assertThat(
            Stream.of(Condition.MISSING, Condition.STUCK, Condition.CRASHED)
                .map(it -> isNew("p", it, "")))
        .containsExactly(true, false, true);
  }

  @Test
  void aProblemThatMovesWithItsAgentIsNeitherNewNorOver() {
    isNew("p", Condition.CRASHED, "");
    known.finish(now);

    assertThat(isNew("q", Condition.CRASHED, "")).isFalse();
    assertThat(known.finish(now)).isEmpty();
  }

  @Test
  void aProblemThatWasSavedWithoutFingerprintsTakesOnThoseOfTheNextCheck() {
    known.add(waiting(Severity.ERROR, Set.of("b"), "p"), now);

    assertThat(Stream.of("401", "503").map(it -> isNew("p", Condition.CRASHED, it)))
        .containsExactly(false, true);
  }

  @Test
  void whatIsKeptHasNotEnded() {
    assertThat(known.add(failed("p"), now)).isEqualTo(Change.NEW);
    known.finish(now);
    known.keep("p"::equals, now);
    assertThat(known.finish(now)).isEmpty();
    assertThat(known.finish(now)).containsOnlyKeys("p");
  }

  @Test
  void aWarningAtTheSamePlaceDoesNotMakeAnErrorNewAgain() {
    Current error = waiting(Severity.ERROR, Set.of("a"), "p");
    known.add(error, now);
    known.add(waiting(Severity.WARNING, Set.of("b"), "p"), now);
    known.finish(now);

    assertThat(known.add(error, now)).isEqualTo(Change.NONE);
  }
}
