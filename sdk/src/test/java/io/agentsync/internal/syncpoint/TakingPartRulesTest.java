package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.arrival;
import static io.agentsync.internal.syncpoint.TestRecords.at;
import static io.agentsync.internal.syncpoint.TestRecords.call;
import static io.agentsync.internal.syncpoint.TestRecords.done;
import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncPoint.ArrivalFate;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.UnknownSyncPointException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How a call finds its generation, and which result it gets (SP-1 to SP-6). */
class TakingPartRulesTest {

  private static final Spec AB = spec("a", "b");
  private static final Spec ABC = spec("a", "b", "c");
  private static final Moment ELSEWHERE = new Moment(Instant.EPOCH, Optional.empty(), 0);

  private final TestRecords records = new TestRecords();

  @Test
  void sp01_theCallerBelongsToItsOwnSet() {
    Spec view = Spec.viewOf("a", Set.of("b"), CompletionRule.ALL, TestRecords.TIMEOUT);

    assertThat(view.required()).containsExactly("a", "b");
  }

  @Test
  void sp01_anEmptySetIsRefused() {
    assertThatThrownBy(() -> Spec.viewOf("a", Set.of(), CompletionRule.ALL, TestRecords.TIMEOUT))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("empty");
  }

  @Test
  void sp02_aCallerMayExpectFewerAgents_butNotMore() {
    records.arrive("a1", 1, "a", AB).arrive("b1", 1, "b", spec("b")).arrive("x", 2, "c", ABC);
    assertThat(records.generation(1).end().orElseThrow().outcome())
        .isEqualTo(SyncOutcome.COMPLETED);

    TestRecords other = new TestRecords().arrive("a1", 1, "a", AB).arrive("b1", 1, "b", ABC);
    assertThat(other.point().fate("b1", 1)).isEqualTo(ArrivalFate.MISMATCHED);
    assertThat(other.generation(1).open()).isTrue();
    assertThat(other.generation(1).mismatches())
        .singleElement()
        .satisfies(m -> assertThat(m.expected()).containsExactly("a", "b", "c"));
  }

  @Test
  void sp02_aMismatchNamesBothSetsOfAgents() {
    records.arrive("a1", 1, "a", AB);
    Step<SyncResult> step = find("b", 0, Optional.of(ABC));

    assertThat(step).isInstanceOf(Step.Append.class);
    Step.Append<SyncResult> append = (Step.Append<SyncResult>) step;
    assertThat(append.record()).isInstanceOf(Mismatch.class);
    records.add(append.record());
    SyncResult result = done(append.then().next(records.point(), records.now(), "y"));
    assertThat(result.outcome()).isEqualTo(SyncOutcome.MISMATCH);
    assertThat(result.reason().orElseThrow()).contains("{a, b, c}").contains("{a, b}");
    // The same call again needs no second record.
    assertThat(find("b", 0, Optional.of(ABC))).isInstanceOf(Step.Done.class);
  }

  @Test
  void sp02_anAgentThatIsNotRequiredGetsAMismatch() {
    records.arrive("a1", 1, "a", AB).arriveLike("c1", 1, "c", "a1");

    assertThat(records.point().fate("c1", 1)).isEqualTo(ArrivalFate.MISMATCHED);
  }

  @Test
  void sp02_aDeclaredSpecBindsLaterGenerations() {
    records.declare("d1", 1, ABC).force("f", 1, "d1").arrive("a2", 2, "a", AB);

    assertThat(records.generation(2).spec()).isEqualTo(ABC);
    records.force("f2", 2, "a2").declare("d3", 3, AB);
    assertThat(records.point().boundSpec()).contains(AB);
  }

  @Test
  void sp02_joiningTakesTheNewestSpecAsItIs() {
    records.arrive("a1", 1, "a", AB).arrive("b1", 1, "b", AB);

    assertThat(arrival(find("a", 1, Optional.empty())).view().like()).contains("a1");
  }

  @Test
  void sp02_joiningAnUnknownSyncPointIsRefused() {
    assertThatThrownBy(() -> find("a", 0, Optional.empty()))
        .isInstanceOf(UnknownSyncPointException.class)
        .hasMessageContaining("there");
  }

  @Test
  void sp03_aCallArrivesInTheOpenGeneration_orOpensTheNext() {
    assertThat(arrival(find("a", 0, Optional.of(AB))).generation()).isEqualTo(1);
    records.arrive("a1", 1, "a", AB);
    assertThat(arrival(find("b", 0, Optional.of(AB))).generation()).isEqualTo(1);
    records.arrive("b1", 1, "b", AB);
    assertThat(arrival(find("a", 1, Optional.of(AB))).generation()).isEqualTo(2);
  }

