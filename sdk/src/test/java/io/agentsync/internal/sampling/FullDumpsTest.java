package io.agentsync.internal.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class FullDumpsTest {

  private long nanos;
  private long lastId = 30;
  private int alive = 30;
  private int attempts;
  private boolean diskIsFull;

  private final FullDumps dumps =
      new FullDumps(Duration.ofMillis(10), this::take, () -> nanos, () -> lastId);

  @Test
  void aJvmThatMayHaveManyThreadsIsNotDumped() {
    lastId = 100_000;

    assertThat(dumps.ifSmall(Set.of())).isEmpty();
    assertThat(attempts).isZero();
  }

  @Test
  void threadsThatHadEndedAtTheLastDumpDoNotCount() {
    for (int i = 0; i < 10; i++) {
      lastId += 1_500;
      nanos += Duration.ofSeconds(1).toNanos();

      assertThat(dumps.ifSmall(Set.of())).isPresent();
    }
  }

  @Test
  void thePauseGrowsWithTheLastDump() {
    alive = 1_000;
    assertThat(dumps.atAnySize()).isPresent();

    nanos += Duration.ofMillis(9_999).toNanos();
    assertThat(dumps.atAnySize()).isEmpty();
    nanos += Duration.ofMillis(1).toNanos();
    assertThat(dumps.atAnySize()).isPresent();
  }

  @Test
  void aFailedDumpIsRetriedAfterAMinute() {
    diskIsFull = true;
    for (int second = 0; second <= 60; second++) {
      assertThat(dumps.ifSmall(Set.of())).isEmpty();
      nanos += Duration.ofSeconds(1).toNanos();
    }

    assertThat(attempts).isEqualTo(2);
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

    assertThat(dump.blockerOf(3)).isEqualTo(new ThreadRef(1, "#1"));
  }

  @Test
  @Timeout(60)
  void aRealDumpHasTheStackOfAVirtualThread() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    Thread virtual =
        Thread.ofVirtual()
            .name("say \"hi\"\n")
            .start(() -> {
              try {
                never.await();
              } catch (InterruptedException end) {
                Thread.currentThread().interrupt();
              }
            });
    try {
      while (virtual.getState() != Thread.State.WAITING) {
        Thread.sleep(1);
      }
      Optional<FullDump> dump;
      do {
        Thread.sleep(5);
        dump = FullDump.take(Set.of(virtual.threadId()));
      } while (dump.isEmpty());
      ThreadDump dumped = dump.get().stacks().get(virtual.threadId());

      assertThat(StackReader.read(dumped, false, 0))
          .isEqualTo(StackReader.read(ThreadDump.of(virtual, virtual.getStackTrace()), false, 0));
    } finally {
      virtual.interrupt();
    }
  }

  private Optional<FullDump> take(Set<Long> wanted) throws IOException {
    attempts++;
    if (diskIsFull) {
      throw new IOException("No space left on device");
    }
    return Optional.of(
        read(
            IntStream.range(0, alive)
                .mapToObj("{\"tid\": \"%d\"}"::formatted)
                .collect(Collectors.joining(","))));
  }

  private static FullDump read(String threads) {
    String json = "{\"threadContainers\": [{\"threads\": [" + threads + "]}]}";
    return FullDump.read(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)), Set.of());
  }
}
