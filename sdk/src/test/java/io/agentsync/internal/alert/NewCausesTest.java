package io.agentsync.internal.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NewCausesTest {

  private static final Instant NOW = Instant.parse("2026-01-01T22:00:00Z");
  private static final List<Explanation> TWO =
      List.of(failed("a", "disk full"), failed("b", "bad login"));

  private final NewCauses causes = new NewCauses();

  @Test
  void agentsThatFailedForDifferentReasonsAreBothReported() {
    assertThat(causes.among(TWO, NOW)).isEqualTo(TWO);
  }

  @Test
  void theNextPollReportsNeitherAgain() {
    causes.among(TWO, NOW);

    assertThat(causes.among(TWO, NOW.plusSeconds(1))).isEmpty();
  }

  private static Explanation failed(String agent, String reason) {
    return Explanation.of(
        new Cause(
            CauseKind.FAILED,
            Severity.ERROR,
            Optional.empty(),
            Set.of(agent),
            Set.of("lead"),
            Set.of("p"),
            "p",
            Optional.of(NOW),
            false,
            reason,
            "",
            List.of(),
            List.of()),
        Scope.NONE);
  }
}
