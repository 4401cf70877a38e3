package io.agentsync.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.admin.ReportedReasons.State;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ReportedReasonsTest {

  private static final Instant BEFORE = Instant.EPOCH;
  private static final Instant NOW = BEFORE.plusSeconds(600);

  private final ReportedReasons check = new ReportedReasons(State.startingAt(BEFORE), NOW);

  @Test
  void theNextCheckBeginsWhereACompleteCheckEnded() {
    assertThat(check.finish(true).checked()).isEqualTo(NOW);
  }

  @Test
  void theNextCheckRepeatsThePeriodOfAnIncompleteCheck() {
    assertThat(check.finish(false).checked()).isEqualTo(BEFORE);
  }
}
