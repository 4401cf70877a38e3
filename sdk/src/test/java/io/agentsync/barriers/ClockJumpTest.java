package io.agentsync.barriers;

import static io.agentsync.testing.Machines.HOUR;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Liveness;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.testing.Machines;
import io.agentsync.testing.Machines.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's clock jumps, as it may in a failover (SP-11). */
@Tag("needs-time")
class ClockJumpTest {

  private static final Set<String> TEAM = Set.of("a", "b", "c");
  private static final SyncOptions TEN_MINUTES = SyncOptions.builder().timeout(minutes(10)).build();
  private static final SyncOptions ALONE = SyncOptions.builder().quorum(1).build();

  private final Machines machines = new Machines();
  private final Machine first = machines.machine(HOUR);
  private final Machine second = machines.machine(HOUR.negated());
  private final Machine third = machines.machine(Duration.ZERO);

  @AfterEach
  void close() {
    machines.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {60, -60})
  void sp11_newcomersCompleteARunningWait(int jump) throws Exception {
    CompletableFuture<SyncResult> a = join(first, "a");
    machines.jump(minutes(jump));

    var _ = join(second, "b");
    third.process().arrive("p", "c", TEAM, TEN_MINUTES);

    assertThat(a.get(30, SECONDS).outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  @Test
  void sp11_aCleanupLeavesARunningWaitThatLooksOverdue() {
    var _ = join(first, "a");
    machines.jump(HOUR);
    AgentSynchronizer operator = second.process();

    operator.cleanup(CleanupOptions.COMPLETED);

    assertThat(operator.getSyncStatus("p").state()).isEqualTo(SyncState.SYNCING);
  }

  @Test
  void sp11_aNewcomerDoesNotEndAWaitThatLookedNearlyOverdue() throws Exception {
    CompletableFuture<SyncResult> a = join(first, "a");
    machines.jump(minutes(8));
    AgentSynchronizer b = second.process();
    var _ = b.joinOrCreateSyncPoint("p", "b", TEAM, TEN_MINUTES);
    machines.pass(minutes(5));

    b.arrive("p", "c", TEAM, TEN_MINUTES);

    assertThat(a.get(30, SECONDS).outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  @Test
  void sp11_aWaiterVouchesForAnArrivalWithoutAProcess() throws Exception {
    first.process().arrive("p", "a", TEAM, TEN_MINUTES);
    CompletableFuture<SyncResult> b = join(second, "b");
    machines.jump(HOUR);

    third.process().arrive("p", "c", TEAM, TEN_MINUTES);

    assertThat(b.get(30, SECONDS).outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(ints = {60, -60})
  void sp11_aWaitForADeadlineOfAnotherMachineEndsNeitherEarlyNorLate(int jump) throws Exception {
    first.process().arrive("p", "a", TEAM, TEN_MINUTES);
    machines.pass(minutes(5));
    AgentSynchronizer process = second.process();
    CompletableFuture<SyncResult> b = process.joinOrCreateSyncPoint("p", "b", TEAM, TEN_MINUTES);
    machines.jump(minutes(jump));

    machines.pass(minutes(4));
    InternalAccess.admin(process).refreshServerClock();
    process.cleanup(CleanupOptions.COMPLETED);
    assertThat(process.getSyncStatus("p").state()).isEqualTo(SyncState.SYNCING);

    machines.pass(minutes(1));
    assertThat(b.get(30, SECONDS).outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
  }

  @Test
  void sp11_anExtensionAfterAJumpCountsFromTheRealDeadline() throws Exception {
    CompletableFuture<SyncResult> a = join(first, "a");
    machines.jump(HOUR);
    AgentSynchronizer others = second.process();
    others.extendSync("p", minutes(1), null);
    machines.pass(minutes(5));

    others.arrive("p", "b", TEAM, TEN_MINUTES);
    others.arrive("p", "c", TEAM, TEN_MINUTES);

    assertThat(a.get(30, SECONDS).outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  @Test
  void sp11_aProcessWithAnOutdatedReadingDoesNotEndANewWait() throws Exception {
    AgentSynchronizer b = second.process();
    b.meet("earlier", "b", TEAM, ALONE);
    machines.jump(HOUR.negated());
    CompletableFuture<SyncResult> a = join(first, "a");

    b.arrive("p", "b", TEAM, TEN_MINUTES);
    b.arrive("p", "c", TEAM, TEN_MINUTES);

    assertThat(a.get(30, SECONDS).outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  @Test
  void sp12_aWaiterThatDoesNotAnswerDoesNotKeepAGenerationOpen() throws Exception {
    var _ = join(first, "a");
    first.clockIsReachable = false;
    first.sleep(minutes(11));

    assertThat(second.process().arrive("p", "b", TEAM, TEN_MINUTES).generation()).isEqualTo(2);
  }

  @Test
  void sp12_aWaiterEndsTheWaitOfAnEarlierOneThatDoesNotAnswer() throws Exception {
    // A process that began after a's arrival would need a sign of life to arrive (SP-26).
    AgentSynchronizer running = second.process();
    running.meet("q", "b", Set.of("b"));
    machines.pass(Duration.ofSeconds(2));
    var _ = join(first, "a");
    first.clockIsReachable = false;
    first.sleep(minutes(5));
    CompletableFuture<SyncResult> b = running.joinOrCreateSyncPoint("p", "b", TEAM, TEN_MINUTES);

    first.sleep(minutes(5));

    assertThat(b.get(30, SECONDS).outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
  }

  @Test
  void sp03_anEndInTheFutureIsNotAfterTheAgentBegan() throws Exception {
    first.process().meet("p", "a", TEAM, ALONE);
    machines.jump(HOUR.negated());

    assertThat(second.process().meet("p", "b", TEAM, ALONE).late()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {60, -60})
  void sp03_anAgentGetsAGenerationThatEndedAfterAJump(int jump) throws Exception {
    AgentSynchronizer b = second.process();
    b.meet("earlier", "b", TEAM, ALONE);
    machines.jump(minutes(jump));
    machines.pass(minutes(1));
    first.process().meet("p", "a", TEAM, ALONE);
    InternalAccess.admin(b).refreshServerClock();

    assertThat(b.meet("p", "b", TEAM, ALONE).late()).isTrue();
  }

  @Test
  void sp03_anAgentGetsAGenerationThatEndedBeforeAForwardJump() throws Exception {
    AgentSynchronizer b = second.process();
    b.meet("earlier", "b", TEAM, ALONE);
    machines.pass(minutes(1));
    first.process().meet("p", "a", TEAM, ALONE);
    machines.jump(HOUR);
    InternalAccess.admin(b).refreshServerClock();

    assertThat(b.meet("p", "b", TEAM, ALONE).late()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {60, -60})
  void r02_aRunningAgentIsNotDead(int jump) {
    first.process().registry().registerAgent("a", "worker", List.of());
    machines.jump(minutes(jump));

    assertThat(second.process().registry().getAgent("a").orElseThrow().liveness())
        .isNotEqualTo(Liveness.DEAD);
  }

  @Test
  void r02_aHeartbeatInTheFutureHasNoAge() {
    first.process().registry().registerUnattended("a", "worker", List.of(), Map.of());
    machines.jump(HOUR.negated());

    assertThat(second.process().registry().getAgent("a").orElseThrow().liveness())
        .isEqualTo(Liveness.UNKNOWN);
  }

  private static CompletableFuture<SyncResult> join(Machine machine, String agent) {
    return machine.process().joinOrCreateSyncPoint("p", agent, TEAM, TEN_MINUTES);
  }

  private static Duration minutes(int minutes) {
    return Duration.ofMinutes(minutes);
  }
}