  @Test
  void sp03_aGenerationThatCompletedWithoutTheAgentIsReturnedAsLate() {
    records.arrive("a1", 1, "a", AB).force("f", 1, "a1");

    SyncResult result = done(find("b", 0, Optional.of(AB)));
    assertThat(result.late()).isTrue();
    assertThat(result.outcome()).isEqualTo(SyncOutcome.FORCED);
    assertThat(result.missing()).containsExactly("b");
  }

  @Test
  void sp03_onAnotherMachineAGenerationAfterTheLastReceivedOneIsReturnedAsLate() {
    records.arrive("a1", 1, "a", AB).arriveLike("b1", 1, "b", "a1");
    records.arrive("a2", 2, "a", AB).force("f", 2, "a2");

    assertThat(done(findFromElsewhere("b", 1)).generation()).isEqualTo(2);
  }

  @Test
  void sp03_onAnotherMachineAGenerationFromBeforeTheSessionIsSkipped() {
    records.arrive("a1", 1, "a", AB).force("f", 1, "a1");

    assertThat(arrival(findFromElsewhere("b", 0)).generation()).isEqualTo(2);
  }

  @Test
  void sp03_onAnotherMachineAGenerationWithAnArrivalOfTheSessionIsReturnedAsLate() {
    records.add(
        new Arrive(
            "b1",
            1,
            "b",
            Optional.of("s-b"),
            ExpectedSpec.of(AB),
            Optional.empty(),
            Optional.empty(),
            ArrivalStatus.OK,
            Optional.empty(),
            false,
            Membership.NONE,
            Caller.UNKNOWN,
            ELSEWHERE));
    records.arriveLike("a1", 1, "a", "b1");

    assertThat(done(findFromElsewhere("b", 0)).generation()).isEqualTo(1);
  }

  @Test
  void sp03_aGenerationFromBeforeTheAgentBeganAnewIsSkipped() {
    records.arrive("b1", 1, "b", AB);
    records.add(
        new Force(
            "f",
            1,
            "b1",
            "operator",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            ELSEWHERE));

    assertThat(done(next(new FindGeneration(call("b", 0, Optional.of(AB), at(0))), records)).late())
        .isTrue();
    assertThat(arrival(next(new FindGeneration(call("b", 0, Optional.of(AB), at(2))), records)))
        .extracting(Arrive::generation)
        .isEqualTo(2L);
  }

  @Test
  void sp03_aGenerationThatFailedWithoutTheAgentIsSkipped_andMentioned() {
    records.arrive("a1", 1, "a", AB).abort("x", 1, "a1");

    Step.Append<SyncResult> step = (Step.Append<SyncResult>) find("b", 0, Optional.of(AB));
    Arrive arrival = arrival(step);
    assertThat(arrival.generation()).isEqualTo(2);
    records.add(arrival).arriveLike("a2", 2, "a", arrival.op());
    SyncResult result = done(step.then().next(records.point(), records.now(), "y"));
    assertThat(result.reason().orElseThrow()).contains("missed generation 1").contains("ABORTED");
  }

  @Test
  void sp03_aGenerationFromBeforeTheSessionIsSkipped() {
    records.arrive("a1", 1, "a", AB).force("f", 1, "a1");
    JoinRequest young = call("b", 0, Optional.of(AB), at(100));

    assertThat(arrival(new FindGeneration(young).next(records.point(), at(101), "y")).generation())
        .isEqualTo(2);
  }

  @Test
  void sp03_aGenerationWithAClockThatCannotBeComparedIsSkipped() {
    records.arrive("a1", 1, "a", AB).force("f", 1, "a1");
    Moment elsewhere =
        new Moment(Instant.EPOCH, Optional.of(new Domain("boot-2", Optional.empty())), 0);
    JoinRequest request = call("b", 0, Optional.of(AB), elsewhere);

    assertThat(arrival(new FindGeneration(request).next(records.point(), at(9), "y")).generation())
        .isEqualTo(2);
  }

  @Test
  void sp03_anAgentReceivesAnOutcomeOnce() {
    records.arrive("a1", 1, "a", AB).force("f", 1, "a1");

    assertThat(arrival(find("b", 1, Optional.of(AB))).generation()).isEqualTo(2);
  }

  @Test
  void sp03_aGenerationOfOtherAgentsIsSkipped() {
    records.arrive("c1", 1, "c", spec("c"));

    assertThat(arrival(find("a", 0, Optional.of(AB))).generation()).isEqualTo(2);
  }

