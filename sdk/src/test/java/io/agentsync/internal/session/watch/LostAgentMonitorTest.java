package io.agentsync.internal.session.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestRegistry;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.journal.Space;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which missing agents are lost, so that a generation cannot be complete. */
class LostAgentMonitorTest {

  private static final Duration GRACE = Duration.ofSeconds(15);

  private static final Optional<String> NONE = Optional.empty();
  private static final Optional<String> JOB = Optional.of("job");

  private final ManualClock time = new ManualClock("boot");
  private final ScriptedStore store = new ScriptedStore();
  private final AgentLives lives = new AgentLives(store.scripted(), time, Ticker.SYSTEM);
  private final LostAgentMonitor monitor = monitorIn(Optional.empty());
  private final OperationIds ids = new OperationIds("s");

  @Test
  void sp13_anAgentThatIsGoneForLongerThanTheGraceIsLost() {
    Generation open = waitingFor("b");
    die("b");
    time.advance(GRACE.minusMillis(1));
    assertThat(lost(open)).isEmpty();

    time.advance(Duration.ofMillis(1));

    assertThat(lost(open).orElseThrow().agents()).containsExactly("b");
    assertThat(lost(open).orElseThrow().reason())
        .contains("b was lost", "is no longer running", "1970-01-01T01:00:00Z");
  }

  @Test
  void sp13_withFailFast_anAgentThatHadDiedBeforeIsLost_butNotOneThatHadLeft() {
    die("b");
    live("c").agents.updates().deregister(AgentJournals.of("c"));
    lives.of(AgentJournals.of("c"), time.now());
    time.advance(GRACE);
    Generation open = waitingFor("b", "c");
    time.advance(GRACE);

    assertThat(monitor.lost(open, GRACE, true, ids, time.now()).orElseThrow().agents())
        .containsExactly("b");
  }

  @Test
  void sp13_anAgentThatHasNotLivedSinceTheOpeningIsNotLost() {
    die("b");
    time.advance(GRACE);
    Generation open = waitingFor("b");
    time.advance(GRACE.multipliedBy(2));

    assertThat(lost(open)).isEmpty();
  }

  @Test
  void sp13_anAgentThatDiedAMillisecondBeforeTheWaitIsNotLost() {
    TestRegistry process = live("b");
    beginWait(1, "b");
    process.close();
    time.advance(Duration.ofMillis(1));

    Generation open = beginWait(2, "b");
    time.advance(GRACE.multipliedBy(2));

    assertThat(lost(open)).isEmpty();
  }

  @Test
  void sp13_aFastLoopReadsTheRegistryRarely_andStillNoticesAnEarlyDeath() {
    TestRegistry process = live("b");
    for (int generation = 1; generation < 100; generation++) {
      time.advance(Duration.ofMillis(1));
      beginWait(generation, "b");
    }
    time.advance(Duration.ofMillis(1));
    Generation open = beginWait(100, "b");
    assertThat(store.calls("open")).isLessThan(10);

    process.close();

    assertThat(lostAfterTheGrace(open)).isPresent();
  }

  @Test
  void sp13_aFastLoopDoesNotReviveAnAgentThatWasFoundDead() {
    live("b").close();
    for (int generation = 1; generation < 100; generation++) {
      time.advance(Duration.ofMillis(1));
      beginWait(generation, "b");
    }

    assertThat(lostAfterTheGrace(beginWait(100, "b"))).isEmpty();
  }

  @Test
  void sp13_anEarlyDeathCountsIfAnotherMachineOpenedTheGeneration() {
    TestRegistry process = live("b");
    time.advance(GRACE);
    SyncPoint point = SyncPoint.startingAt(Head.FIRST);
    point.accept(StoreContent.arrival("c1", 1, "c", new ManualClock("far").now(), "a", "b", "c"));
    Arrive own = StoreContent.arrival("a1", 1, "a", time.now(), "a", "b", "c");
    monitor.beforeAppending(List.of(own), point);
    point.accept(own);

    process.close();

    assertThat(lostAfterTheGrace(point.open().orElseThrow())).isPresent();
  }

