package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When an agent leaves its arrival to others. */
class GroupCommitTest {

  private static final long NOW = -7;
  private static final long TOO_LATE = NOW + Duration.ofMillis(5).toNanos();

  private final GroupCommit groupCommit = new GroupCommit(NOW);

  @Test
  void allAgentsButTheLastLeaveIt() {
    groupCommit.met(3, NOW);

    assertThat(groupCommit.othersFollow(NOW)).isTrue();
    assertThat(groupCommit.othersFollow(TOO_LATE - 1)).isTrue();
    assertThat(groupCommit.othersFollow(TOO_LATE - 1)).isFalse();
  }

  @Test
  void anAgentThatComesForTheFirstTimeDoesNot() {
    assertThat(groupCommit.othersFollow(NOW)).isFalse();
  }

  @Test
  void anAgentThatReturnsLateDoesNot() {
    groupCommit.met(2, NOW);

    assertThat(groupCommit.until()).isEqualTo(TOO_LATE);
    assertThat(groupCommit.othersFollow(TOO_LATE)).isFalse();
  }
}
