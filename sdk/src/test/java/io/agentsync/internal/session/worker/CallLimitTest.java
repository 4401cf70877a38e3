package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.syncpoint.WatchOperation;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Time in which a process does not run is not held against the server (SP-12). */
class CallLimitTest {

  private final CallLimit limit = new CallLimit(WatchOperation.of("p", "memory", 1), () -> 0);

  CallLimitTest() {
    limit.waitsUntil(OptionalLong.of(millis(10_000)), false);
  }

  private static long millis(long millis) {
    return Duration.ofMillis(millis).toNanos();
  }

  @Test
  void sp12_aPauseBeforeTheDeadlineChangesNothing() {
    limit.paused(millis(2_000), millis(9_000));

    assertThat(limit.due()).hasValue(millis(11_800));
  }

  @Test
  void sp12_afterAPauseThatIncludesTheDeadlineTheWholeTimeIsLeft() {
    limit.paused(millis(9_000), millis(60_000));

    assertThat(limit.due()).hasValue(millis(61_800));
  }

  @Test
  void sp12_shortPausesAfterTheDeadlineAddUp() {
    limit.paused(millis(10_100), millis(10_400));
    limit.paused(millis(11_000), millis(11_200));

    assertThat(limit.due()).hasValue(millis(12_300));
  }
}