  @Test
  void sp13_unregisteredAndLivingAgentsAreNotLost() {
    Generation open = waitingFor("b", "c");
    live("c");
    time.advance(GRACE.multipliedBy(2));

    assertThat(lost(open)).isEmpty();
  }

  @Test
  void sp13_anAgentThatIsBackBeforeTheRecordIsWrittenIsNotLost() {
    Generation open = waitingFor("b");
    die("b");
    store.before("open", 2, () -> live("b"));
    time.advance(GRACE);

    assertThat(lost(open)).isEmpty();
    assertThat(store.playedOut()).isTrue();
  }

  @Test
  void sp13_anAgentThatArrivesAndWithdrawsIsWaitedForAnew() {
    SyncPoint point = waitingPoint("a", "b", "c");
    die("b");
    time.advance(GRACE.dividedBy(2));
    point.accept(StoreContent.arrival("b1", 1, "b", time.now(), "b"));
    point.accept(new Withdraw("w", 1, "a1", "b1", "b", time.now()));
    Generation open = point.open().orElseThrow();
    time.advance(GRACE.minusMillis(1));
    assertThat(lost(open)).isEmpty();

    time.advance(Duration.ofMillis(1));
    assertThat(lost(open)).isPresent();
  }

  @Test
  void sp13_fiftyMissingAgentsAreReadAtATime() {
    String[] missing = IntStream.range(0, 120).mapToObj(i -> "m" + i).toArray(String[]::new);
    Generation open = waitingFor(missing);
    die("m99");
    time.advance(GRACE);
    int before = store.calls("open");

    assertThat(lost(open)).isEmpty();
    assertThat(lost(open)).isEmpty();
    assertThat(store.calls("open") - before).isEqualTo(100);
    assertThat(lost(open).orElseThrow().agents()).containsExactly("m99");
  }

  @Test
  void sp13_anUnreadableRegistryProvesNothing() {
    die("b");
    store.breakDown("open");

    assertThat(monitor.lost(waitingFor("b"), Duration.ZERO, false, ids, time.now())).isEmpty();
  }

  @Test
  void sp13_theRegistryIsReadOnceASecondAtMost() {
    Generation open = waitingFor("b");
    assertThat(monitor.isDue(open, time.now())).isFalse();
    time.advance(Duration.ofSeconds(1));
    assertThat(monitor.isDue(open, time.now())).isTrue();
    time.advance(Duration.ofMillis(999));
    assertThat(monitor.isDue(open, time.now())).isFalse();
    time.advance(Duration.ofMillis(1));
    assertThat(monitor.isDue(open, time.now())).isTrue();
  }

  @Test
  void r06_aPollThatComesALittleEarlyStillChecks() {
    Generation open = waitingFor("b");
    time.advance(Duration.ofMillis(1_002));
    assertThat(monitor.isDue(open, time.now())).isTrue();
    time.advance(Duration.ofMillis(999));
    assertThat(monitor.isDue(open, time.now())).isTrue();
  }

  @Test
  void r06_anExceptionEndsAnOpenWaitWithoutGrace() {
    Generation open = waitingFor("b");
    fail("b", NONE, NONE);

    assertThat(lost(open).orElseThrow().reason()).isEqualTo("b was lost: it threw E: boom");
  }

  @Test
  void r06_outsideARunAnExceptionEndsNoLaterWait() {
    fail("b", NONE, NONE);

    assertThat(lostAfterTheGrace(waitingFor("b"))).isEmpty();
  }

  @Test
  void r06_inARunAnExceptionEndsLaterWaitsUntilTheAgentIsBack() {
    fail("b", JOB, NONE);
    Generation open = waitingFor("b");
    assertThat(lostIn(JOB, open)).isPresent();

    live("b");
    assertThat(lostIn(JOB, open)).isEmpty();
  }

