package io.agentsync.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Liveness;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.Eventually;
import io.agentsync.testing.TestSize;
import io.agentsync.testkit.SimulatedMachine;
import io.agentsync.testkit.SlowLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Machines with their own boot IDs and wall clocks, each 20 ms away from the server. */
@Timeout(120)
class SeveralMachinesTest {

  private static final Set<String> BOTH = Set.of("a", "b");

  private final String location =
      TestEnsemble.freshLocation().replace("session-timeout=2s", "session-timeout=4s");
  private final AgentSynchronizer near = AgentSynchronizer.open(location);
  private final List<Distant> machines = new ArrayList<>();

  /** Each link has its own port, and so each machine has its own connection and session. */
  private record Distant(SlowLink link, AgentSynchronizer sync) {}

  private Distant machine(int number) {
    SlowLink link = TestEnsemble.newSlowLink();
    AgentSynchronizer sync =
        AgentSynchronizer.builder()
            .store(link.through(location))
            .time(new SimulatedMachine(number))
            .build();
    machines.add(new Distant(link, sync));
    return machines.get(machines.size() - 1);
  }

  @AfterEach
  void close() {
    for (Distant machine : machines) {
      try {
        machine.sync().close();
      } catch (StoreUnreachableException e) {
        // The test has cut this machine off, so it cannot record the end of its session.
      }
      machine.link().close();
    }
    near.close();
  }

  private static SyncOptions.Builder within(int seconds) {
    return SyncOptions.builder().timeout(Duration.ofSeconds(seconds));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @Tag("full-size-only")
  void sp11_aGenerationIsOverdueOnEveryMachine(int first) throws Exception {
    machine(first).sync().arrive("p", "a", BOTH, within(1).build());
    Thread.sleep(2000);

    SyncResult result = machine(first + 1).sync().meet("p", "b", BOTH, within(1).build());

    assertThat(result.outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
    assertThat(result.generation()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void r02_aHeartbeatCountsOnEveryMachine(int first) {
    machine(first).sync().registry().registerUnattended("writer", "worker", List.of());

    assertThat(InternalAccess.admin(machine(first + 1).sync()).reports().registry().agents())
        .extracting(AgentInfo::liveness)
        .containsExactly(Liveness.ALIVE);
  }

  @Test
  void sp13_anAgentIsLostAlthoughAThirdMachineOpenedTheGeneration() throws Exception {
    Set<String> all = Set.of("a", "b", "c");
    Distant dying = machine(1);
    dying.sync().registry().registerAgent("c", "worker", List.of());
    machine(2).sync().arrive("p", "a", all, within(60).build());
    CompletableFuture<SyncResult> waiting =
        machine(3)
            .sync()
            .joinOrCreateSyncPoint(
                "p", "b", all, within(60).lossGrace(Duration.ofSeconds(1)).build());

    dying.link().close();

    assertThat(waiting.get().outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
  }

  @Test
  void sp03_aNewProcessDoesNotReadTheHistory() throws Exception {
    writeHistory(near);
    Distant far = machine(1);

    assertThat(far.sync().meet("p", "a", Set.of("a")).late()).isFalse();
    assertThat(far.link().bytesReceived()).isLessThan(4_000_000);
  }

  @Test
  @Tag("full-size-only")
  void sp12_aLongHistoryFailsOnlyTheCallThatNeedsIt() throws Exception {
    Distant far = machine(1);
    far.sync().meet("connect", "a", Set.of("a"));
    writeHistory(near);
    far.link().limitBandwidth(1_250_000);
    CompletableFuture<SyncResult> other =
        far.sync().joinOrCreateSyncPoint("other", "a", BOTH, Duration.ofSeconds(2));

    assertThatThrownBy(() -> far.sync().meet("p", "a", Set.of("a"), within(2).build()))
        .isExactlyInstanceOf(StoreException.class)
        .hasMessageContaining("No arrival was recorded");
    assertThat(other.get().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
  }

  /** Leaves two archived journals of 4 MiB, and a short current one. */
  private static void writeHistory(AgentSynchronizer sync) throws InterruptedException {
    SyncOptions large = within(30).payload("x".repeat(100_000)).build();
    for (int i = 0; i < 90; i++) {
      sync.meet("p", "a", Set.of("a"), large);
    }
  }

  @Test
  void aDozenLargePayloadsReachAMachineOnASlowLink() throws Exception {
    List<String> writers = IntStream.range(0, 12).mapToObj(i -> "w" + i).toList();
    Set<String> all = new HashSet<>(writers);
    all.add("far");
    Distant far = machine(1);
    far.link().limitBandwidth(1_250_000);
    CompletableFuture<SyncResult> waiting =
        far.sync().joinOrCreateSyncPoint("p", "far", all, within(60).build());

    SyncOptions large = within(60).payload("x".repeat(190_000)).build();
    writers.forEach(writer -> near.arrive("p", writer, all, large));

    assertThat(waiting.get().outcome()).isEqualTo(SyncOutcome.COMPLETED);
  }

  @Test
  void readingAStoreWithManyRunsTakesFewRoundTrips() throws Exception {
    int runs = TestSize.of(25, 60);
    for (int i = 0; i < runs; i++) {
      try (AgentSynchronizer run =
          AgentSynchronizer.builder().store(location).run("r" + i).build()) {
        run.meet("done", "a", Set.of("a"));
        run.arrive("open", "a", Set.of("a", "missing-" + i), within(600).build());
      }
    }

    assertRoundTrips(50, sync -> assertThat(sync.survey().syncPoints()).hasSize(2 * runs));
    assertRoundTrips(50, sync -> assertThat(sync.diagnoseAll().syncPoints()).hasSize(2 * runs));
    assertRoundTrips(100, sync -> assertThat(sync.statistics().total()).isEqualTo(2L * runs));
    assertRoundTrips(50 + 10 * runs, sync -> sync.cleanup(CleanupOptions.COMPLETED));
  }

  private void assertRoundTrips(int limit, Consumer<AgentSynchronizer> work) {
    Distant far = machine(machines.size());
    work.accept(far.sync());

    assertThat(far.link().roundTrips()).isLessThanOrEqualTo(limit);
  }

  @Test
  @Tag("full-size-only")
  void w01_aProcessThatWaitsAtManySyncPointsMakesFewRoundTrips() throws Exception {
    Distant far = machine(1);
    IntStream.range(0, 200)
        .forEach(i -> near.registry().registerAgent("b" + i, "worker", List.of()));
    List<CompletableFuture<SyncResult>> waits = new CopyOnWriteArrayList<>();
    SyncOptions options = within(600).build();
    for (int i = 0; i < 200; i++) {
      String point = "p" + i;
      Set<String> agents = Set.of("a", "b" + i);
      new Thread(() -> waits.add(far.sync().joinOrCreateSyncPoint(point, "a", agents, options)))
          .start();
    }
    assertThat(Eventually.so(() -> near.listActiveSyncPoints().size() == 200)).isTrue();

    assertThat(Eventually.so(() -> roundTripsInThreeSeconds(far.link()) <= 30)).isTrue();
    assertThat(waits).noneMatch(CompletableFuture::isDone);
  }

  private static long roundTripsInThreeSeconds(SlowLink link) {
    long before = link.roundTrips();
    return CompletableFuture.supplyAsync(
            () -> link.roundTrips() - before,
            CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS))
        .join();
  }
}
