package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOptions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agent a waits at p for either b or c, while b is waiting at another sync point. */
@Tag("needs-time")
class SpareAgentTest extends BlameTestBase {

  private static final List<String> AGENTS = List.of("a", "b", "c", "x");

  @BeforeEach
  void allAreRunning() {
    AGENTS.forEach(this::start);
  }

  private void aWaitsForEither(boolean quorum) {
    SyncOptions.Builder options = SyncOptions.builder().timeout(TIMEOUT);
    sync.arrive(
        "p", "a", Set.of("b", "c"), (quorum ? options.quorum(2) : options.atLeast(2)).build());
  }

  private void waits(String agent, String syncId, String other) {
    sync.arrive(
        syncId,
        agent,
        Set.of(other),
        SyncOptions.builder().timeout(TIMEOUT.multipliedBy(9)).build());
  }

  @Override
  Cause causeOfTimeout() {
    time.advance(TIMEOUT.minusSeconds(1));
    AGENTS.forEach(sync.registry()::heartbeat);
    return super.causeOfTimeout();
  }

  private List<Cause> causes() {
    return sync.diagnoseSyncIssues("p").causes();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whileTheWaitIsOpen_theChainBeginsWithTheWaitOfTheMissingAgent(boolean quorum) {
    waits("b", "q", "x");
    aWaitsForEither(quorum);

    assertThat(causes())
        .filteredOn(it -> it.agents().contains("b"))
        .flatExtracting(Cause::waits)
        .containsExactly("b is waiting at q for x", "a is waiting at p for b and c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whileTheWaitIsOpen_aDeathAtTheOtherSyncPointIsNoAlarmHere(boolean quorum) {
    waits("b", "q", "x");
    aWaitsForEither(quorum);
    exit("x", 1);

    assertThat(causes()).extracting(Cause::severity).containsOnly(Severity.INFO);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTimeoutHasTheCauseThatHeldUpTheMissingAgent(boolean quorum) {
    waits("b", "q", "x");
    aWaitsForEither(quorum);
    exit("x", 1);

    assertThat(causeOfTimeout())
        .returns(CauseKind.DIED, Cause::kind)
        .returns(Set.of("x"), Cause::agents);
  }

  @Test
  void aFaultOfAnotherMissingAgentComesFirst() {
    waits("b", "q", "x");
    aWaitsForEither(true);
    exit("x", 1);
    exit("c", 1);

    assertThat(causeOfTimeout().agents()).containsExactly("c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCycleThatTheThirdAgentCouldHaveResolvedIsNoDeadlock(boolean quorum) {
    waits("b", "q", "a");
    aWaitsForEither(quorum);

    assertThat(causeOfTimeout().kind()).isEqualTo(CauseKind.DEADLINE_PASSED);
  }

  @Test
  void aCycleThatADeadlineResolvesIsNoDeadlock() {
    SyncOptions two = SyncOptions.builder().timeout(TIMEOUT.multipliedBy(9)).atLeast(2).build();
    List.of("b", "c").forEach(it -> sync.arrive("q", it, Set.of("a", "b", "c"), two));
    aWaitsForEither(false);

    assertThat(causeOfTimeout().kind()).isEqualTo(CauseKind.DEADLINE_PASSED);
  }

  @Test
  void whatHoldsUpAnAgentIsNotTheCauseIfThatAgentWouldNotHaveBeenEnough() {
    start("d");
    waits("b", "q", "x");
    sync.arrive(
        "p", "a", Set.of("b", "c", "d"), SyncOptions.builder().timeout(TIMEOUT).quorum(3).build());
    exit("x", 1);

    assertThat(causeOfTimeout().agents()).doesNotContain("x");
  }

  @Test
  void inACycleTheAdviceIsAboutTheOrderOfTheWaits() {
    waits("b", "q", "a");
    aWaitsForEither(true);

    assertThat(advice(causeOfTimeout()))
        .startsWith("If the wait at q was holding up b, check the order of the waits, also in a.");
  }
}
