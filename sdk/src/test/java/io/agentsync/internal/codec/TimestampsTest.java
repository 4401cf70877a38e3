package io.agentsync.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.testing.TestSize;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimestampsTest {

  private static final Instant START = Instant.parse("2026-01-31T12:00:00.001Z");

  @Test
  void severalThreadsWriteTimesOfDifferentMinutes() {
    assertThat(
            IntStream.range(0, TestSize.of(20_000, 200_000))
                .parallel()
                .mapToObj(minute -> START.plusSeconds(60L * minute))
                .filter(time -> !Timestamps.write(time).equals(time.toString())))
        .isEmpty();
  }
}
