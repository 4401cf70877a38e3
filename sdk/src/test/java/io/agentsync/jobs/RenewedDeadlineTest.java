package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.Contexts;
import io.agentsync.Gathers;
import io.agentsync.InternalAccess;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.model.Finding;
import io.agentsync.model.Gathered;
import io.agentsync.model.ResultType;
import io.agentsync.model.Severity;
import io.agentsync.model.StoryLine;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.report.HealthProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Checks G-16. */
class RenewedDeadlineTest extends SyncJobTestBase {

  private static final Duration EACH = Duration.ofSeconds(90);
  private static final Duration WHOLE = Duration.ofMinutes(2);

  private final Gathers gathers = job.synchronizer().gathers();

  private CompletableFuture<Gathered<String>> lead(Duration each) {
    GatherLead<String> lead =
        new GatherLead<>(
            Contexts.of(job.synchronizer()), "g", "lead", ResultType.of(String.class), wait -> {});
    lead.from(Set.of("a"));
    lead.withoutCountingQueue(each);
    return lead.awaitAsync();
  }

  /** Makes the lead's process take a turn now, instead of within a second. */
  private void pass(Duration length) {
    time.advance(length);
    gathers.start("g", "a");
  }

  private Duration left() {
    Instant deadline = status().point().deadline().orElseThrow();
    return Duration.between(time.now().wall(), deadline);
  }

  private Reports reports() {
    return InternalAccess.admin(job.synchronizer()).reports();
  }

  private List<StoryLine> extensions() {
    return job.synchronizer().story("g").lines().stream()
        .filter(it -> it.what().equals("extend"))
        .toList();
  }

  private List<HealthProblem> incidents(Duration warnAfter) {
    HealthCheck check =
        new HealthCheck(
            Optional.of(warnAfter),
            Optional.empty(),
            Optional.of(HealthCheck.FORGET_AFTER),
            true,
            Set.of(),
            Map.of(),
            time.now().wall());
    return reports().diagnoseAll(check).counting();
  }

  private void runForAnHour() {
    for (int i = 0; i < 60; i++) {
      pass(Duration.ofMinutes(1));
    }
  }

  @Test
  void aShortBatchWritesNoRenewal() {
    var _ = lead(EACH);

    pass(Duration.ofSeconds(59));

    assertThat(left()).isEqualTo(Duration.ofSeconds(61));
  }

  @Test
  void theDeadlineIsRenewedAtHalfTime() {
    var _ = lead(EACH);

    pass(Duration.ofSeconds(60));

    assertThat(left()).isEqualTo(WHOLE);
  }

  @Test
  void theGatherOutlastsAJumpOfTheClock() throws Exception {
    var lead = lead(EACH);

    time.advance(Duration.ofDays(3));
    gathers.deliver("g", "a", "A");

    assertThat(lead.get().success()).isTrue();
  }

  @Test
  void theDeadlineIsRenewedAfterTheMachineWasSuspended() {
    var _ = lead(EACH);

    time.sleep(Duration.ofHours(8));
    pass(Duration.ZERO);

    assertThat(left()).isEqualTo(WHOLE);
  }

  @Test
  void withoutItsLeadTheGatherTimesOut() {
    var lead = lead(EACH);
    runForAnHour();
    lead.cancel(false);

    time.advance(WHOLE);
    gathers.deliver("g", "a", "A");

    assertThat(status().point().outcome()).hasValue(SyncOutcome.TIMED_OUT);
  }

  @Test
  void aLaterLeadContinuesAnOverdueGatherWithItsOwnTimeout() {
    lead(EACH).cancel(false);
    pass(Duration.ofDays(1));

    var _ = lead(Duration.ofSeconds(10));

    assertThat(left()).isEqualTo(Duration.ofSeconds(40));
  }

  @Test
  void anOverdueGatherIsNotToldToExtendItsDeadline() {
    lead(EACH).cancel(false);
    time.advance(Duration.ofDays(1));

    assertThat(reports().judge(reports().diagnose("g")).toSyncDiagnosis().findings())
        .extracting(Finding::remedy)
        .noneMatch(it -> it.contains("extend"));
  }

  @Test
  void theStoryShowsOnlyTheFirstRenewal() {
    var _ = lead(EACH);

    runForAnHour();

    assertThat(extensions()).hasSize(1);
  }

  @Test
  void aLongBatchHasNoFindingAboutItsDeadline() {
    var _ = lead(EACH);
    runForAnHour();

    Agent unusedWorker = job.agent("a").join();

    assertThat(reports().judge(reports().diagnose("g")).toSyncDiagnosis().findings())
        .allMatch(it -> it.severity() == Severity.INFO)
        .extracting(Finding::code)
        .containsExactly("missing-agents");
  }

  @Test
  void aWarningAboutALongWaitCountsFromTheWorkersStart() {
    var _ = lead(EACH);
    runForAnHour();
    Agent unusedWorker = job.agent("a").join();
    assertThat(incidents(Duration.ofSeconds(20))).isEmpty();

    time.advance(Duration.ofSeconds(20));

    assertThat(incidents(Duration.ofSeconds(20))).hasSize(1);
  }
}
