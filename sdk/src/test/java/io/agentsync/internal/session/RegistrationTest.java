package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.codec.AgentRecordCodec;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.inspect.cleanup.AgentCleanup;
import io.agentsync.internal.inspect.cleanup.StoreCleanup;
import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.AgentLives;
import io.agentsync.internal.session.watch.AgentLives.AgentLife;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.Progress;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Which process holds an agent, when another one takes it over, and when it is removed. */
class RegistrationTest {

  private static final Profile PROFILE = new Profile("role", Set.of(), Map.of());
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final AgentReader reader = new AgentReader(store.plain(), time);
  private final List<TestRegistry> registries = new ArrayList<>();
  private final TestRegistry one = registry();
  private final TestRegistry other = registry();

  @AfterEach
  void close() {
    registries.forEach(TestRegistry::close);
  }

  @Test
  void r01_theConflictNamesTheLivingProcessThatHoldsTheAgent() {
    one.register("a");
    time.advance(DAY);

    assertThatThrownBy(() -> other.register("a"))
        .isInstanceOfSatisfying(
            AgentConflictException.class,
            conflict -> {
              assertThat(conflict.agentId()).isEqualTo("a");
              assertThat(conflict.process()).hasValue(process());
              assertThat(conflict.since()).isEqualTo(info("a").registeredAt());
            })
        .hasMessageContaining(process())
        .hasMessageContaining("deregister it");
    assertThatThrownBy(() -> other.registerUnattended("a"))
        .isInstanceOf(AgentConflictException.class);
    assertThat(info("a").liveness()).isEqualTo(Liveness.SUSPECT);
  }

  @Test
  void r02_aHolderThatMayLiveIsNotReplaced() {
    one.register("a");
    one.session.close();

    assertThat(info("a").liveness()).isEqualTo(Liveness.UNKNOWN);
    assertThatThrownBy(() -> other.register("a")).isInstanceOf(AgentConflictException.class);
    assertThat(other.agents.updates().deregister(AgentJournals.of("a"))).isTrue();
    assertThat(other.register("a").number()).isEqualTo(2);
  }

  @Test
  void r01_aDeadAgentIsTakenOver() {
    one.register("a");
    one.agents.updates().update(AgentJournals.of("a"), AgentStatus.ERROR, Optional.of("fails"));
    one.close();

    assertThat(info("a").liveness()).isEqualTo(Liveness.DEAD);
    Registration taken = other.register("a");
    assertThat(taken.number()).isEqualTo(2);
    assertThat(taken.status()).isEqualTo(AgentStatus.ACTIVE);
    assertThat(info("a").liveness()).isEqualTo(Liveness.ALIVE);
  }

  @Test
  void r02_onlyASessionThatHoldsAgentsLeavesATraceWhenItEnds() {
    one.register("a");
    other.register("b");
    other.agents.updates().deregister(AgentJournals.of("b"));
    one.close();
    other.close();

    assertThat(store.plain().probe(one.session.id())).isEqualTo(Life.DEAD);
    assertThat(store.plain().sessions()).hasSize(1);
  }

  @Test
  void r01_anAgentThatNothingHoldsIsTakenOverImmediately() {
    one.registerUnattended("a");

    assertThat(other.register("a").session()).hasValue(other.session.id());
  }

  @Test
  void r01_aRaceForADeadAgentHasOneWinner() {
    one.register("a");
    one.close();
    TestRegistry slow = registry(store.scripted());
    store.before("append", () -> other.register("a"));

    assertThatThrownBy(() -> slow.register("a")).isInstanceOf(AgentConflictException.class);
    assertThat(other.register("a").number()).isEqualTo(3);
  }

  @Test
  void j06_aRecordThatIsThereInSpiteOfAFailureCountsOnce() {
    TestRegistry shaky = registry(store.scripted());
    store.failAfter("append");

    assertThat(shaky.register("a").number()).isEqualTo(1);
    store.failAfter("append");
    assertThat(shaky.agents.updates().deregister(AgentJournals.of("a"))).isTrue();
    assertThat(reader.info("a")).isEmpty();
    assertThat(store.playedOut()).isTrue();
  }