  @Test
  void r06_anExceptionDoesNotCountInAnotherRun() {
    Generation open = waitingFor("b");
    fail("b", JOB, NONE);

    assertThat(lostIn(Optional.of("other"), open)).isEmpty();
    assertThat(lostIn(NONE, open)).isEmpty();
  }

  @Test
  void r06_aPassedOnFailureEndsAnOpenWaitWithoutGrace() {
    Generation open = waitingFor("b");
    fail("b", JOB, Optional.of("q"));

    assertThat(lostIn(JOB, open)).isPresent();
  }

  @Test
  void r06_aPassedOnFailureGivesALaterWaitItsWholeGrace() {
    fail("b", JOB, Optional.of("q"));
    lives.of(AgentJournals.of("b"), time.now());
    time.advance(GRACE);
    Generation open = waitingFor("b");
    time.advance(GRACE.minusMillis(1));
    assertThat(lostIn(JOB, open)).isEmpty();

    time.advance(Duration.ofMillis(1));
    assertThat(lostIn(JOB, open)).isPresent();
  }

  @Test
  void r06_anAgentsOwnExceptionIsTheCauseRatherThanOneThatWasPassedOn() {
    Generation open = waitingFor("b", "c");
    fail("b", NONE, Optional.of("q"));
    fail("c", NONE, NONE);

    assertThat(lost(open).orElseThrow().cause().orElseThrow().agents()).containsExactly("c");
  }

  private void fail(String agent, Optional<String> run, Optional<String> passedOn) {
    live(agent)
        .agents
        .leased()
        .deregisterIfHeld(
            AgentJournals.of(agent), Optional.of(new AgentFailure("E: boom", run, passedOn)));
    time.advance(Duration.ofMillis(1));
  }

  private Optional<Lost> lostIn(Optional<String> run, Generation open) {
    return monitorIn(run).lost(open, GRACE, false, ids, time.now());
  }

  private LostAgentMonitor monitorIn(Optional<String> run) {
    return new LostAgentMonitor(
        lives, Ticker.SYSTEM, new Space("syncpoints", run).journal("p"), () -> Long.MAX_VALUE);
  }

  private TestRegistry live(String agent) {
    TestRegistry process = new TestRegistry(store.plain(), time);
    process.register(agent);
    return process;
  }

  /** Lets an agent die, and this process notice it. */
  private void die(String agent) {
    live(agent).close();
    lives.of(AgentJournals.of(agent), time.now());
  }

  /** Opens a generation as a worker does, with an arrival of agent a. */
  private Generation beginWait(long generation, String missing) {
    SyncPoint point = SyncPoint.startingAt(Head.FIRST);
    for (long earlier = 1; earlier < generation; earlier++) {
      point.accept(StoreContent.arrival("alone" + earlier, earlier, "a", time.now(), "a"));
    }
    Arrive arrival =
        StoreContent.arrival("a" + generation, generation, "a", time.now(), "a", missing);
    monitor.beforeAppending(List.of(arrival), point);
    point.accept(arrival);
    return point.open().orElseThrow();
  }

  private Optional<Lost> lostAfterTheGrace(Generation open) {
    assertThat(lost(open)).isEmpty();
    time.advance(GRACE);
    return lost(open);
  }

  private Optional<Lost> lost(Generation open) {
    return monitor.lost(open, GRACE, false, ids, time.now());
  }

  private Generation waitingFor(String... missing) {
    String[] required = Stream.concat(Stream.of("a"), Stream.of(missing)).toArray(String[]::new);
    return waitingPoint(required).open().orElseThrow();
  }

  private SyncPoint waitingPoint(String... required) {
    SyncPoint point = SyncPoint.startingAt(Head.FIRST);
    point.accept(StoreContent.arrival("a1", 1, "a", time.now(), required));
    return point;
  }
}
