package io.agentsync.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.testing.TestSize;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {

  @ParameterizedTest
  @CsvSource({
    "PT0S, 0s",
    "PT1H30M, 1h30m",
    "PT0.1S, 100ms",
    "PT0.0001S, 0.1ms",
    "PT-1.5S, -1s500ms",
    "PT-90S, -1m30s",
    "P4000D, 4000d",
    "PT-9223372036854775808S, -106751991167300d15h30m8s"
  })
  void aDurationIsWrittenAsPeopleTypeIt(Duration duration, String text) {
    assertThat(Durations.format(duration)).isEqualTo(text);
  }

  @Test
  void whatIsWrittenCanBeReadBack() {
    Random random = new Random(TestSize.SEED);
    for (int i = 0; i < 200; i++) {
      Duration duration = Duration.ofNanos(random.nextLong() >>> (1 + random.nextInt(63)));
      assertThat(Durations.parse(Durations.format(duration))).hasValue(duration);
    }
  }
}
