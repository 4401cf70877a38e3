package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When agents go on at the deadline although others are missing (SP-20). */
class AtLeastRulesTest {

  private static final Spec ALL = spec("a", "b", "c", "d", "e");

  private final TestRecords records = new TestRecords();

  @Test
  void sp20_enoughAgentsGoOnAtTheDeadline_andKnowTheMissingOnes() {
    arrive("a", 2);
    arrive("b", 2);
    arrive("c", 2);
    assertThat(generation().open()).isTrue();

    records.add(endAtDeadline());

    End end = generation().end().orElseThrow();
    assertThat(end.outcome()).isEqualTo(SyncOutcome.FORCED);
    assertThat(end.reason()).hasValue("the deadline passed with 3 of 5 agents; the minimum was 2");
    assertThat(end.actor()).hasValue("agent-sync");
    assertThat(generation().missing()).containsExactly("d", "e");
  }

  @Test
  void sp20_tooFewAgentsTimeOut() {
    arrive("a", 2);

    assertThat(endAtDeadline()).isInstanceOf(Timeout.class);
  }

  @Test
  void sp20_theHighestNumberApplies() {
    arrive("a", 2);
    arrive("b", 4);
    arrive("c", 2);
    assertThat(endAtDeadline()).isInstanceOf(Timeout.class);

    arrive("d", 2);
    assertThat(endAtDeadline()).isInstanceOf(Force.class);
  }

  @Test
  void sp20_anAgentThatNamesOthersButNoNumberNeedsAllOfThem() {
    arrive("a", 2);
    join("b", Optional.of(ALL), Optional.empty());
    assertThat(endAtDeadline()).isInstanceOf(Timeout.class);

    join("b", Optional.of(ALL), Optional.of(1));
    assertThat(endAtDeadline()).isInstanceOf(Force.class);
  }

  @Test
  void sp20_anAgentThatNamesNoOthersAcceptsTheirNumber_alsoIfItComesFirst() {
    records.declare("d", 1, ALL);
    join("a", Optional.empty(), Optional.empty());
    join("b", Optional.empty(), Optional.empty());
    assertThat(endAtDeadline()).isInstanceOf(Timeout.class);

    join("c", Optional.empty(), Optional.of(3));
    assertThat(endAtDeadline()).isInstanceOf(Force.class);
  }

  @Test
  void sp20_anArrivalThatIsWithdrawnBeforeTheRecordCountsNoMore() {
    arrive("a", 2);
    arrive("b", 2);
    SyncRecord force = endAtDeadline();
    records.withdraw("w", 1, generation().nonce(), "b2");

    records.add(force);

    assertThat(generation().open()).isTrue();
    assertThat(endAtDeadline()).isInstanceOf(Timeout.class);
  }

  @Test
  void sp20_aDeadlineThatIsExtendedBeforeTheRecordEndsNothing() {
    arrive("a", 1);
    SyncRecord force = endAtDeadline();
    String judged = generation().deadlines().get(0).id();
    Duration by = Duration.ofMinutes(1);
    records.add(
        new Extend(
            "x",
            1,
            generation().nonce(),
            judged,
            true,
            by,
            "ops",
            Optional.empty(),
            records.tick()));

    records.add(force);

    assertThat(generation().open()).isTrue();
  }

  @Test
  void sp20_aLostAgentEndsNothingWhileEnoughOthersCanArrive() {
    arrive("a", 3);
    lost("b", "c");
    assertThat(generation().open()).isTrue();

    lost("b", "c", "d");
    assertThat(generation().end().orElseThrow().outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
  }

  @Test
  void sp20_excusedAgentsCanNoLongerMakeUpTheNumber() {
    arrive("a", 4);
    records.add(
        new Excuse("x", 1, generation().nonce(), "b", "ops", Optional.empty(), records.tick()));

    assertThat(generation().spare()).isZero();
  }

  @Test
  void sp20_aNumberAboveThatOfTheAgentsIsRefused() {
    records.declare("d", 1, ALL);

    assertThatThrownBy(() -> join("a", Optional.empty(), Optional.of(6)))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("from 1 to 5");
  }

  @Test
  void sp20_aNumberIsRefusedWhereAQuorumEndsTheWait() {
    records.declare("d", 1, new Spec(ALL.required(), CompletionRule.quorum(3), ALL.timeout()));

    assertThatThrownBy(() -> join("a", Optional.empty(), Optional.of(2)))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("quorum");
  }

  /** An agent that comes and goes repeats its call; only another number is a new arrival. */
  @Test
  void sp20_anAgentThatArrivesAgainCanGiveAnotherNumber() {
    records.declare("d", 1, ALL);
    for (Optional<Integer> least : List.of(Optional.of(2), Optional.<Integer>empty())) {
      comeAndGo(least);
      assertThat(generation().claims()).hasSize(1);
    }

    comeAndGo(Optional.of(1));

    assertThat(generation().claims()).hasSize(2);
    assertThat(endAtDeadline()).isInstanceOf(Force.class);
  }

  private void arrive(String agent, int least) {
    join(agent, Optional.of(ALL), Optional.of(least));
  }

  private void join(String agent, Optional<Spec> view, Optional<Integer> least) {
    join(request(agent, Optional.of("s-" + agent), view, least), agent + least.orElse(0));
  }

  private void comeAndGo(Optional<Integer> least) {
    join(request("a", Optional.empty(), Optional.empty(), least), "a" + least.orElse(0));
  }

  private void join(JoinRequest request, String op) {
    if (new FindGeneration(request).next(records.point(), records.tick(), op)
        instanceof Operation.Step.Append<?> append) {
      records.add((Arrive) append.record());
    }
  }

  private static JoinRequest request(
      String agent, Optional<String> session, Optional<Spec> view, Optional<Integer> least) {
    return new JoinRequest(
        "p",
        "there",
        agent,
        session,
        new AfterGeneration(Optional.of(0L)),
        view,
        Optional.empty(),
        least,
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN);
  }

  private void lost(String... agents) {
    String nonce = generation().nonce();
    records.add(
        new Lost("l", 1, nonce, Set.of(agents), "they are lost", Optional.empty(), records.tick()));
  }

  private SyncRecord endAtDeadline() {
    return generation().endAtDeadline(generation().deadlines().get(0), "end", records.tick());
  }

  private Generation generation() {
    return records.generation(1);
  }
}
