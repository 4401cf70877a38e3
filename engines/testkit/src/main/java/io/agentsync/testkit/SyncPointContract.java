package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SpecConflictException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the sync point behavior that users rely on, which must be the same on every engine. */
public interface SyncPointContract extends StoreOfTest {

  /** The participants in most tests. */
  Set<String> AB = Set.of("a", "b");

  /** A timeout for tests in which an agent is missing. */
  Duration SOON = Duration.ofMillis(200);

  /** All agents get the same result, and can synchronize again. */
  @Test
  default void sp09_allAgentsGetTheSameResult_inEveryGeneration() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      for (int round = 1; round <= 3; round++) {
        CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", AB);
        CompletableFuture<SyncResult> b = sync.joinOrCreateSyncPoint("p", "b", AB);

        assertThat(a.get().generation()).isEqualTo(round);
        assertThat(a.get().withWaited(Duration.ZERO)).isEqualTo(b.get().withWaited(Duration.ZERO));
        assertThat(a.get().success()).isTrue();
      }
    }
  }

  /** A stage that blocks delays no other agent, so stages can meet at the next sync point. */
  @Test
  default void stagesMayBlock() throws Exception {
    Set<String> team = Set.of("a", "b", "c", "d", "e", "f");
    try (AgentSynchronizer sync = synchronizer()) {
      List<CompletableFuture<SyncResult>> chains = new ArrayList<>();
      for (String agent : team) {
        chains.add(
            sync.joinOrCreateSyncPoint("p", agent, team)
                .thenApplyAsync(first -> sync.joinOrCreateSyncPoint("q", agent, team).join()));
      }

      assertThat(chains).allMatch(it -> it.join().success());
    }
  }

  /** A wait for a deregistered agent ends after the grace period. */
  @Test
  default void sp13_aDeregisteredAgentIsLost() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      sync.registry().registerAgent("b", "worker", Set.of());
      CompletableFuture<SyncResult> a =
          sync.joinOrCreateSyncPoint(
              "p", "a", AB, SyncOptions.builder().lossGrace(Duration.ofMillis(500)).build());
      CompletableFuture<SyncResult> withLongTimeout =
          sync.joinOrCreateSyncPoint("q", "a", AB, SyncOptions.builder().waitForLost().build());

      assertThat(sync.registry().deregisterAgent("b")).isTrue();

      SyncResult result = a.get();
      assertThat(result.outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
      assertThat(result.missing()).containsExactly("b");
      assertThat(result.reason().orElseThrow())
          .contains("b was lost: it was deregistered, as detected at");
      assertThat(withLongTimeout.isDone()).isFalse();
    }
  }

  /** All agents get all payloads, and a quorum completes a generation. */
  @Test
  default void sp08_agentsExchangePayloads_andAQuorumIsEnough() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      SyncOptions brings = SyncOptions.builder().quorum(2).payload(Map.of("tests", 12)).build();
      SyncOptions fails =
          SyncOptions.builder().quorum(2).status(ArrivalStatus.FAILED).payload("no disk").build();
      Set<String> abc = Set.of("a", "b", "c");

      CompletableFuture<SyncResult> c = sync.joinOrCreateSyncPoint("p", "c", abc, fails);
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", abc, brings);
      SyncResult b = sync.joinOrCreateSyncPoint("p", "b", abc, brings).get();

      assertThat(b.outcome()).isEqualTo(SyncOutcome.COMPLETED);
      assertThat(b.payloads())
          .isEqualTo(Map.of("a", Map.of("tests", 12L), "b", Map.of("tests", 12L), "c", "no disk"));
      assertThat(a.get().payloads()).isEqualTo(b.payloads()).isEqualTo(c.get().payloads());
    }
  }

  /** An operator can extend a deadline and excuse an agent. */
  @Test
  default void sp16_anOperatorExcusesAndExtends() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", AB);
      Instant before = sync.getSyncStatus("p").deadline().orElseThrow();

      assertThat(sync.extendSync("p", Duration.ofHours(1), "a long build")).isTrue();
      assertThat(sync.getSyncStatus("p").deadline()).contains(before.plus(Duration.ofHours(1)));
      assertThat(sync.excuseAgent("p", "b", "ill")).isTrue();

      assertThat(a.get().outcome()).isEqualTo(SyncOutcome.COMPLETED);
      assertThat(a.get().excused()).containsExactly("b");
      assertThat(sync.excuseAgent("p", "b", "ill")).isFalse();
    }
  }

  /** After a timeout, the result names the missing agents. */
  @Test
  default void sp12_aWaitEndsByItsDeadline() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      long started = System.nanoTime();
      SyncResult result = sync.joinOrCreateSyncPoint("p", "a", AB, SOON).get();

      assertThat(result.outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
      assertThat(result.missing()).containsExactly("b");
      assertThat(Duration.ofNanos(System.nanoTime() - started))
          .isBetween(SOON, SOON.plus(Duration.ofSeconds(2)));
    }
  }

  /** A canceled call withdraws its arrival. */
  @Test
  default void sp06_cancelWithdraws() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      sync.createSyncPoint("p", AB);
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", AB);

      assertThat(a.cancel(true)).isTrue();
      assertThat(a.isCancelled()).isTrue();
      assertThat(sync.getSyncStatus("p").state()).isEqualTo(SyncState.READY);
    }
  }

  /** A call cannot be canceled after its generation has ended. */
  @Test
  default void sp06_cancelAfterTheEndReturnsFalse() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", Set.of("a"));

      assertThat(a.cancel(true)).isFalse();
      assertThat(a.get().success()).isTrue();
    }
  }

  /** Completing the future from outside withdraws the arrival. */
  @Test
  default void sp06_aFutureCompletedByOthersWithdraws() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", AB);

      assertThatThrownBy(a.orTimeout(50, TimeUnit.MILLISECONDS)::get)
          .hasCauseInstanceOf(TimeoutException.class);
      assertThat(Eventually.so(() -> outcome(sync).filter(SyncOutcome.ABORTED::equals).isPresent()))
          .isTrue();
    }
  }

  /** An interrupted call withdraws its arrival. */
  @Test
  default void sp06_anInterruptWithdraws() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      List<Throwable> thrown = new ArrayList<>();
      Thread waiter =
          new Thread(() -> {
            try {
              sync.meet("p", "a", AB);
            } catch (InterruptedException e) {
              thrown.add(e);
            }
          });
      waiter.start();
      assertThat(Eventually.so(() -> !sync.survey().syncPoints().isEmpty())).isTrue();
      waiter.interrupt();
      waiter.join();

      assertThat(thrown).hasSize(1);
      assertThat(sync.getSyncStatus("p").arrived()).isEmpty();
    }
  }

  /** Closing the synchronizer withdraws its arrivals. */
  @Test
  default void sp06_closeWithdraws() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      CompletableFuture<SyncResult> b;
      try (AgentSynchronizer other = synchronizer()) {
        sync.createSyncPoint("p", AB);
        b = other.joinOrCreateSyncPoint("p", "b", AB);
      }
      assertThat(b.get().outcome()).isEqualTo(SyncOutcome.WITHDRAWN);
      assertThat(sync.getSyncStatus("p").arrived()).isEmpty();
    }
  }

  /**
   * A call with different participants returns MISMATCH immediately, and does not disturb the other
   * agents.
   */
  @Test
  default void sp02_anotherSetIsAMismatchAtOnce() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", AB);
      SyncResult b = sync.joinOrCreateSyncPoint("p", "b", Set.of("a", "b", "c")).get();

      assertThat(b.outcome()).isEqualTo(SyncOutcome.MISMATCH);
      assertThat(b.reason().orElseThrow()).contains("{a, b, c}", "{a, b}");
      assertThat(a.isDone()).isFalse();
      assertThat(sync.diagnoseSyncIssues("p").findings())
          .anySatisfy(finding -> assertThat(finding.code()).isEqualTo("mismatched-sets"));
    }
  }

  /** Forcing a generation releases both the waiting agents and those that arrive later. */
  @Test
  default void sp16_forceReleasesWaitingAgents() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", AB);

      assertThat(sync.forceCompleteSync("p", "go on")).isTrue();
      assertThat(a.get().outcome()).isEqualTo(SyncOutcome.FORCED);
      assertThat(a.get().success()).isTrue();
      assertThat(a.get().reason()).contains("go on");
      assertThat(sync.forceCompleteSync("p")).isFalse();
      assertThat(sync.abortSync("p", "too late")).isFalse();
      assertThat(sync.joinOrCreateSyncPoint("p", "b", AB).get().late()).isTrue();
    }
  }

  /**
   * Declaring a sync point again does nothing, but declaring it with different participants is
   * rejected.
   */
  @Test
  default void declaring_isIdempotent_andRefusesAnotherSet() {
    try (AgentSynchronizer sync = synchronizer()) {
      assertThat(sync.createSyncPoint("p", AB).state()).isEqualTo(SyncState.READY);
      assertThat(sync.createSyncPoint("p", AB).generation()).isEqualTo(1);
      assertThatThrownBy(() -> sync.createSyncPoint("p", Set.of("a", "z")))
          .isInstanceOf(SpecConflictException.class)
          .hasMessageContaining("a, b")
          .hasMessageContaining("a, z");
      sync.abortSync("p", "over");
      assertThat(sync.createSyncPoint("p", Set.of("a", "z")).generation()).isEqualTo(2);
    }
  }

  /** A thousand agents can meet at one sync point. */
  @Test
  @Timeout(300)
  default void aThousandAgentsSynchronize() throws Exception {
    SyncOptions unhurried = SyncOptions.builder().timeout(Duration.ofMinutes(5)).build();
    try (AgentSynchronizer sync = synchronizer()) {
      Set<String> crowd = new TreeSet<>();
      for (int i = 0; i < 1000; i++) {
        crowd.add("agent-" + i);
      }
      List<CompletableFuture<SyncResult>> calls = new ArrayList<>();
      for (String agent : crowd) {
        calls.add(sync.joinOrCreateSyncPoint("p", agent, crowd, unhurried));
      }
      for (CompletableFuture<SyncResult> call : calls) {
        assertThat(call.get().arrived()).hasSize(1000);
      }
    }
  }

  /** Aborting a generation releases the waiting agents and gives them the reason. */
  @Test
  default void sp16_abortReleasesWaitingAgents() throws Exception {
    try (AgentSynchronizer sync = synchronizer()) {
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("p", "a", AB);

      assertThat(sync.abortSync("p", "no use")).isTrue();
      assertThat(a.get().outcome()).isEqualTo(SyncOutcome.ABORTED);
      assertThat(a.get().success()).isFalse();
      assertThat(a.get().reason().orElseThrow()).contains("no use");
      assertThat(a.get().missing()).containsExactly("b");
      CompletableFuture<SyncResult> next = sync.joinOrCreateSyncPoint("p", "b", Set.of("b"));
      assertThat(next.get().generation()).isEqualTo(2);
    }
  }

  /** Generation numbers continue after cleanups, even if no agent is running. */
  @Test
  default void j07_numbersContinueAfterTwoCleanups() throws Exception {
    assertThat(generationAfterTwo(CleanupOptions.COMPLETED)).isEqualTo(2);
  }

  /** Generation numbers restart at 1 once a cleanup has deleted the history. */
  @Test
  default void j07_withoutHistoryNumbersBeginAgain() throws Exception {
    Optional<Duration> now = Optional.of(Duration.ZERO);
    Set<SyncState> completed = Set.of(SyncState.COMPLETED);
    CleanupOptions all = new CleanupOptions(Duration.ZERO, completed, Optional.empty(), now, false);
    assertThat(generationAfterTwo(all)).isEqualTo(1);
  }

  /** Completes a generation, and returns the number of the next one after two cleanups. */
  private long generationAfterTwo(CleanupOptions cleanups) throws Exception {
    Set<String> alone = Set.of("a");
    try (AgentSynchronizer first = synchronizer()) {
      first.joinOrCreateSyncPoint("p", "a", alone).get();
    }
    for (int i = 0; i < 2; i++) {
      try (AgentSynchronizer cleaner = synchronizer()) {
        cleaner.cleanup(cleanups);
      }
    }
    try (AgentSynchronizer next = synchronizer()) {
      return next.joinOrCreateSyncPoint("p", "a", alone).get().generation();
    }
  }

  /**
   * A subset of the agents can meet at its own sync point while another agent is waiting for all of
   * them.
   */
  @Test
  default void subsetsUseSyncPointsOfTheirOwn() throws Exception {
    Set<String> abc = Set.of("a", "b", "c");
    try (AgentSynchronizer sync = synchronizer()) {
      CompletableFuture<SyncResult> a = sync.joinOrCreateSyncPoint("all", "a", abc);
      CompletableFuture<SyncResult> b = sync.joinOrCreateSyncPoint("some", "b", Set.of("b", "c"));
      assertThat(sync.joinOrCreateSyncPoint("some", "c", Set.of("b", "c")).get().success())
          .isTrue();
      assertThat(b.get().arrived()).containsExactly("b", "c");
      assertThat(a).isNotDone();
      CompletableFuture<SyncResult> bToo = sync.joinOrCreateSyncPoint("all", "b", abc);
      assertThat(sync.joinOrCreateSyncPoint("all", "c", abc).get().arrived()).isEqualTo(abc);
      assertThat(a.get().success()).isTrue();
      assertThat(bToo.get().success()).isTrue();
    }
  }

  private static Optional<SyncOutcome> outcome(AgentSynchronizer sync) {
    return sync.getSyncStatus("p").outcome();
  }
}
