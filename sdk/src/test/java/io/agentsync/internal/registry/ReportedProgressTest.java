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

  private static final Optional<Application> APPLICATION =
      Optional.of(new Application(List.of("work"), Duration.ofMinutes(30)));

  @Test
  void aReportDuringAnApplicationKeepsItsStart() {
    ReportedProgress waiting =
        ReportedProgress.since(at(0))
            .after(reportAt(2).applying(APPLICATION))
            .after(reportAt(600).applying(APPLICATION));

    assertThat(waiting.lastAction()).isEqualTo(at(2));
  }

  @Test
  void theWaitForAdmissionToATeamIsNotAStep() {
    ReportedProgress admitted =
        ReportedProgress.since(at(0)).after(reportAt(2).applying(APPLICATION)).after(reportAt(600));

    assertThat(admitted.longestStep()).isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void allWaitsBetweenTwoReportsAreTakenOutOfTheStep() {
    ReportedProgress progress =
        ReportedProgress.since(at(0))
            .afterWaiting(Duration.ofSeconds(20))
            .after(reportAt(33).afterWaiting(Duration.ofSeconds(10)));

    assertThat(progress.longestStep()).isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void aWaitDoesNotShortenTheNextStep() {
    ReportedProgress progress =
        ReportedProgress.since(at(0))
            .afterWaiting(Duration.ofSeconds(20))
            .after(reportAt(21))
            .after(reportAt(30));

    assertThat(progress.longestStep()).isEqualTo(Duration.ofSeconds(9));
  }

  private static StatusChange reportAt(long seconds) {
    return new StatusChange(
        "op" + seconds,
        "registration",
        AgentStatus.ACTIVE,
        Optional.of("action"),
        Optional.empty(),
        Optional.empty(),
        at(seconds),
        Optional.empty());
  }
}