  @Test
  void sp03_aGenerationInAnArchivedJournalIsReturnedAsLate() {
    TestRecords before = new TestRecords().arrive("a1", 1, "a", AB).force("f", 1, "a1");
    TestRecords after = following(before.removed("r", 1, "a1", true));
    FindGeneration finding = new FindGeneration(call("b", 0, Optional.of(AB), at(0)));

    assertThat(next(finding, after)).isEqualTo(new Step.Recall<>(finding));
    after.point().oldOutcomes().recall(pastOf(before), Head.FIRST);
    EndedGeneration ended = EndedGeneration.of(before.generation(1));
    assertThat(next(finding, after)).isEqualTo(new Step.ReadAgain<>(ended, finding));
    after.point().oldOutcomes().remember(before.generation(1));
    SyncResult result = done(next(finding, after));
    assertThat(result.late()).isTrue();
    assertThat(result.outcome()).isEqualTo(SyncOutcome.FORCED);
    assertThat(result.arrived()).containsExactly("a");
    assertThat(result.missing()).containsExactly("b");
  }

  @Test
  void sp03_aFailedGenerationInAnArchivedJournalIsMentioned() {
    TestRecords before = new TestRecords().arrive("a1", 1, "a", AB).abort("x", 1, "a1");
    TestRecords after = following(before.removed("r", 1, "a1", false));
    after.point().oldOutcomes().recall(pastOf(before), Head.FIRST);

    Step.Append<SyncResult> step =
        (Step.Append<SyncResult>)
            next(new FindGeneration(call("b", 0, Optional.of(AB), at(0))), after);
    after.add(step.record()).arriveLike("a2", 2, "a", arrival(step).op());
    assertThat(done(next(step.then(), after)).reason().orElseThrow())
        .contains("missed generation 1");
  }

  @Test
  void sp03_theHistoryIsNotReadIfTheAgentHasMissedNothing() {
    TestRecords before = new TestRecords().arrive("a1", 1, "a", AB).force("f", 1, "a1");
    TestRecords after = following(before.removed("r", 1, "a1", false));
    JoinRequest received = call("b", 1, Optional.of(AB), at(0));
    JoinRequest young = call("b", 0, Optional.of(AB), at(8));

    assertThat(arrival(next(new FindGeneration(received), after)).generation()).isEqualTo(2);
    assertThat(arrival(next(new FindGeneration(young), after)).generation()).isEqualTo(2);
  }

  @Test
  void sp03_aPrunedGenerationIsSkipped() {
    TestRecords before = new TestRecords().arrive("a1", 1, "a", AB).force("f", 1, "a1");
    TestRecords after = following(before.removed("r", 1, "a1", false));
    after.point().oldOutcomes().recall(List.of(), Head.FIRST);

    JoinRequest request = call("b", 0, Optional.of(AB), at(0));
    assertThat(arrival(next(new FindGeneration(request), after)).generation()).isEqualTo(2);
  }

  @Test
  void sp03_aWaitingCallGetsItsOutcomeFromAnArchivedJournal() {
    JoinOperation restarted = waitingAlone();
    records.abort("x", 1, "op-a").removed("r", 1, "op-a", false);
    TestRecords after = following(records);

    assertThat(next(restarted, after)).isInstanceOf(Step.Recall.class);
    after.point().oldOutcomes().recall(pastOf(records), Head.FIRST);
    assertThat(next(restarted, after)).isInstanceOf(Step.ReadAgain.class);
    after.point().oldOutcomes().remember(records.generation(1));
    SyncResult result = done(next(restarted, after));
    assertThat(result.outcome()).isEqualTo(SyncOutcome.ABORTED);
    assertThat(result.late()).isFalse();
    assertThat(done(next(restarted.givenUp(), after))).isEqualTo(result);
  }

  @Test
  void sp03_aWaitingCallArrivesAgainIfItsJournalIsLost() {
    JoinOperation restarted = waitingAlone();
    TestRecords empty = new TestRecords();

    assertThat(arrival(next(restarted, empty)).generation()).isEqualTo(1);
    assertThat(done(next(restarted.givenUp(), empty)).outcome()).isEqualTo(SyncOutcome.WITHDRAWN);
  }

  @Test
  void sp03_onlyClosedJournalsSinceTheLastTombstoneAreRecalled() {
    TestRecords old =
        new TestRecords().arrive("o1", 1, "a", spec("a")).removed("r", 1, "o1", false);
    TestRecords before = new TestRecords().arrive("a1", 1, "a", AB).force("f", 1, "a1");
    RemovedGenerations past = new RemovedGenerations();
    past.add(old.point());
    past.add(before.removed("r", 1, "a1", false).point());
    past.add(new TestRecords().arrive("stale", 1, "a", spec("a")).point());

    assertThat(past.generations()).extracting(EndedGeneration::nonce).containsExactly("a1");
  }

