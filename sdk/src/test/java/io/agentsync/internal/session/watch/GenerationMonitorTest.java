package io.agentsync.internal.session.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.session.agents.Takeovers;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.SessionLimits;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.Space;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * How a generation ends that cannot be complete: after a boot, or where agents wait in a circle.
 */
class GenerationMonitorTest {

  private final ManualClock time = new ManualClock("boot");
  private final JournalStore store = new ScriptedStore().plain();
  private final DeadlockScanner scanner = new DeadlockScanner(store, time, Ticker.SYSTEM);
  private final SessionContext context =
      SessionContext.of(
          store, store.openSession(time.now()), time, Ticker.SYSTEM, SessionLimits.standard());
  private final Monitors monitors =
      new Monitors(
          context,
          new Takeovers().latestOr(time.now()),
          new AgentLives(store, time, Ticker.SYSTEM),
          scanner,
          null,
          new WaitExplainer(store, time, (_, _) -> false),
          new CauseListeners(),
          () -> 1,
          agent -> {});
  private final GenerationMonitor monitor =
      monitors.monitorAt(
          TestProcess.POINT,
          monitors.causesAt(TestProcess.POINT, () -> Long.MAX_VALUE),
          () -> Long.MAX_VALUE);

  @BeforeEach
  void scanOnlyByHand() {
    scanner.close();
  }

  @Test
  void sp15_noOtherSyncPointIsReadInTheFirstSecond() {
    Generation open = openedAt(time.now());
    time.advance(Duration.ofMillis(999));
    assertThat(monitor.deadlock(open, time.now())).isEmpty();
    assertThat(scanner.asked).isEmpty();

    time.advance(Duration.ofMillis(1));
    assertThat(monitor.deadlock(open, time.now())).isEmpty();
    assertThat(scanner.asked).containsExactly(TestProcess.POINT.space());
  }

  @Test
  void sp15_aDeadlockThatTwoSnapshotsShowEndsTheGeneration() {
    Generation open = openedAt(time.now());
    block("p", "a");
    block("q", "b");
    time.advance(Duration.ofSeconds(2));
    scanner.scan(TestProcess.POINT.space());
    assertThat(monitor.deadlock(open, time.now())).isEmpty();
    assertThat(monitor.deadlock(open, time.now())).isEmpty();

    time.advance(Duration.ofSeconds(1));
    scanner.scan(TestProcess.POINT.space());

    assertThat(monitor.deadlock(open, time.now()).orElseThrow().claims()).containsExactly("a1");
  }

  @Test
  void sp15_oneScanCoversEveryRunThatWasAskedAbout() {
    Space run = new Space("syncpoints", Optional.of("job"));
    assertThat(scanner.newest(run)).isEmpty();

    scanner.scan(TestProcess.POINT.space());

    assertThat(scanner.newest(run)).isPresent();
  }

  @Test
  void sp14_aGenerationOfAnEarlierBootIsAborted() {
    Generation open = openedAt(time.now());

    Abort abort = boots(true, Life.UNKNOWN).end(open, "op", nextBoot()).orElseThrow();

    assertThat(abort.generation()).isEqualTo(1);
    assertThat(abort.reason().orElseThrow()).contains("rebooted");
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

  private void block(String point, String agent) {
    Spec both = new Spec(Set.of("a", "b"), CompletionRule.ALL, TestProcess.TIMEOUT);
    Arrive call =
        new Arrive(
            agent + "1",
            1,
            agent,
            Optional.of("other"),
            new ExpectedSpec(Optional.of(both), Optional.empty()),
            Optional.empty(),
            Optional.empty(),
            ArrivalStatus.OK,
            Optional.empty(),
            true,
            Membership.NONE,
            Caller.UNKNOWN,
            time.now());
    try (Journal journal = store.create(TestProcess.POINT.space().journal(point))) {
      journal.append(List.of(SyncRecordCodec.encode(Head.FIRST), SyncRecordCodec.encode(call)));
    }
  }

  private static Generation openedAt(Moment at) {
    SyncPoint point = SyncPoint.startingAt(Head.FIRST);
    point.accept(StoreContent.arrival("a1", 1, "a", at, "a", "b"));
    return point.open().orElseThrow();
  }
}
