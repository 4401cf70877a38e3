package io.agentsync.internal.diagnosis.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Aborted;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The grammar of causes, and the agents that they name. */
class CauseTextTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SILENT           | a is hanging. If so, restart it | a and b are hanging. If so, restart them",
        "FAILS_REPEATEDLY | restart it or remove it | restart them or remove them",
        "LEFT             | that it arrives | that they arrive",
        "NEVER_STARTED    | that a is running | that a and b are running",
      })
  void theAdviceAgreesWithTheNumberOfAgents(CauseKind kind, String singular, String plural) {
    assertThat(ended(cause(kind, "a")).advice().text()).contains(singular);
    assertThat(ended(cause(kind, "a", "b")).advice().text()).contains(plural);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "NEEDS_PERSON   | a needs input | a and b need input",
        "MISSPELT_AGENT | a may be a typo | a and b may be typos",
        "DIFFERENT_SETS | a was refused | a and b were refused",
        "GONE_ON        | a arrived earlier but is no | a and b arrived earlier but are no",
      })
  void theMessageAgreesWithTheNumberOfAgents(CauseKind kind, String singular, String plural) {
    assertThat(open(cause(kind, "a")).message()).startsWith(singular);
    assertThat(open(cause(kind, "a", "b")).message()).startsWith(plural);
  }

  @Test
  void agentsThatDidNotFitIntoTheRecordMakeThePlural() {
    CauseFacts shortened = cause(CauseKind.NEVER_STARTED, "a").with(Fact.MORE, 9);

    assertThat(ended(shortened).message())
        .hasToString("a and 9 more were never seen in this store");
  }

  @Test
  void aWaitAgreesWithTheNumberOfWaitingAgents() {
    List<Wait> waits =
        List.of(
            new Wait("p", Set.of("a"), Set.of("x")), new Wait("q", Set.of("b", "c"), Set.of("a")));

    assertThat(open(new CauseFacts(CauseKind.DIED, Set.of("x"), Map.of(), waits)).waits())
        .map(Text::toString)
        .containsExactly("a is waiting at p for x", "b and c are waiting at q for a");
  }

  @Test
  void theAdviceToStartTogetherDoesNotChainLists() {
    assertThat(ended(cause(CauseKind.GONE_ON, "a", "b")).advice().text())
        .startsWith("Start the agents closer together");
  }

  @Test
  void anEarlierTimeoutNamesTheAgentsThatWereMissing() {
    assertThat(open(earlierWait(SyncOutcome.TIMED_OUT)).evidence())
        .hasToString("a waited for b and c in generation 1 of p, which ended with TIMED_OUT");
  }

  @Test
  void anEarlierAbortIsNotBlamedOnTheAgentsThatWereMissing() {
    assertThat(open(earlierWait(SyncOutcome.ABORTED)).evidence())
        .hasToString("a waited in generation 1 of p, which ended with ABORTED");
  }

  @ParameterizedTest
  @CsvSource({"ops, Check with ops that", "agent-sync, Check that"})
  void onlyAPersonIsToBeAskedAboutAnAbort(String actor, String advice) {
    assertThat(ended(cause(CauseKind.ABORTED).with(Fact.NAME, actor)).advice().text())
        .startsWith(advice);
  }

  @ParameterizedTest
  @CsvSource({
    "-5, -2, a started 5s before this wait ended and was last seen 2s before the end",
    "-5, 0, a started 5s before this wait ended and was last seen at the end",
    "0, 1, a was last seen when this wait ended"
  })
  void theEvidenceSaysWhenALateAgentWasLastSeen(int started, int seen, String evidence) {
    CauseFacts late =
        cause(CauseKind.DEADLINE_PASSED, "a")
            .with(Fact.BEGAN, Instant.ofEpochSecond(started))
            .with(Fact.SINCE, Instant.ofEpochSecond(seen));

    assertThat(ended(late).evidence()).hasToString(evidence);
  }

  private static CauseFacts earlierWait(SyncOutcome outcome) {
    return cause(CauseKind.GONE_ON, "a").with(Fact.OUTCOME, outcome);
  }

  /** Returns a cause with no more facts than its kind needs. */
  private static CauseFacts cause(CauseKind kind, String... agents) {
    Map<Fact, String> facts =
        switch (kind) {
          case FAILS_REPEATEDLY -> Map.of(Fact.COUNT, "3");
          case MISSPELT_AGENT -> Map.of(Fact.NAME, "c");
          case DIFFERENT_SETS -> Map.of(Fact.NAMES, "a, b", Fact.TEAM, "a, c");
          case GONE_ON ->
              Map.of(
                  Fact.POINT,
                  "p",
                  Fact.GENERATION,
                  "1",
                  Fact.OUTCOME,
                  "TIMED_OUT",
                  Fact.NAMES,
                  "b, c");
          default -> Map.of();
        };
    return new CauseFacts(kind, Set.of(agents), facts, List.of());
  }

  @Test
  void anAttemptThatAReopeningHasEndedIsCalledReplaced() {
    RootCause root = RootCause.of(new Aborted(Optional.empty(), Optional.of("no lead")), Set.of());
    CauseText text =
        new CauseText(
            root,
            Severity.ERROR,
            Scope.ofJob("j"),
            Instant.EPOCH,
            CauseText.Occasion.EARLIER_ATTEMPT);

    assertThat(text.message()).hasToString("replaced by a new attempt");
  }

  private static CauseText open(CauseFacts cause) {
    return new CauseText(
        StoredReasons.read(cause),
        Severity.ERROR,
        Scope.NONE,
        Instant.EPOCH,
        CauseText.Occasion.OPEN_WAIT);
  }

  private static CauseText ended(CauseFacts cause) {
    return new CauseText(
        StoredReasons.read(cause),
        Severity.ERROR,
        Scope.NONE,
        Instant.EPOCH,
        CauseText.Occasion.ENDED_BARRIER);
  }
}
