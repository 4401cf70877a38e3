package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.testkit.SlowLink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Waits end on time although the server is far away, and the link to it is slow. */
@Tag("full-size-only")
@Timeout(120)
class WaitsOnSlowLinkTest {

  private static final Set<String> BOTH = Set.of("a", "b");

  private final TestServer server = TestServer.shared();
  private final String location = server.newLocation();
  private final SlowLink link = new SlowLink(server.port(), Duration.ofMillis(20));
  private final AgentSynchronizer near = inRun(location);
  private final AgentSynchronizer far = inRun(link.through(location));

  private static AgentSynchronizer inRun(String location) {
    return AgentSynchronizer.builder().store(location).run("r").build();
  }

  @AfterEach
  void close() {
    far.close();
    near.close();
    link.close();
  }

  private static SyncOptions.Builder within(int seconds) {
    return SyncOptions.builder().timeout(Duration.ofSeconds(seconds));
  }

  @Test
  void sp12_aLongHistoryFailsACallOnTime_andIsTransferredOnce() throws Exception {
    SyncOptions large = within(30).payload("x".repeat(100_000)).build();
    for (int i = 0; i < 60; i++) {
      near.meet("p", "a", Set.of("a"), large);
    }
    far.meet("connect", "a", Set.of("a"));
    link.limitBandwidth(1 << 20);

    assertThatThrownBy(() -> far.meet("p", "a", Set.of("a"), within(2).round(1).build()))
        .isExactlyInstanceOf(StoreException.class)
        .hasMessageContainingAll("read so far", "No arrival was recorded");

    assertThat(far.meet("p", "a", Set.of("a"), within(60).round(1).build()).late()).isTrue();
    assertThat(link.bytesReceived()).isLessThan(8_000_000);
  }

  @Test
  void sp12_manyDeadlinesThatPassTogetherShareRoundTrips() throws Exception {
    far.meet("connect", "a", Set.of("a"));
    long end = System.nanoTime() + Duration.ofSeconds(15).toNanos();
    List<CompletableFuture<SyncResult>> waits =
        IntStream.range(0, 200).mapToObj(i -> waitUntil("p" + i, end)).toList();

    TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    long before = link.roundTrips();
    waits.forEach(wait -> wait.handle((result, failure) -> true).join());
    TestServer.soon(() ->
        assertThat(near.survey().syncPoints())
            .filteredOn(point -> point.outcome().equals(Optional.of(SyncOutcome.TIMED_OUT)))
            .hasSize(waits.size()));

    // At 20 ms each, this is what fits into 2 s. One after the other, they would take 600.
    assertThat(link.roundTrips() - before).isLessThan(100);
  }

  private CompletableFuture<SyncResult> waitUntil(String point, long end) {
    return CompletableFuture.completedFuture(point)
        .thenComposeAsync(
            id ->
                far.joinOrCreateSyncPoint(id, "a", BOTH, Duration.ofNanos(end - System.nanoTime())),
            task -> new Thread(task).start());
  }
}