  @Test
  void sp05_anAgentHasArrivedWhileOneOfItsArrivalsCounts() {
    records.arrive("a1", 1, "a", AB).arriveLike("a2", 1, "a", "a1").withdraw("w", 1, "a1", "a1");

    assertThat(records.generation(1).arrived()).containsExactly("a");
    records.withdraw("w2", 1, "a1", "a2");
    assertThat(records.generation(1).arrived()).isEmpty();
  }

  @Test
  void sp05_anAgentCanArriveAgainAfterAWithdrawal() {
    records.arrive("b1", 1, "b", ABC).arriveLike("a1", 1, "a", "b1").withdraw("w", 1, "b1", "a1");
    records.arriveLike("a2", 1, "a", "b1");

    assertThat(records.generation(1).arrived()).containsExactly("a", "b");
  }

  @Test
  void sp06_theEndWinsOverALaterWithdrawal() {
    Step.Append<SyncResult> step = (Step.Append<SyncResult>) find("a", 0, Optional.of(AB));
    records.add(step.record()).arrive("b1", 1, "b", AB);

    JoinOperation givenUp = ((JoinOperation) step.then()).givenUp();
    assertThat(done(givenUp.next(records.point(), records.now(), "w")).outcome())
        .isEqualTo(SyncOutcome.COMPLETED);
  }

  @Test
  void sp06_givingUpWithdrawsTheArrival() {
    records.arrive("b1", 1, "b", ABC);
    Step.Append<SyncResult> step = (Step.Append<SyncResult>) find("a", 0, Optional.of(ABC));
    records.add(step.record());

    JoinOperation givenUp = ((JoinOperation) step.then()).givenUp();
    Step.Append<SyncResult> withdrawal =
        (Step.Append<SyncResult>) givenUp.next(records.point(), records.now(), "w");
    records.add(withdrawal.record());
    assertThat(done(withdrawal.then().next(records.point(), records.now(), "z")).outcome())
        .isEqualTo(SyncOutcome.WITHDRAWN);
    assertThat(records.generation(1).arrived()).containsExactly("b");
  }

  @Test
  void sp06_theLastWithdrawalAbortsTheGeneration() {
    records.arrive("a1", 1, "a", AB).withdraw("w", 1, "a1", "a1");

    End end = records.generation(1).end().orElseThrow();
    assertThat(end.outcome()).isEqualTo(SyncOutcome.ABORTED);
    assertThat(end.reason()).contains("everyone withdrew");
  }

  @Test
  void sp06_aGenerationThatEveryoneHasLeftKeepsItsLength() {
    records.arrive("a1", 1, "a", AB);
    Moment start = records.generation(1).first().orElseThrow().at();
    records.withdraw("w", 1, "a1", "a1");

    assertThat(SyncStatuses.status("p", records.generation(1), records.now()).waited())
        .isPositive()
        .isEqualTo(start.elapsedUntil(records.generation(1).end().orElseThrow().at()));
  }

  @Test
  void sp06_theLastWithdrawalMakesADeclaredGenerationReadyAgain() {
    records.declare("d", 1, AB).arriveLike("a1", 1, "a", "d").withdraw("w", 1, "d", "a1");

    assertThat(records.generation(1).open()).isTrue();
    assertThat(records.generation(1).deadlines()).isEmpty();
  }

  /** Returns the operation of a waiting agent after its journal was archived. */
  private JoinOperation waitingAlone() {
    Step.Append<SyncResult> step = (Step.Append<SyncResult>) find("a", 0, Optional.of(AB));
    Step<SyncResult> wait = next(step.then(), records.add(step.record()));
    return (JoinOperation) ((Step.Wait<SyncResult>) wait).then().restarted();
  }

  private static Step<SyncResult> next(Operation<SyncResult> operation, TestRecords records) {
    return operation.next(records.point(), at(9), "y");
  }

  private static TestRecords following(TestRecords closed) {
    return new TestRecords(closed.point().successor());
  }

  private static List<EndedGeneration> pastOf(TestRecords closed) {
    RemovedGenerations past = new RemovedGenerations();
    past.add(closed.point());
    return past.generations();
  }

  private Step<SyncResult> find(String agent, long received, Optional<Spec> view) {
    JoinRequest request = call(agent, received, view, at(0));
    return new FindGeneration(request).next(records.point(), records.now(), "op-" + agent);
  }

  /** Calls from another machine, so that its clock cannot be compared. */
  private Step<SyncResult> findFromElsewhere(String agent, long received) {
    return next(new FindGeneration(call(agent, received, Optional.of(AB), ELSEWHERE)), records);
  }
}
