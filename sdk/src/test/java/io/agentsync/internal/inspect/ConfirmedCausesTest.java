package io.agentsync.internal.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.inspect.health.StoreSurveyor;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.view.RemoteStore;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Agents move on while a store is read. No alarm comes from that, and no real one gets lost. */
@Tag("needs-time")
class ConfirmedCausesTest {

  private static final Space SPACE = Space.of("syncpoints");
  private static final Set<String> AB = Set.of("a", "b");

  /** More than any of these reads makes of one call. */
  private static final int MOST_CALLS = 12;

  private ScriptedStore store = new ScriptedStore();
  private AgentSynchronizer sync = AgentSynchronizer.open(store.plain().location());

  enum Read {
    SURVEY,
    DIAGNOSE,
    DIAGNOSE_ALL,
    SURVEY_IN_BATCHES,
    DIAGNOSE_IN_BATCHES
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @ParameterizedTest
  @EnumSource
  void sp22_waitsThatFollowEachOtherAreNoDeadlock(Read read) {
    assertNoAlarmAtAnyMoment(
        read,
        sync -> {
          arrive("q", "a");
          arrive("q", "b");
          arrive("p", "a");
          return () -> {
            arrive("p", "b");
            arrive("q", "b");
          };
        });
  }

  @ParameterizedTest
  @EnumSource
  void sp22_anAgentThatHasJustJoinedHasNotLeft(Read read) {
    assertNoAlarmAtAnyMoment(
        read,
        sync -> {
          sync.agent("a").join();
          arrive("p", "a");
          return () -> sync.agent("b").join();
        });
  }

  @ParameterizedTest
  @EnumSource
  void sp22_anAgentThatArrivesAndThenLeavesHoldsUpNobody(Read read) {
    assertNoAlarmAtAnyMoment(
        read,
        sync -> {
          arrive("p", "a");
          return () -> {
            try (var _ = sync.agent("b").join()) {
              arrive("p", "b");
            }
          };
        });
  }

  @ParameterizedTest
  @EnumSource
  void sp22_agentsThatFinishAndExitHaveNotDied(Read read) {
    assertNoAlarmAtAnyMoment(
        read,
        sync -> {
          sync.agent("a").join();
          sync.agent("b").join();
          arrive("p", "a");
          return () -> {
            arrive("p", "b");
            sync.close();
          };
        });
  }

  @Test
  void sp22_anAgentThatLeavesJustBeforeItsProcessEndsIsNotListedAsDead() {
    sync.agent("a").join();
    sync.registry().registerAgent("abandoned", "", Set.of());
    store.before("probe", sync::close);

    assertThat(new AgentReader(store.scripted(), SystemTime.INSTANCE).survey().agents())
        .filteredOn(agent -> agent.liveness() == Liveness.DEAD)
        .extracting(AgentInfo::agentId)
        .containsExactly("abandoned");
    assertThat(store.playedOut()).isTrue();
  }

  @Test
  void anAgentThatLeavesAfterTheNextJobHasBegunIsNoAlarm_evenAfterACleanup() {
    Agent a = sync.agent("a").join();
    Agent b = sync.agent("b").join();
    arrive("p", "a");
    arrive("p", "b");
    sync.cleanupSyncPoint("p");
    a.close();
    sync.agent("a").join();
    arrive("p", "a");
    b.close();

    assertThat(alarms(Read.SURVEY)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void sp22_aRealDeadlockIsReportedByTheFirstRead(Read read) {
    arrive("p", "a");
    arrive("q", "b");

    assertThat(alarms(read)).extracting(Cause::kind).containsExactly(CauseKind.DEADLOCK);
  }

  @ParameterizedTest
  @EnumSource
  void sp22_newWaitsForAnAgentThatHasLeftDoNotHideIt(Read read) {
    sync.agent("b").join().close();
    arrive("p", "a");
    for (int call = 1; call <= MOST_CALLS; call++) {
      String other = "other" + call;
      store.before("list", call, () -> arrive(other, other, Set.of("b")));
    }

    assertThat(alarms(read)).extracting(Cause::kind).containsExactly(CauseKind.LEFT);
  }

  @Test
  void aHealthyStoreIsReadOnce() {
    sync.agent("a").join();
    sync.agent("b").join();
    arrive("p", "a");

    assertThat(alarms(Read.SURVEY)).isEmpty();
    assertThat(store.calls("open"))
        .as("two agents, one sync point and the missing agent's activity")
        .isEqualTo(4);
  }

  /**
   * Lets the agents move before each call that a read makes, on a new store each time.
   *
   * @param prepare sets the store up, and returns the move
   */
  private void assertNoAlarmAtAnyMoment(Read read, Function<AgentSynchronizer, Runnable> prepare) {
    for (String call : List.of("list", "open", "probe", "sessions", "history")) {
      boolean moved = true;
      for (int number = 1; moved; number++) {
        sync.close();
        store = new ScriptedStore();
        sync = AgentSynchronizer.open(store.plain().location());
        store.before(call, number, prepare.apply(sync));

        assertThat(alarms(read)).as("after a move before %s %d", call, number).isEmpty();
        moved = store.playedOut();
      }
    }
  }

  private List<Cause> alarms(Read read) {
    boolean remote = read == Read.SURVEY_IN_BATCHES || read == Read.DIAGNOSE_IN_BATCHES;
    JournalStore seen = remote ? new RemoteStore(store.scripted()).store() : store.scripted();
    StoreInspector inspector =
        new StoreInspector(StoreView.of(seen), SystemTime.INSTANCE, Audience.ANYONE);
    StoreSurveyor surveyor =
        new StoreSurveyor(SystemTime.INSTANCE, Audience.ANYONE, inspector, Optional::empty);
    JobIndex jobs = new JobIndex(StoreView.of(seen), Scope.NONE);
    List<Explanation> causes =
        switch (read) {
          case SURVEY, SURVEY_IN_BATCHES -> surveyor.survey(jobs).all().causes();
          case DIAGNOSE, DIAGNOSE_IN_BATCHES ->
              inspector.diagnose(SPACE.journal("p")).explanations();
          case DIAGNOSE_ALL -> surveyor.diagnoseAll(jobs, any -> true, it -> it).all().causes();
        };
    return causes.stream().map(Explanation::toCause).filter(Cause::urgent).toList();
  }

  private void arrive(String point, String agent) {
    arrive(point, agent, AB);
  }

  private void arrive(String point, String agent, Set<String> others) {
    var _ = sync.joinOrCreateSyncPoint(point, agent, others, Duration.ofMinutes(10));
  }
}
