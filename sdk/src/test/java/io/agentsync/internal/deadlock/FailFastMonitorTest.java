package io.agentsync.internal.deadlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a generation is aborted because it can never complete (SP-15). */
class FailFastMonitorTest {

  private static final Spec SPEC =
      new Spec(Set.of("a", "b", "c"), CompletionRule.ALL, Duration.ofSeconds(30));

  private final FailFastMonitor monitor = new FailFastMonitor("p");
  private final SyncPoint point = SyncPoint.startingAt(Head.FIRST);

  FailFastMonitorTest() {
    arrive("p-a", "a");
  }

  @Test
  void sp15_twoSnapshotsASecondApartAbortTheGenerationWithTheReason() {
    assertThat(judge(deadlock(), 0, 5)).isEmpty();
    Abort abort = judge(deadlock(), 1005, 1010).orElseThrow();
    point.accept(abort);

    assertThat(abort.claims()).containsExactly("p-a");
    End end = generation().end().orElseThrow();
    assertThat(end.outcome()).isEqualTo(SyncOutcome.ABORTED);
    assertThat(end.reason()).contains("deadlock: a is waiting at p for b; b is waiting at q for a");
    assertThat(end.actor()).contains("agent-sync");
  }

  @Test
  void sp15_closerSnapshotsDoNotAbortUntilASecondHasPassedSinceTheFirst() {
    assertThat(judge(deadlock(), 0, 5)).isEmpty();
    assertThat(judge(deadlock(), 600, 605)).isEmpty();
    assertThat(judge(deadlock(), 1004, 1005)).isEmpty();
    assertThat(judge(deadlock(), 1005, 1006)).isPresent();
  }

  @Test
  void sp15_theSameSnapshotTwiceDoesNotAbort() {
    WaitGraphSnapshot snapshot =
        new WaitGraphSnapshot(TestWaits.at(0), TestWaits.at(5000), deadlock().syncPoints());

    assertThat(monitor.judge(generation(), snapshot, "o", TestWaits.at(9000))).isEmpty();
    assertThat(monitor.judge(generation(), snapshot, "o", TestWaits.at(9000))).isEmpty();
  }

  @Test
  void sp15_anArrivalWithdrawnBetweenTheSnapshotsRestartsTheProof() {
    TestWaits before = new TestWaits().blocks("a", "p", "b c").blocks("b d", "q", "a");
    assertThat(judge(before, 0, 5)).isEmpty();
    assertThat(judge(deadlock(), 1005, 1010)).isEmpty();
    assertThat(judge(deadlock(), 2000, 2005)).isEmpty();
    assertThat(judge(deadlock(), 2010, 2015)).isPresent();
  }

  @Test
  void sp15_aDeadlockThatIsGoneInOneSnapshotRestartsTheProof() {
    assertThat(judge(deadlock(), 0, 5)).isEmpty();
    assertThat(judge(new TestWaits().blocks("a", "p", "b c"), 1005, 1010)).isEmpty();
    assertThat(judge(deadlock(), 2010, 2015)).isEmpty();
  }

  @Test
  void sp15_anArrivalWithdrawnAfterTheSecondSnapshotMakesTheAbortIgnored() {
    arrive("p-c", "c");
    TestWaits both = new TestWaits().blocks("a c", "p", "b").blocks("b", "q", "a");
    judge(both, 0, 5);
    Abort abort = judge(both, 1005, 1010).orElseThrow();
    point.accept(new Withdraw("w", 1, "p-a", "p-c", "c", TestWaits.at(1011)));
    point.accept(abort);

    assertThat(abort.claims()).containsExactly("p-a", "p-c");
    assertThat(generation().open()).isTrue();
  }

  @Test
  void sp15_anArrivalKnownToBeWithdrawnPreventsTheAbort() {
    arrive("p-c", "c");
    TestWaits both = new TestWaits().blocks("a c", "p", "b").blocks("b", "q", "a");
    judge(both, 0, 5);
    point.accept(new Withdraw("w", 1, "p-a", "p-c", "c", TestWaits.at(1011)));

    assertThat(judge(both, 1005, 1010)).isEmpty();
  }

  @Test
  void sp15_anAgentThatHasNotDeclaredItselfBlockedPreventsTheAbort() {
    TestWaits future = new TestWaits().blocks("a", "p", "b c").waits("b", "q", "a");

    assertThat(judge(future, 0, 5)).isEmpty();
    assertThat(judge(future, 1005, 1010)).isEmpty();
  }

  @Test
  void sp15_aGenerationBehindADeadlockIsAborted() {
    TestWaits behind =
        new TestWaits().blocks("a", "p", "b c").blocks("b", "q", "d").blocks("d", "r", "b");
    judge(behind, 0, 5);

    assertThat(judge(behind, 1005, 1010).orElseThrow().reason())
        .contains(
            "blocked by a deadlock: a is waiting at p for b; b is waiting at q for d; d is waiting at r for b");
  }

  @Test
  void sp15_aGenerationThatIsNotInTheSnapshotIsLeftAlone() {
    WaitingAgents seen =
        new WaitingAgents("p", "other", Set.of("a"), Set.of("a"), Set.of("b"), 0, Set.of("p-a"));
    TestWaits others = new TestWaits().blocks("b", "q", "a");
    others.syncPoints().add(seen);

    assertThat(judge(others, 0, 5)).isEmpty();
    assertThat(judge(others, 1005, 1010)).isEmpty();
  }

  private static TestWaits deadlock() {
    return new TestWaits().blocks("a", "p", "b c").blocks("b", "q", "a");
  }

  private Optional<Abort> judge(TestWaits given, long began, long ended) {
    Moment now = TestWaits.at(ended);
    return monitor.judge(
        generation(),
        new WaitGraphSnapshot(TestWaits.at(began), now, given.syncPoints()),
        "op",
        now);
  }

  private Generation generation() {
    return point.generation(1).orElseThrow();
  }

  private void arrive(String op, String agent) {
    point.accept(
        new Arrive(
            op,
            1,
            agent,
            Optional.of("s-" + agent),
            new ExpectedSpec(Optional.of(SPEC), Optional.empty()),
            Optional.empty(),
            Optional.empty(),
            ArrivalStatus.OK,
            Optional.empty(),
            false,
            Membership.NONE,
            Caller.UNKNOWN,
            TestWaits.at(0)));
  }
}
