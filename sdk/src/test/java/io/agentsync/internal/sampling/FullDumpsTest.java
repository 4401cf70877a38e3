package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Real dumps are left to {@code HungAgentsTest}, because other tests run virtual threads here. */
class FullDumpsTest {

  private long nanos;
  private long lastId = 30;
  private Map<Long, Long> carriers = Map.of(20L, 1L, 21L, 1L);
  private int attempts;
  private boolean diskIsFull;
  private Runnable duringDump = () -> {};

  private final FullDumps dumps =
      new FullDumps(this::take, () -> carriers, () -> nanos, () -> lastId++);

  @Test
  void oneDumpServesAWholeStandstill() {
    assertThat(askFor(3_600)).isNotNull();
    assertThat(attempts).isOne();
  }

  @Test
  void thereIsNoDumpWhileVirtualThreadsKeepRunning() {
    askFor(3_600, second -> runOnACarrier(second / 3));

    assertThat(attempts).isZero();
  }

  @Test
  void aProgramWithLongCallsGetsOnlyAFewDumps() {
    askFor(86_400, second -> runOnACarrier(second / 60));

    assertThat(attempts).isEqualTo(4);
  }

  @Test
  void aDumpIsOutdatedOnceAVirtualThreadHasRun() {
    askFor(5);
    runOnACarrier(2);

    assertThat(askFor(1)).isNull();
  }

  @Test
  void aDumpIsOutdatedIfAVirtualThreadHasRunMeanwhile() {
    duringDump = () -> runOnACarrier(2);

    assertThat(askFor(5)).isNull();
    assertThat(attempts).isOne();
  }

  @Test
  void aDumpIsOutdatedIfACarrierMayHaveComeAndGone() {
    askFor(5);
    nanos += Duration.ofSeconds(30).toNanos();

    assertThat(askFor(1)).isNull();
  }

  @Test
  void theEndOfIdleCarriersKeepsTheDump() {
    askFor(5);
    carriers = Map.of();

    assertThat(askFor(1)).isNotNull();
  }

  @Test
  void aJvmThatHasHadManyThreadsIsNotDumped() {
    lastId = 100_000;

    askFor(3_600);

    assertThat(attempts).isZero();
  }

  @Test
  void aFailedDumpIsRetriedLessAndLessOften() {
    diskIsFull = true;

    assertThat(askFor(3_600)).isNull();
    assertThat(attempts).isEqualTo(10);
  }

  @Test
  void aThreadDoesNotOwnTheMonitorOnWhichItIsWaiting() {
    FullDump dump =
        read(
            """
            {"tid": "1", "name": "", "monitorsOwned": [{"depth": 2, "locks": [null, "M@1"]}]},
            {"tid": "2", "name": "b", "waitingOn": "M@1", "monitorsOwned": [{"locks": ["M@1"]}]},
            {"tid": "3", "name": "c", "blockedOn": "M@1", "monitorsOwned": [{"locks": ["M@1"]}]}
            """);

    assertThat(dump.wantedBy(3)).isEqualTo(new FullDump.Wanted("M@1", new ThreadRef(1, "#1")));
  }

  @Test
  void aSleepingTaskIsWorking_andAnIdleOneIsNot() {
    FullDump dump =
        read(
            """
            {"tid": "1", "state": "TIMED_WAITING", "stack": [
              "java.base/java.lang.Thread.sleep(Thread.java:540)", "app//Saver.save(Unknown Source)"]},
            {"tid": "2", "state": "WAITING", "stack": [
              "java.base/java.util.concurrent.LinkedBlockingQueue.take(LinkedBlockingQueue.java:435)",
              "Saver.save(Saver.java:8)"]}
            """);

    assertThat(dump.working()).containsExactly(1L);
  }

  private void runOnACarrier(long cpuNanos) {
    carriers = Map.of(20L, 1L, 21L, cpuNanos);
  }

  private @Nullable FullDump askFor(int seconds) {
    return askFor(seconds, second -> {});
  }

  private @Nullable FullDump askFor(int seconds, IntConsumer beforeEach) {
    FullDump last = null;
    for (int second = 0; second < seconds; second++) {
      beforeEach.accept(second);
      nanos += Duration.ofSeconds(1).toNanos();
      last = dumps.current(any -> true);
    }
    return last;
  }

  private FullDump take() throws IOException {
    attempts++;
    if (diskIsFull) {
      throw new IOException("No space left on device");
    }
    duringDump.run();
    return read("");
  }

  private static FullDump read(String threads) {
    String json = "{\"threadContainers\": [{\"threads\": [" + threads + "]}]}";
    return FullDump.read(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)));
  }
}