  @Test
  void j06_anAppendThatFailsWithoutEffectFailsTheRegistration() {
    TestRegistry shaky = registry(store.scripted());
    store.failBefore("append");

    assertThatThrownBy(() -> shaky.register("a"))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("append fails on purpose");
    assertThat(reader.info("a")).isEmpty();
    assertThat(shaky.register("a").slot()).hasValue(0);
  }

  @Test
  void j06_aDamagedRegistrationIsAppendedAgain() {
    TestRegistry shaky = registry(store.scripted());
    store.damageNext();

    assertThat(shaky.register("a").number()).isEqualTo(1);
    assertThat(reader.survey().problems()).hasSize(1);
    assertThat(info("a").liveness()).isEqualTo(Liveness.ALIVE);
  }

  @Test
  void j07_aProcessThatFindsTheJournalClosedGoesOnInTheNextOne() {
    one.register("a");
    one.agents.updates().deregister(AgentJournals.of("a"));
    TestRegistry slow = registry(store.scripted());
    store.before("append", () -> assertThat(stale(Duration.ZERO)).isEqualTo(1));

    assertThat(slow.register("a").number()).isEqualTo(2);
    assertThat(info("a").liveness()).isEqualTo(Liveness.ALIVE);
  }

  @Test
  void r01_oneOfManySimultaneousRegistrationsWins() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(8);
    try {
      for (int round = 0; round < 20; round++) {
        String agent = "a" + round;
        CountDownLatch go = new CountDownLatch(1);
        List<Future<Optional<TestRegistry>>> racers = new ArrayList<>();
        for (int racer = 0; racer < 8; racer++) {
          TestRegistry registry = racer % 2 == 0 ? one : registry();
          racers.add(threads.submit(registering(registry, agent, go)));
        }
        go.countDown();
        List<TestRegistry> winners = new ArrayList<>();
        for (Future<Optional<TestRegistry>> racer : racers) {
          racer.get().ifPresent(winners::add);
        }
        assertThat(Set.copyOf(winners)).hasSize(1);
        assertThat(info(agent).liveness()).isEqualTo(Liveness.ALIVE);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void r03_theProcessOfADeregisteredAgentIsNotified() {
    one.register("a");
    assertThat(one.agents.updates().heartbeat(AgentJournals.of("a"))).isTrue();
    assertThat(other.agents.updates().deregister(AgentJournals.of("a"))).isTrue();
    assertThat(other.peers.notified).containsExactly(one.session.id());

    one.peers.agentChanged.accept(AgentJournals.of("a"));
    assertThat(one.agents.updates().heartbeat(AgentJournals.of("a"))).isFalse();
    assertThat(reader.info("a")).isEmpty();
    assertThat(reader.survey().agents()).isEmpty();
  }

  @Test
  void r03_anyProcessMaySendAHeartbeatForAnAgent() {
    one.register("a");
    time.advance(Duration.ofMinutes(5));
    assertThat(info("a").liveness()).isEqualTo(Liveness.SUSPECT);

    assertThat(other.agents.updates().heartbeat(AgentJournals.of("a"))).isTrue();
    assertThat(info("a").liveness()).isEqualTo(Liveness.ALIVE);
    assertThat(info("a").lastSeen()).isEqualTo(time.now().wall());
  }

  @Test
  void r03_allProcessesReadWhereAnAgentWaits() {
    one.register("a");
    one.agents.activity().waitAt(this, AgentJournals.of("a"), "p");
    one.agents.stop();

    assertThat(info("a").waitingAt()).hasValue("p");
    assertThat(info("a").status()).isEqualTo(AgentStatus.ACTIVE);
  }

  @Test
  void j08_aLongJournalIsRotatedAndTheRegistrationGoesOn() {
    one.register("a");
    one.agents
        .updates()
        .update(AgentJournals.of("a"), AgentStatus.ERROR, Optional.of("x".repeat(60_000)));
    for (int i = 0; i < 6; i++) {
      assertThat(
              one.agents
                  .updates()
                  .update(
                      AgentJournals.of("a"),
                      AgentStatus.SYNCING,
                      Optional.of(i + "x".repeat(60_000))))
          .isTrue();
    }

    assertThat(info("a").lastAction())
        .hasValueSatisfying(action -> assertThat(action).startsWith("5x"));
    assertThat(store.plain().archived(AgentJournals.SPACE)).hasSize(1);
    assertThat(one.register("a").number()).isEqualTo(2);
    assertThat(info("a").status()).isEqualTo(AgentStatus.SYNCING);
  }

  @Test
  void j08_anAgentIsFoundBetweenTwoJournals() {
    Registration registered = one.register("a");
    try (Journal journal = store.plain().open(AgentJournals.of("a")).orElseThrow()) {
      Head next = new Head(2, 1, Optional.of(registered), Optional.of(time.now()));
      store.plain().remove(journal, AgentRecordCodec.encode(next));
    }
    one.close();
    time.advance(SECOND);

    assertThat(reader.survey().agents()).extracting(AgentInfo::agentId).containsExactly("a");
    clean(Optional.empty());
    assertThat(info("a").liveness()).isEqualTo(Liveness.DEAD);
    assertThat(stale(DAY)).isZero();
    time.advance(DAY);
    assertThat(stale(DAY)).isEqualTo(1);
    assertThat(reader.survey().agents()).isEmpty();
  }

  @Test
  void r01_theEndOfAnExecutionDoesNotChangeAnAgentThatWasTakenOver() {
    AgentLease lease =
        AgentLease.takeAll(
                one.agents,
                new OngoingWork(Ticker.SYSTEM, new DropWatch(_ -> 0)),
                new StoreHandle(store.plain(), time, Duration.ZERO, Optional.empty(), true),
                Map.of("a", any -> PROFILE))
            .get(0);
    other.agents.updates().deregister(AgentJournals.of("a"));
    Registration taken = other.register("a");

    lease.update(AgentStatus.ERROR, "too late", Optional.empty());
    lease.deregister();

    assertThat(info("a").status()).isEqualTo(AgentStatus.ACTIVE);
    assertThat(info("a").registeredAt()).isEqualTo(taken.since().wall());
  }

  @Test
  void r04_oldDeadDeregisteredAndUnattendedAgentsAreRemoved() {
    one.register("dead");
    one.close();
    other.register("left");
    other.agents.updates().deregister(AgentJournals.of("left"));
    other.registerUnattended("shell");
    Registration alive = other.register("alive");
    assertThat(stale(DAY)).isZero();
    time.advance(DAY);

    assertThat(stale(DAY)).isEqualTo(3);
    assertThat(reader.survey().agents()).extracting(AgentInfo::agentId).containsExactly("alive");
    assertThat(store.plain().archived(AgentJournals.SPACE)).hasSize(3);
    assertThat(other.register("dead").number()).isEqualTo(2);
    assertThat(alive.number()).isEqualTo(1);
  }

  @Test
  void r04_anAgentThatMayLiveIsNeverRemoved() {
    one.register("a");
    one.session.close();
    time.advance(Duration.ofDays(1000));

    assertThat(info("a").liveness()).isEqualTo(Liveness.UNKNOWN);
    assertThat(stale(Duration.ZERO)).isZero();
  }

  @Test
  void r04_anAgentWithAHeartbeatDuringTheCleanupStays() {
    one.registerUnattended("a");
    time.advance(DAY);
    TestRegistry slow = registry(store.scripted());
    store.before("append", () -> one.agents.updates().heartbeat(AgentJournals.of("a")));

    assertThat(stale(DAY, slow)).isZero();
    assertThat(store.playedOut()).isTrue();
    assertThat(reader.info("a")).isPresent();
  }

  @Test
  void r04_oneCleanupAtATime() {
    try (var held = store.plain().lock(StoreCleanup.LOCK, Duration.ZERO)) {
      assertThatThrownBy(() -> stale(DAY)).isInstanceOf(StoreBusyException.class);
    }
  }

  @Test
  void r02_theTraceOfASessionStaysWhileAnAgentNamesIt() {
    one.register("a");
    one.close();
    CleanupReport report = clean(Optional.empty());
    assertThat(report.removed()).isEmpty();
    assertThat(info("a").liveness()).isEqualTo(Liveness.DEAD);

    time.advance(SECOND);
    assertThat(clean(Optional.of(Duration.ZERO)).removed())
        .extracting(CleanupReport.Item::id)
        .contains("a", "session " + one.session.id());
  }

  @Test
  void sp13_anAgentIsGoneAfterItsProcess_notAfterALateHeartbeat() {
    AgentLives lives = new AgentLives(store.plain(), time, Ticker.SYSTEM);
    Moment before = time.now();
    assertThat(lives.of(AgentJournals.of("a"), before)).isEqualTo(AgentLife.UNREGISTERED);
    time.advance(SECOND);
    one.register("a");
    time.advance(DAY);
    Moment opening = time.now();
    assertThat(lives.of(AgentJournals.of("a"), before).goneSince()).isEmpty();
    time.advance(SECOND);
    one.close();

    Moment seen = time.now();
    AgentLife gone = lives.of(AgentJournals.of("a"), opening);
    assertThat(gone.goneSince()).hasValue(seen);
    assertThat(gone.livedAfter()).isTrue();
    time.advance(SECOND);
    assertThat(lives.of(AgentJournals.of("a"), time.now()).goneSince()).hasValue(seen);
    assertThat(lives.of(AgentJournals.of("a"), time.now()).livedAfter()).isFalse();
    assertThat(
            new AgentLives(store.plain(), time, Ticker.SYSTEM)
                .of(AgentJournals.of("a"), before)
                .livedAfter())
        .isTrue();
  }

  @Test
  void sp13_aDeregisteredAgentIsGoneUntilItIsRegisteredAgain() {
    AgentLives lives = new AgentLives(store.plain(), time, Ticker.SYSTEM);
    Moment opening = time.now();
    one.register("a");
    one.agents.updates().deregister(AgentJournals.of("a"));
    assertThat(lives.of(AgentJournals.of("a"), opening))
        .extracting(AgentLife::state, AgentLife::goneSince, AgentLife::livedAfter)
        .containsExactly(AgentLife.State.DEREGISTERED, Optional.of(time.now()), true);

    one.register("a");
    assertThat(lives.of(AgentJournals.of("a"), opening).goneSince()).isEmpty();
  }

  private Callable<Optional<TestRegistry>> registering(
      TestRegistry registry, String agent, CountDownLatch go) {
    return () -> {
      go.await();
      try {
        registry.register(agent);
        return Optional.of(registry);
      } catch (AgentConflictException e) {
        return Optional.empty();
      }
    };
  }

  private TestRegistry registry() {
    return registry(store.plain());
  }

  private TestRegistry registry(JournalStore seen) {
    TestRegistry registry = new TestRegistry(seen, time);
    registries.add(registry);
    return registry;
  }

  private int stale(Duration age) {
    return stale(age, other);
  }

  private int stale(Duration age, TestRegistry by) {
    GroupRemoval unused = new GroupRemoval(store.plain(), Assertions::fail);
    return new AgentCleanup(store.plain(), () -> by.agents, unused, age, time.now()).run();
  }

  /** Removes agents, and no sync points. */
  private CleanupReport clean(Optional<Duration> staleAgents) {
    CleanupOptions options = new CleanupOptions(DAY, Set.of(SyncState.ERROR), staleAgents, false);
    StoreSession session = StoreSession.open(store.plain(), time, time.now());
    try {
      Moment now = time.now();
      return new StoreCleanup(
              store.plain(),
              Scope.NONE,
              List.of(TestProcess.POINT.space()),
              options,
              Optional.empty(),
              () -> session,
              () -> now,
              Progress.NONE)
          .run();
    } finally {
      session.close();
    }
  }

  private AgentInfo info(String agent) {
    return reader.info(agent).orElseThrow();
  }

  private static String process() {
    return "pid %d on this-jvm".formatted(ProcessHandle.current().pid());
  }
}
