package io.agentsync.barriers;

import static io.agentsync.testing.Machines.HOUR;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Liveness;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.testing.Machines;
import io.agentsync.testing.Machines.Machine;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times mean the same on machines whose wall clocks are an hour off, in opposite directions. */
@Tag("needs-time")
class OneClockTest {

  private static final Set<String> TEAM = Set.of("a", "b");
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final SyncOptions FOR_A_MINUTE = SyncOptions.builder().timeout(MINUTE).build();
  private static final SyncOptions ALONE = SyncOptions.builder().quorum(1).build();

  private final Machines machines = new Machines();
  private final Machine fast = machines.machine(HOUR);
  private final Machine slow = machines.machine(HOUR.negated());

  @AfterEach
  void close() {
    machines.close();
  }

  @Test
  void sp12_anArrivalDoesNotCompleteAnOverdueGenerationOfAnotherMachine() {
    fast.process().arrive("p", "a", TEAM, FOR_A_MINUTE);
    machines.pass(MINUTE.multipliedBy(2));

    SyncStatus status = slow.process().arrive("p", "b", TEAM, FOR_A_MINUTE);

    assertThat(status.generation()).isEqualTo(2);
    assertThat(status.arrived()).containsExactly("b");
  }

  @Test
  void sp11_aWallClockThatIsAheadEndsNoGeneration() {
    slow.process().arrive("p", "a", TEAM, FOR_A_MINUTE);
    machines.pass(Duration.ofSeconds(30));

    assertThat(fast.process().arrive("p", "b", TEAM, FOR_A_MINUTE).state())
        .isEqualTo(SyncState.COMPLETED);
  }

  @Test
  void sp12_aCleanupEndsAnOverdueGenerationOfAnotherMachine() {
    fast.process().arrive("p", "a", TEAM, FOR_A_MINUTE);
    machines.pass(MINUTE.multipliedBy(2));
    AgentSynchronizer elsewhere = slow.process();

    elsewhere.cleanup(CleanupOptions.COMPLETED);

    assertThat(elsewhere.getSyncStatus("p").outcome()).hasValue(SyncOutcome.TIMED_OUT);
  }

  @Test
  void sp12_aWaitEndsAnOverdueGenerationOfAnotherMachine() throws Exception {
    fast.process().arrive("p", "a", TEAM, FOR_A_MINUTE);
    machines.pass(MINUTE.multipliedBy(2));

    assertThat(slow.process().awaitSyncPoint("p", Duration.ofSeconds(20)).map(SyncResult::outcome))
        .hasValue(SyncOutcome.TIMED_OUT);
  }

  @Test
  void aStatusHasTheServersTimes() {
    fast.process().arrive("p", "a", TEAM, FOR_A_MINUTE);
    machines.pass(Duration.ofSeconds(30));

    SyncStatus status = slow.process().getSyncStatus("p");

    assertThat(status.deadline().orElseThrow())
        .isCloseTo(machines.serverTime().plusSeconds(30), within(10, ChronoUnit.SECONDS));
  }

  @ParameterizedTest
  @CsvSource({"0, ALIVE", "40, LATE", "90, SUSPECT"})
  void r02_aHeartbeatHasTheSameAgeOnEveryMachine(int seconds, Liveness expected) {
    fast.process().registry().registerUnattended("a", "worker", List.of(), Map.of());
    machines.pass(Duration.ofSeconds(seconds));

    assertThat(agentSeenFrom(fast).liveness()).isEqualTo(expected);
    assertThat(agentSeenFrom(slow).liveness()).isEqualTo(expected);
  }

  @Test
  void r02_aHeartbeatWithoutTheServersTimeIsNotFromBeforeAReboot() {
    fast.revealsTime = false;
    fast.process().registry().registerUnattended("a", "worker", List.of(), Map.of());

    assertThat(agentSeenFrom(slow).liveness()).isEqualTo(Liveness.UNKNOWN);
  }

  @Test
  void r02_aClientWithoutTheServersTimeDoesNotKnowTheAgeOfAHeartbeat() {
    fast.process().registry().registerUnattended("a", "worker", List.of(), Map.of());
    slow.revealsTime = false;

    assertThat(agentSeenFrom(slow).liveness()).isEqualTo(Liveness.UNKNOWN);
  }

