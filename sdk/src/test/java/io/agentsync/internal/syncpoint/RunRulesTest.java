package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.arrival;
import static io.agentsync.internal.syncpoint.TestRecords.at;
import static io.agentsync.internal.syncpoint.TestRecords.done;
import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs remember completed generations, so that a restarted agent can repeat its steps (SP-4). */
class RunRulesTest {

  private static final Spec AB = spec("a", "b");
  private static final Spec A = spec("a");

  private final TestRecords records = new TestRecords();

  @Test
  void sp04_aRestartedAgentGetsTheCompletedGenerationsInOrder() {
    completed(1).failed(2).completed(3);

    SyncResult first = done(find(0));
    assertThat(first.generation()).isEqualTo(1);
    assertThat(first.late()).isTrue();
    SyncResult second = done(find(1));
    assertThat(second.generation()).isEqualTo(3);
    assertThat(second.reason().orElseThrow()).contains("missed generation 2");
    assertThat(arrival(find(3)).generation()).isEqualTo(4);
  }

  @Test
  void sp04_aRestartedAgentGetsCompletedGenerationsFromTheHistory() {
    completed(1).failed(2).completed(3);
    TestRecords after = closed(3);

    assertThat(next(call(0, Optional.empty()), after)).isInstanceOf(Step.Recall.class);
    recall(after);
    assertThat(done(next(call(0, Optional.empty()), after)).generation()).isEqualTo(1);
    assertThat(done(next(call(1, Optional.empty()), after)).generation()).isEqualTo(3);
    assertThat(arrival(next(call(3, Optional.empty()), after)).generation()).isEqualTo(4);
  }

  @Test
  void sp04_aLaterGenerationDoesNotReplaceAPrunedOne() {
    completed(1).completed(2).completed(3);
    TestRecords after = closed(3);
    after
        .point()
        .oldOutcomes()
        .recall(List.of(EndedGeneration.of(records.generation(3))), Head.FIRST);

    assertThat(arrival(next(call(0, Optional.empty()), after)).generation()).isEqualTo(4);
    assertThat(done(next(call(2, Optional.empty()), after)).generation()).isEqualTo(3);
  }

  @Test
  void sp04_aNamedRoundReturnsItsOutcomeAgain() {
    completed(1).failed(2).completed(3);

    assertThat(done(named(1, 3)).generation()).isEqualTo(1);
    SyncResult second = done(named(2, 0));
    assertThat(second.generation()).isEqualTo(3);
    assertThat(second.reason().orElseThrow()).contains("missed generation 2");
    assertThat(arrival(named(3, 0)).generation()).isEqualTo(4);
  }

  @Test
  void sp04_theHistoryIsReadForAnOldRoundOnly() {
    completed(1).failed(2).completed(3);
    TestRecords after = closed(3);

    assertThat(arrival(next(call(0, Optional.of(3)), after)).generation()).isEqualTo(4);
    assertThat(next(call(0, Optional.of(2)), after)).isInstanceOf(Step.Recall.class);
    recall(after);
    after.arrive("a4", 4, "a", AB).arriveLike("b4", 4, "b", "a4");
    assertThat(done(next(call(0, Optional.of(1)), after)).generation()).isEqualTo(1);
    assertThat(done(next(call(0, Optional.of(2)), after)).generation()).isEqualTo(3);
    assertThat(done(next(call(0, Optional.of(3)), after)).generation()).isEqualTo(4);
  }

  @Test
  void sp04_theHistoryIsReadBackToTheFailuresBeforeAnOldRound() {
    TestRecords second = failed(1).closed(1);
    second.arrive("a2", 2, "a", AB).arriveLike("b2", 2, "b", "a2").removed("r2", 2, "a2", false);
    TestRecords third = new TestRecords(second.point().successor());
    RemovedGenerations newest = new RemovedGenerations();
    newest.add(second.point());
    third.point().oldOutcomes().recall(newest.generations(), newest.oldest().orElseThrow());

    assertThat(next(call(0, Optional.of(1)), third)).isInstanceOf(Step.Recall.class);
  }

  @Test
  void sp04_aRoundThatCannotBeginYetIsRefused() {
    completed(1);

    assertThatThrownBy(() -> named(3, 0))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("Specify round 2");
  }

  @Test
  void sp04_aPrunedRoundIsRefused() {
    completed(1).completed(2);
    TestRecords after = closed(2);
    after
        .point()
        .oldOutcomes()
        .recall(List.of(EndedGeneration.of(records.generation(2))), Head.FIRST);

    assertThat(done(next(call(0, Optional.of(2)), after)).generation()).isEqualTo(2);
    assertThatThrownBy(() -> next(call(0, Optional.of(1)), after))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("30 days");
  }

  @Test
  void sp04_aRoundOfOtherAgentsIsAMismatch() {
    records.arrive("x1", 1, "x", spec("x"));
    completed(2);

    assertThat(done(named(1, 0)).outcome()).isEqualTo(SyncOutcome.MISMATCH);
    assertThat(done(find(0)).generation()).isEqualTo(2);
  }

  @Test
  void sp04_aSingleAgentHasRoundsToo() {
    records.arrive("a1", 1, "a", A).arrive("a2", 2, "a", A);

    assertThat(done(named(2, 0)).generation()).isEqualTo(2);
  }

  private RunRulesTest completed(int number) {
    records
        .arrive("a" + number, number, "a", AB)
        .arriveLike("b" + number, number, "b", "a" + number);
    return this;
  }

  private RunRulesTest failed(int number) {
    records.arrive("a" + number, number, "a", AB).abort("x" + number, number, "a" + number);
    return this;
  }

  private TestRecords closed(int newest) {
    records.removed("r", newest, "a" + newest, false);
    return new TestRecords(records.point().successor());
  }

  private void recall(TestRecords after) {
    RemovedGenerations past = new RemovedGenerations();
    past.add(records.point());
    after.point().oldOutcomes().recall(past.generations(), Head.FIRST);
  }

  private Step<SyncResult> find(long received) {
    return next(call(received, Optional.empty()), records);
  }

  private Step<SyncResult> named(int round, long received) {
    return next(call(received, Optional.of(round)), records);
  }

  /** A call of a session that began after all generations had ended. */
  private static JoinRequest call(long received, Optional<Integer> round) {
    Optional<Spec> view = Optional.of(AB);
    return new JoinRequest(
        "p",
        "there",
        "a",
        Optional.of("s"),
        round.isPresent()
            ? new NamedRound(round.get(), received)
            : new SinceAgentBegan(at(99), received, true),
        view,
        Optional.empty(),
        Optional.empty(),
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN);
  }

  /** Returns the next step; reads a generation again if the call asks for it. */
  private Step<SyncResult> next(JoinRequest request, TestRecords here) {
    Step<SyncResult> step = new FindGeneration(request).next(here.point(), at(100), "y");
    if (step instanceof Step.ReadAgain<SyncResult> again) {
      here.point().oldOutcomes().remember(records.generation(again.generation().number()));
      return again.then().next(here.point(), at(100), "y");
    }
    return step;
  }
}
