package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.deadlock.WaitGraphSnapshot;
import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.registry.AgentLife;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.Space;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * How a generation ends that cannot be complete: after a boot, or where agents wait in a circle.
 */
class GenerationMonitorTest {

  private final ManualClock time = new ManualClock("boot");
  private final OperationIds ids = new OperationIds("s");
  private final List<Space> asked = new ArrayList<>();
  private Optional<WaitGraphSnapshot> snapshot = Optional.empty();
  private final GenerationMonitor monitor =
      new GenerationMonitor(
          TestProcess.POINT,
          new LostAgentMonitor((agent, since) -> AgentLife.UNREGISTERED),
          boots(true, Life.UNKNOWN),
          space -> {
            asked.add(space);
            return snapshot;
          },
          TestProcess.unexplained(time),
          ids);

  @Test
  void sp15_noOtherSyncPointIsReadInTheFirstSecond() {
    Generation open = openedAt(time.now());
    time.advance(Duration.ofMillis(999));
    assertThat(monitor.deadlock(open, time.now())).isEmpty();
    assertThat(asked).isEmpty();

    time.advance(Duration.ofMillis(1));
    assertThat(monitor.deadlock(open, time.now())).isEmpty();
    assertThat(asked).containsExactly(TestProcess.POINT.space());
  }

  @Test
  void sp15_aDeadlockThatTwoSnapshotsShowEndsTheGeneration() {
    Generation open = openedAt(time.now());
    time.advance(Duration.ofSeconds(2));
    takeSnapshot(open);
    assertThat(monitor.deadlock(open, time.now())).isEmpty();
    assertThat(monitor.deadlock(open, time.now())).isEmpty();

    time.advance(Duration.ofSeconds(1));
    takeSnapshot(open);

    assertThat(monitor.deadlock(open, time.now()).orElseThrow().claims()).containsExactly("a1");
  }

  @Test
  void sp14_aGenerationOfAnEarlierBootIsAborted() {
    Generation open = openedAt(time.now());

    Abort abort = boots(true, Life.UNKNOWN).end(open, "op", nextBoot()).orElseThrow();

    assertThat(abort.generation()).isEqualTo(1);
    assertThat(abort.reason().orElseThrow()).contains("booted again");
  }

  @Test
  void sp14_aGenerationWithALivingSessionGoesOn() {
    assertThat(boots(true, Life.ALIVE).left(openedAt(time.now()), nextBoot())).isFalse();
  }

  @Test
  void sp14_theBootOfAnotherMachineProvesNothing() {
    Generation open = openedAt(time.now());

    assertThat(boots(false, Life.DEAD).left(open, nextBoot())).isFalse();
    assertThat(boots(true, Life.DEAD).left(open, nextBoot())).isTrue();
  }

  @Test
  void sp14_clocksThatEachProcessHasForItselfProveNothing() {
    Generation open = openedAt(new ManualClock(Domain.ofProcess("one")).now());

    assertThat(boots(true, Life.DEAD).left(open, new ManualClock(Domain.ofProcess("other")).now()))
        .isFalse();
    assertThat(boots(true, Life.DEAD).left(open, time.now())).isFalse();
  }

  @Test
  void sp14_theSameBootOrARecordWithoutOneProvesNothing() {
    Generation withoutBoot = openedAt(new Moment(Instant.EPOCH, Optional.empty(), 0));

    assertThat(boots(true, Life.DEAD).left(openedAt(time.now()), time.now())).isFalse();
    assertThat(boots(true, Life.DEAD).left(withoutBoot, time.now())).isFalse();
  }

  private static EarlierBoots boots(boolean onOneMachine, Life sessions) {
    return new EarlierBoots(
        (JournalStore)
            Proxy.newProxyInstance(
                JournalStore.class.getClassLoader(),
                new Class<?>[] {JournalStore.class},
                (store, asked, session) ->
                    asked.getName().equals("probe") ? sessions : onOneMachine));
  }

  private static Moment nextBoot() {
    return new ManualClock("next").now();
  }

  private void takeSnapshot(Generation open) {
    Moment now = time.now();
    snapshot =
        Optional.of(
            new WaitGraphSnapshot(
                now,
                now,
                List.of(
                    blocked("p", open.nonce(), "a", "b", "a1"),
                    blocked("q", "n", "b", "a", "b1"))));
  }

  private static WaitingAgents blocked(
      String point, String nonce, String agent, String other, String op) {
    return new WaitingAgents(
        point, nonce, Set.of(agent), Set.of(agent), Set.of(other), 0, Set.of(op));
  }

  private static Generation openedAt(Moment at) {
    SyncPoint point = SyncPoint.startingAt(Head.FIRST);
    point.accept(StoreContent.arrival("a1", 1, "a", at, "a", "b"));
    return point.open().orElseThrow();
  }
}
