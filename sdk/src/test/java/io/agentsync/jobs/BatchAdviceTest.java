package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.InternalAccess;
import io.agentsync.admin.HealthCheck;
import io.agentsync.model.Finding;
import io.agentsync.model.report.StoreReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class BatchAdviceTest extends SyncJobTestBase {

  private static final Executor OCCUPIED = task -> {};

  /** Fails "a" for another reason, and the other workers with messages that all differ. */
  private static String refused(Agent me, String input) throws IOException {
    throw new IOException(input.equals("a") ? "no sources" : "HTTP 429, request " + input);
  }

  private List<String> remedies() {
    return job.synchronizer().diagnoseSyncIssues("g").findings().stream()
        .map(Finding::remedy)
        .toList();
  }

  @Test
  void severalRateLimitsAreAnsweredWithALimitOnTheWorkers() {
    assertThatThrownBy(fanOut(BatchAdviceTest::refused)::await)
        .hasMessageContainingAll("at a time (atATime)", "run the job again")
        .hasMessageNotContaining("Fix the error");
  }

  @Test
  void theDiagnosisGivesTheSameAdvice() throws Exception {
    var _ = fanOut(BatchAdviceTest::refused).awaitOutcome();

    assertThat(remedies()).isNotEmpty().allMatch(it -> it.contains("atATime"));
  }

  @Test
  void theHealthCheckGivesTheSameAdvice() throws Exception {
    var _ = fanOut(BatchAdviceTest::refused).awaitOutcome();
    StoreReport found =
        InternalAccess.admin(job.synchronizer())
            .reports()
            .diagnoseAll(HealthCheck.usual(time.now().wall()));

    assertThat(found.counting())
        .anyMatch(it -> HealthCheck.afterRateLimit(it, found.points()).isPresent());
  }

  @Test
  void oneRateLimitIsAnOrdinaryError() {
    assertThatThrownBy(job.fanOut("g", List.of("b"), String.class, BatchAdviceTest::refused)::await)
        .hasMessageNotContaining("atATime");
  }

  @Test
  void aQueueBehindARunningWorkerNeedsNoThreads() throws Exception {
    var _ = fanOut(this::hang).on(oneThread).within(Duration.ofHours(1)).awaitAsync();
    started.acquire();
    time.advance(Duration.ofSeconds(40));

    assertThat(job.synchronizer().causes())
        .anyMatch(it -> it.message().endsWith("queued"))
        .noneMatch(it -> it.remedies().toString().contains("executor"));
  }

  @Test
  void aQueueOfWhichNothingHasRunPointsAtTheExecutor() {
    var _ = fanOut(this::echo).on(OCCUPIED).awaitAsync();

    assertThat(remedies()).anyMatch(it -> it.contains("more threads"));
  }
}
