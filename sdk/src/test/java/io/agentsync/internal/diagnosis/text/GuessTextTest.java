package io.agentsync.internal.diagnosis.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Unexamined;
import io.agentsync.internal.diagnosis.text.CauseText.Occasion;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A guess is worded as one, and a fact is not. */
class GuessTextTest {

  private static final String EXAMPLES =
      "io.agentsync.internal.diagnosis.reason.StoredReasonsTest#examples";

  /** A deadline that is near is a fact, and what it leads to lies in the future. */
  private static final String HEDGED = "(?s).*\\b(may (?!miss the deadline)|possibl).*";

  @ParameterizedTest
  @MethodSource(EXAMPLES)
  void aReasonIsHedgedIfAndOnlyIfItDeclaresAGuess(Reason reason) {
    RootCause cause = RootCause.of(reason, Set.of("a"));

    for (Occasion occasion : Occasion.values()) {
      assertThat(claims(cause, occasion).matches(HEDGED))
          .as(claims(cause, occasion))
          .isEqualTo(cause.guess().isPresent());
    }
  }

  @ParameterizedTest
  @MethodSource(EXAMPLES)
  void theAdviceForAGuessIsACheckOrHasACondition(Reason reason) {
    RootCause cause = RootCause.of(reason, Set.of("a"));
    String advice = text(cause, Occasion.OPEN_WAIT).advice().text().toString();

    assertThat(cause.guess().isEmpty() || advice.matches("|(If|Unless|Check|Make sure) .*"))
        .as(advice)
        .isTrue();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TYPO")
  void aHintFollowsTheFact(Guess.Kind kind) {
    RootCause cause = RootCause.of(new Unexamined("p"), Set.of("a")).hinting(kind.about("b"));

    assertThat(claims(cause, Occasion.ENDED_BARRIER))
        .startsWith("a did not arrive in time")
        .matches(HEDGED);
  }

  @Test
  void aGuessAboutAFailureNamesItsAgent() {
    RootCause cause = withTwoFailures().hinting(Guess.Kind.PASSED_ON.about("b"));

    assertThat(claims(cause, Occasion.ENDED_BARRIER)).contains("c died; the failure of b may be");
  }

  @Test
  void anyOtherGuessComesBeforeTheFailures() {
    RootCause cause = withTwoFailures().hinting(Guess.Kind.TYPO_IN_WORKER.about(""));

    assertThat(claims(cause, Occasion.ENDED_BARRIER)).endsWith("may be a typo; b died; c died");
  }

  private static RootCause withTwoFailures() {
    return RootCause.of(new Unexamined("p"), Set.of("a"))
        .withFailures(Optional.of(Text.of("b died; c died")));
  }

  private static String claims(RootCause cause, Occasion occasion) {
    CauseText text = text(cause, occasion);
    return text.message() + ": " + text.evidence();
  }

  private static CauseText text(RootCause cause, Occasion occasion) {
    return new CauseText(cause, Severity.ERROR, Scope.NONE, Instant.EPOCH, occasion);
  }
}
