package io.agentsync.internal.registry;

import static io.agentsync.internal.registry.TestRecords.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.registry.AgentRecord.StatusChange;
import io.agentsync.model.AgentStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReportedProgressTest {

  @Test
  void theWaitForAdmissionToATeamIsNotAStep() {
    Application application = new Application(List.of("work"), Duration.ofMinutes(30));

    ReportedProgress admitted =
        ReportedProgress.since(at(0))
            .after(reportAt(2).applying(Optional.of(application)))
            .after(reportAt(600));

    assertThat(admitted.longestStep()).isEqualTo(Duration.ofSeconds(2));
  }

  private static StatusChange reportAt(long seconds) {
    return new StatusChange(
        "op" + seconds,
        "registration",
        AgentStatus.ACTIVE,
        Optional.of("action"),
        Optional.empty(),
        Optional.empty(),
        at(seconds));
  }
}
