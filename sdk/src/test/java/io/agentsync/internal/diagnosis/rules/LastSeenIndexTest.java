package io.agentsync.internal.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.model.Moment;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cache keeps the arrivals at a completed sync point, but not its generation. */
class LastSeenIndexTest {

  private final LastSeenIndex index =
      new LastSeenIndex(List.of(Map.of("a", savedAt(10), "b", savedAt(20))), id -> List.of());

  private static LastSeen savedAt(long second) {
    return new LastSeen(
        "q",
        Scope.NONE,
        new Moment(Instant.ofEpochSecond(second), Optional.empty(), 0),
        Caller.UNKNOWN,
        Optional.empty(),
        Optional.empty(),
        Map.of("a", Optional.empty(), "b", Optional.empty()),
        /* everPassed= */ true);
  }

  @Test
  void anAgentWasWaitingBeforeTheLastArrival() {
    assertThat(index.waitAt("a", Instant.ofEpochSecond(15))).map(LastSeen::syncId).contains("q");
  }

  @Test
  void anAgentWasNotWaitingAfterTheLastArrival() {
    assertThat(index.waitAt("a", Instant.ofEpochSecond(25))).isEmpty();
  }
}
