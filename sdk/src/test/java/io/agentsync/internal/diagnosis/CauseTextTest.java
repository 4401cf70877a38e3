package io.agentsync.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
        "FAILS_REPEATEDLY | Restart it or remove it | Restart them or remove them",
        "LEFT             | that it arrives | that they arrive",
        "NEVER_STARTED    | if a is already running | if they are already running",
      })
  void theAdviceAgreesWithTheNumberOfAgents(CauseKind kind, String singular, String plural) {
    assertThat(ended(cause(kind, "a")).advice()).contains(singular);
    assertThat(ended(cause(kind, "a", "b")).advice()).contains(plural);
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

    assertThat(ended(shortened).message()).isEqualTo("a and 9 more were never seen in this store");
  }

  @Test
  void aWaitAgreesWithTheNumberOfWaitingAgents() {
    List<Wait> waits =
        List.of(
            new Wait("p", Set.of("a"), Set.of("x")), new Wait("q", Set.of("b", "c"), Set.of("a")));

    assertThat(open(cause(CauseKind.DIED).about(Set.of("x"), waits)).waits())
        .containsExactly("a is waiting at p for x", "b and c are waiting at q for a");
  }

  @Test
  void theAdviceToStartTogetherDoesNotChainLists() {
    assertThat(ended(cause(CauseKind.GONE_ON, "a", "b")).advice())
        .startsWith("Start the agents closer together");
  }

  @Test
  void anEarlierTimeoutNamesTheAgentsThatWereMissing() {
    assertThat(open(earlierWait(SyncOutcome.TIMED_OUT)).evidence())
        .isEqualTo("a waited for b and c in generation 1 of p, which ended with TIMED_OUT");
  }

  @Test
  void anEarlierAbortIsNotBlamedOnTheAgentsThatWereMissing() {
    assertThat(open(earlierWait(SyncOutcome.ABORTED)).evidence())
        .isEqualTo("a waited in generation 1 of p, which ended with ABORTED");
  }

  @ParameterizedTest
  @CsvSource({"ops, Check with ops that", "agent-sync, Check that"})
  void onlyAPersonIsToBeAskedAboutAnAbort(String actor, String advice) {
    assertThat(ended(cause(CauseKind.ABORTED).with(Fact.NAME, actor)).advice()).startsWith(advice);
  }

  @ParameterizedTest
  @CsvSource({
    "PT0S, 0s",
    "PT0.5004S, 500ms",
    "PT5.9S, 5s",
    "PT3M30.2S, 3m30s",
    "PT5M, 5m",
    "PT2H5M59S, 2h5m",
    "P7DT59M, 7d",
    "PT-5S, 5s"
  })
  void aDurationHasItsTwoLargestUnitsInTheFormatOfOptions(Duration duration, String text) {
    assertThat(Phrases.time(duration)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"1, 1 record", "2, 2 records"})
  void aNounAgreesWithItsCount(int count, String text) {
    assertThat(Phrases.count(count, "record")).isEqualTo(text);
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

    assertThat(ended(late).evidence()).isEqualTo(evidence);
  }

  private static CauseFacts earlierWait(SyncOutcome outcome) {
    return cause(CauseKind.GONE_ON, "a")
        .with(Fact.POINT, "p")
        .with(Fact.GENERATION, 1)
        .with(Fact.OUTCOME, outcome)
        .with(Fact.NAMES, List.of("b", "c"));
  }

  private static CauseFacts cause(CauseKind kind, String... agents) {
    return CauseFacts.of(kind, Set.of(agents));
  }

  private static CauseText open(CauseFacts cause) {
    return new CauseText(cause, Severity.ERROR, Optional.empty(), Instant.EPOCH, false);
  }

  private static CauseText ended(CauseFacts cause) {
    return new CauseText(cause, Severity.ERROR, Optional.empty(), Instant.EPOCH, true);
  }
}