  @Test
  void r02_withoutAnyServerTime_anotherBootIsStillNotAnEarlierOne() {
    fast.revealsTime = false;
    slow.revealsTime = false;
    fast.process().registry().registerUnattended("a", "worker", List.of(), Map.of());

    assertThat(agentSeenFrom(slow).liveness()).isEqualTo(Liveness.UNKNOWN);
  }

  @Test
  void sp13_anAgentIsLostInAGenerationThatAThirdMachineOpened() throws Exception {
    Set<String> team = Set.of("a", "b", "c");
    AgentSynchronizer third = machines.machine(Duration.ZERO).process();
    third.registry().registerAgent("c", "worker", List.of());
    fast.process().arrive("p", "a", team, SyncOptions.builder().timeout(HOUR).build());
    machines.pass(Duration.ofSeconds(2));
    CompletableFuture<SyncResult> wait =
        slow.process()
            .joinOrCreateSyncPoint(
                "p", "b", team, SyncOptions.builder().lossGrace(Duration.ZERO).build());

    third.close();

    assertThat(wait.get(30, SECONDS).outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
  }

  @Test
  void sp03_anAgentGetsAGenerationThatEndedElsewhereAfterItBegan() throws Exception {
    AgentSynchronizer b = fast.process();
    machines.pass(Duration.ofSeconds(5));
    slow.process().meet("p", "a", TEAM, ALONE);

    SyncResult result = b.meet("p", "b", TEAM, ALONE);

    assertThat(result.late()).isTrue();
    assertThat(result.generation()).isEqualTo(1);
  }

  @Test
  void sp03_anAgentNeverGetsAGenerationThatEndedElsewhereJustBeforeItBegan() throws Exception {
    AgentSynchronizer a = fast.process();
    for (int round = 0; round < 20; round++) {
      a.meet("p" + round, "a", TEAM, ALONE);

      assertThat(slow.process().meet("p" + round, "b", TEAM, ALONE).late()).isFalse();
    }
  }

  @Test
  void sp03_anAgentThatBeginsAnewSkipsWhatEndedElsewhereBefore() throws Exception {
    AgentSynchronizer b = slow.process();
    b.meet("other", "b", TEAM, ALONE);
    machines.pass(Duration.ofSeconds(5));
    fast.process().meet("p", "a", TEAM, ALONE);

    b.beginAnew("b");

    assertThat(b.meet("p", "b", TEAM, ALONE).late()).isFalse();
  }

  @Test
  void sp03_aNewProcessNeedsNoHistoryFromAnotherMachine() throws Exception {
    AgentSynchronizer a = fast.process();
    a.meet("p", "a", TEAM, ALONE);
    a.cleanupSyncPoint("p");
    machines.pass(Duration.ofSeconds(1));

    assertThat(slow.process().meet("p", "b", TEAM, ALONE).generation()).isEqualTo(2);
    assertThat(slow.historyReads).hasValue(0);
  }

  @Test
  void aProcessReadsTheClockAgainAfterItsMachineHasSlept() {
    AgentSynchronizer a = fast.process();
    a.arrive("before", "a", TEAM, FOR_A_MINUTE);
    fast.sleep(HOUR);

    a.arrive("p", "a", TEAM, FOR_A_MINUTE);

    assertThat(slow.process().arrive("p", "b", TEAM, FOR_A_MINUTE).state())
        .isEqualTo(SyncState.COMPLETED);
  }

  @Test
  void callsDoNotReadTheClock() throws Exception {
    AgentSynchronizer a = fast.process();
    for (int i = 0; i < 100; i++) {
      a.meet("p", "a", TEAM, ALONE);
    }

    assertThat(fast.readings).hasValueLessThan(5);
  }

  @Test
  void anUnreachableServerIsWaitedForOnlyOnce() {
    fast.clockIsReachable = false;

    assertThatThrownBy(() -> fast.process().meet("p", "a", TEAM, ALONE))
        .isInstanceOf(StoreUnreachableException.class);
    assertThat(fast.readings).hasValue(1);
  }

  @Test
  void theCheckupShowsHowFarTheMachinesClockIsOff() {
    assertThat(slow.process().checkUp())
        .map(Check::toString)
        .anyMatch(text -> text.contains("this machine's clock is") && text.contains("behind"));
  }

  private static AgentInfo agentSeenFrom(Machine machine) {
    return machine.process().registry().getAgent("a").orElseThrow();
  }
}
