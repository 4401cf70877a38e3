package io.agentsync.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedNewsTest {

  @ParameterizedTest
  @CsvSource({
    "b, timeout, 59, false",
    "b, timeout, 60, true",
    "b, timeout, -60, true",
    "a, timeout, 1, true",
    "b, loss, 1, true"
  })
  void onlyAnotherWitnessOfARecentEventIsSilent(
      String witness, String event, int seconds, boolean logs) {
    SharedNews news = new SharedNews();
    assertThat(news.claim("a", List.of("timeout"), Instant.EPOCH)).isTrue();

    assertThat(news.claim(witness, List.of(event), Instant.EPOCH.plusSeconds(seconds)))
        .isEqualTo(logs);
  }
}
