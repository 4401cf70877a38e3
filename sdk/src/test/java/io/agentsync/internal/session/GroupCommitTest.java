package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How long an agent leaves its arrival to others. */
class GroupCommitTest {

  private static final long TRIP = Duration.ofMillis(4).toNanos();
  private static final long NOW = -7;

  private final GroupCommit groupCommit = new GroupCommit();

  @Test
  void theFirstAgentWaitsForARoundTrip_theLastOneNotAtAll() {
    groupCommit.completed(3, TRIP, NOW);

    assertThat(groupCommit.delay(NOW)).isEqualTo(TRIP);
    assertThat(groupCommit.delay(NOW + 10)).isEqualTo(TRIP - 10);
    assertThat(groupCommit.delay(NOW + 20)).isZero();
    assertThat(groupCommit.delay(NOW + 30)).isZero();
  }

  @Test
  void anAgentThatReturnsAloneOrLateDoesNotWait() {
    assertThat(groupCommit.delay(NOW)).isZero();
    groupCommit.completed(2, TRIP, NOW);
    assertThat(groupCommit.delay(NOW + TRIP)).isZero();
    groupCommit.completed(1, TRIP, NOW);
    assertThat(groupCommit.delay(NOW)).isZero();
  }

  @Test
  void noAgentWaitsForAShortRoundTrip_orForLong() {
    groupCommit.completed(2, 199_999, NOW);
    assertThat(groupCommit.delay(NOW)).isZero();
    groupCommit.completed(2, Duration.ofSeconds(3).toNanos(), NOW);
    assertThat(groupCommit.delay(NOW)).isEqualTo(Duration.ofMillis(5).toNanos());
  }
}
