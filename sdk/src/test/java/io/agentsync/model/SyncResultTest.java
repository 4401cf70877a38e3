package io.agentsync.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SyncResultTest {

  private static SyncResult result(
      SyncOutcome outcome, Set<String> missing, Optional<String> reason) {
    return new SyncResult(
        "publish",
        59,
        outcome,
        false,
        Set.of("ann", "bob"),
        missing.isEmpty() ? Set.of("ann", "bob") : Set.of("ann"),
        missing,
        Set.of(),
        Map.of("ann", "a secret"),
        reason,
        reason.map(any -> "ops"),
        Duration.ofMillis(10_250));
  }

  @Test
  void theTextOfASuccessHasNoPayloads() {
    assertThat(result(SyncOutcome.COMPLETED, Set.of(), Optional.empty()))
        .hasToString("publish #59: COMPLETED after 10s, 2 of 2 arrived");
  }

  @Test
  void theTextOfAFailureSaysWhoAndWhy() {
    assertThat(result(SyncOutcome.ABORTED, Set.of("bob"), Optional.of("deploying")))
        .hasToString(
            "publish #59: ABORTED after 10s, 1 of 2 arrived; missing: bob; ended by ops; deploying");
  }

  @Test
  void theTextStaysOneShortLine() {
    Set<String> many = IntStream.range(0, 500).mapToObj(i -> "w" + i).collect(Collectors.toSet());
    String reason = "first\nsecond" + "x".repeat(5_000);

    assertThat(result(SyncOutcome.ABORTED, many, Optional.of(reason)).toString())
        .hasLineCount(1)
        .hasSizeLessThan(350);
  }
}
