package io.agentsync.internal.syncpoint;

import static io.agentsync.internal.syncpoint.TestRecords.at;
import static io.agentsync.internal.syncpoint.TestRecords.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Replay;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Moment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whether the replay of agent a has to wait for agent b. Times are seconds. */
class ReplayRuleTest {

  private static final Moment RESTART = at(100);

  private final SyncPoint point = SyncPoint.startingAt(Head.FIRST);
  private final SyncPoint other = SyncPoint.startingAt(Head.FIRST);
  private final SyncPoint third = SyncPoint.startingAt(Head.FIRST);

  @Test
  void sp28_aTeammateThatWasStartedSinceItsArrivalIsAway() {
    meet(point, 10);

    assertThat(rule().isAway("b", RESTART)).isTrue();
  }

  @Test
  void sp28_aTeammateThatWasStartedBeforeItsArrivalIsNotAway() {
    meet(point, 10);

    assertThat(rule().isAway("b", at(5))).isFalse();
  }

  @Test
  void sp28_anAgentThatDidNotParticipateIsNotAway() {
    meet(point, 10);

    assertThat(rule().isAway("c", RESTART)).isFalse();
  }

  @Test
  void sp28_afterArrive_onlyAStartSinceTheEndCounts() {
    arrive(point, 1, Optional.empty(), 10, "b", "a");
    waits(point, 20, "a", "b");

    assertThat(rule().isAway("b", at(15))).isFalse();
    assertThat(rule().isAway("b", at(21))).isTrue();
  }

  @Test
  void sp28_aTeammateThatHasReplayedIsBack() {
    meet(point, 10);
    replay(point, 1, 101);

    assertThat(rule().isAway("b", RESTART)).isFalse();
  }

  @Test
  void sp28_theReplayOfAnEarlierStartDoesNotCount() {
    meet(point, 10);
    replay(point, 1, 99);

    assertThat(rule().isAway("b", RESTART)).isTrue();
  }

  @Test
  void sp28_theReplayOfAnEarlierRoundDoesNotCount() {
    meet(point, 10);
    meet(point, 20);
    replay(point, 1, 101);
    ReplayRule second = new ReplayRule(point, point.generation(2).orElseThrow());

    assertThat(second.isAway("b", RESTART)).isTrue();
    assertThat(second.hasSkipped("b", RESTART, "a", List.of(point))).isFalse();
  }

  @Test
  void sp28_aTeammateThatHasReplayedALaterRoundHasSkipped() {
    meet(point, 10);
    meet(point, 20);
    replay(point, 2, 101);

    assertThat(hasSkipped()).isTrue();
  }

  @Test
  void sp28_aTeammateThatHasReplayedALaterBarrierHasSkipped() {
    meet(point, 10);
    meet(other, 20);
    replay(other, 1, 101);

    assertThat(hasSkipped()).isTrue();
  }

  @Test
  void sp28_aTeammateThatHasReplayedAnEarlierBarrierHasNotSkipped() {
    meet(other, 5);
    meet(point, 10);
    replay(other, 1, 101);

    assertThat(hasSkipped()).isFalse();
  }

  @Test
  void sp28_aTeammateThatIsWaitingForTheCallerHasSkipped() {
    meet(point, 10);
    waits(other, 101, "b", "a");

    assertThat(hasSkipped()).isTrue();
  }

  @Test
  void sp28_aWaitOfAnEarlierStartDoesNotCount() {
    meet(point, 10);
    waits(other, 99, "b", "a");

    assertThat(hasSkipped()).isFalse();
  }

  @Test
  void sp28_aTeammateThatIsWaitingForTheCallerThroughAnotherAgentHasSkipped() {
    meet(point, 10);
    waits(other, 101, "b", "c");
    waits(third, 50, "c", "a");

    assertThat(hasSkipped()).isTrue();
  }

  @Test
  void sp28_aTeammateInADeadlockWithAnotherAgentHasNotSkipped() {
    meet(point, 10);
    waits(other, 101, "b", "c");
    waits(third, 102, "c", "b");

    assertThat(hasSkipped()).isFalse();
  }

  private ReplayRule rule() {
    return new ReplayRule(point, point.generation(1).orElseThrow());
  }

  private boolean hasSkipped() {
    return rule().hasSkipped("b", RESTART, "a", List.of(point, other, third));
  }

  private static void meet(SyncPoint where, int second) {
    waits(where, second, "a", "b");
    waits(where, second, "b", "a");
  }

  private static void waits(SyncPoint where, int second, String agent, String partner) {
    long generation = where.open().map(Generation::number).orElseGet(where::nextNumber);
    arrive(where, generation, Optional.of("s-" + agent), second, agent, partner);
  }

  private static void arrive(
      SyncPoint where,
      long generation,
      Optional<String> session,
      int second,
      String agent,
      String partner) {
    where.accept(
        new Arrive(
            agent + "-" + second,
            generation,
            agent,
            session,
            ExpectedSpec.of(spec(agent, partner)),
            Optional.empty(),
            Optional.empty(),
            ArrivalStatus.OK,
            Optional.empty(),
            session.isPresent(),
            Membership.NONE,
            Caller.UNKNOWN,
            at(second)));
  }

  private static void replay(SyncPoint where, long generation, int second) {
    String nonce = where.generation(generation).orElseThrow().nonce();
    where.accept(new Replay("again-1", generation, nonce, "b", Optional.of("again"), at(second)));
  }
}
