package io.agentsync.internal.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockBoundsTest {

  @Test
  void aSlowReadingDoesNotSpoilAFastOne() {
    assertThat(bounds(100, 120).narrowedBy(bounds(0, 900))).isEqualTo(bounds(100, 120));
  }

  @Test
  void twoReadingsNarrowEachOther() {
    assertThat(bounds(100, 120).narrowedBy(bounds(110, 130))).isEqualTo(bounds(110, 120));
  }

  @ParameterizedTest
  @ValueSource(longs = {5_000, -5_000})
  void afterAJumpOnlyTheNewReadingCounts(long millis) {
    ClockBounds jumped = bounds(millis, millis + 20);

    assertThat(bounds(0, 20).narrowedBy(jumped)).isEqualTo(jumped);
  }

  @Test
  void theBoundsAllowForDrift() {
    long later = Duration.ofSeconds(10).toNanos();

    assertThat(bounds(0, 0).earliestAt(later)).isEqualTo(Instant.ofEpochMilli(9_999));
    assertThat(bounds(0, 0).latestAt(later)).isEqualTo(Instant.ofEpochMilli(10_001));
  }

  private static ClockBounds bounds(long earliest, long latest) {
    return new ClockBounds(0, Instant.ofEpochMilli(earliest), Instant.ofEpochMilli(latest));
  }
}
