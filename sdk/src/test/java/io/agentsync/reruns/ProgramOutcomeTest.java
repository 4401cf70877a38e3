package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.jobs.SyncJobTestBase;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.JobStatus;
import io.agentsync.model.JobStatus.Outcome;
import io.agentsync.model.JobStatus.Stage;
import io.agentsync.model.text.Programs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a program makes of its failures (JOB-12), and what {@code status} says about it. */
@Timeout(60)
class ProgramOutcomeTest extends SyncJobTestBase {

  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final Set<String> refused = ConcurrentHashMap.newKeySet();

  private String work(Agent me, String input) throws IOException {
    ran.add(input);
    return refused.contains(input) ? broken() : input;
  }

  private String step(String id, String input) throws InterruptedException {
    return job.step(id, input, String.class, LIMIT, this::work);
  }

  private List<String> findings(List<String> inputs) throws InterruptedException {
    return job.resume(lead ->
        List.copyOf(
            job.fanOut("g", inputs, String.class, this::work)
                .atLeast(2)
                .await()
                .values()
                .values()));
  }

  private String withFallback() throws InterruptedException {
    return job.resume(lead -> {
      try {
        return step("first", "a");
      } catch (GatherFailedException e) {
        return step("second", "b");
      }
    });
  }

  private void recover() {
    refused.clear();
    ran.clear();
    time.advance(Duration.ofSeconds(1));
  }

  private JobStatus jobStatus() {
    return job.status().orElseThrow();
  }

  @Test
  void anUnknownJobHasNoStatus_andStaysUnknown() {
    assertThat(job.status()).isEmpty();
    assertThat(InternalAccess.admin(job.synchronizer()).job().exists()).isFalse();
  }

  @Test
  void theStatusCountsTheWorkersOfEachStage_inOrder() throws Exception {
    refused.add("c");
    step("plan", "x");
    time.advance(Duration.ofSeconds(1));
    findings(ABC);

    assertThat(jobStatus().stages())
        .containsExactly(new Stage("plan", 1, 1, 0), new Stage("g", 3, 2, 1));
  }

  @Test
  void aJobIsRunningAsSoonAsItsBlockBegins() throws Exception {
    Outcome inside = job.resume(lead -> jobStatus().outcome());

    assertThat(inside).isEqualTo(Outcome.RUNNING);
  }

  @Test
  void job12_aFallbackLeavesAPartialJob_withTheFailureAsItsReason() throws Exception {
    refused.add("a");
    withFallback();

    assertThat(jobStatus().outcome()).isEqualTo(Outcome.PARTIAL);
    assertThat(jobStatus().reason().orElseThrow()).contains("no sources");
  }

  @Test
  void job12_aFallbackIsNotUsedOnceTheFirstChoiceWorks() throws Exception {
    refused.add("a");
    withFallback();
    recover();

    assertThat(withFallback()).isEqualTo("a");
    assertThat(jobStatus().outcome()).isEqualTo(Outcome.COMPLETED);
  }

  @Test
  void job12_aStageThatWasLeftOutCanBeUsedAgain() throws Exception {
    refused.add("a");
    assertThatThrownBy(() -> job.resume(lead -> step("first", "a")))
        .isInstanceOf(GatherFailedException.class);
    job.resume(lead -> step("second", "b"));
    recover();

    String result = job.resume(lead -> step("first", "a"));

    assertThat(result).isEqualTo("a");
  }

  @Test
  void job12_keepPartialReplaysAFallback() throws Exception {
    refused.add("a");
    withFallback();
    recover();
    job.keepPartial();

    assertThat(withFallback()).isEqualTo("b");
    assertThat(ran).isEmpty();
    assertThat(jobStatus().outcome()).isEqualTo(Outcome.PARTIAL);
  }

  @Test
  void job12_keepPartialRunsANewInput_butNotTheAcceptedFailure() throws Exception {
    refused.add("c");
    job.keepPartial();
    findings(ABC);
    recover();

    assertThat(findings(List.of("a", "b", "c", "d"))).containsExactly("a", "b", "d");
    assertThat(ran).containsExactly("d");
  }

  @Test
  void job12_keepPartialRepeatsOnlyTheFailuresOfARunThatDidNotReturn() throws Exception {
    refused.addAll(Set.of("c", "d"));
    job.keepPartial();
    findings(ABC);
    assertThatThrownBy(() -> findings(List.of("a", "c", "d")))
        .isInstanceOf(GatherFailedException.class);
    recover();

    assertThat(findings(List.of("a", "c", "d"))).containsExactly("a", "d");
    assertThat(ran).containsExactly("d");
  }

  @Test
  void job12_reopeningFillsTheGapsInSpiteOfKeepPartial() throws Exception {
    refused.add("c");
    job.keepPartial();
    findings(ABC);
    recover();
    job.reopen("g");

    assertThat(findings(ABC)).isEqualTo(ABC);
  }

  @Test
  void job10_aProgramUnderTheToolsResumeDoesNotWaitForIt() throws Exception {
    try (AgentSynchronizer child =
            AgentSynchronizer.builder()
                .store(sync.location())
                .time(time)
                .environment(Map.of(Programs.VARIABLE, "other=1 j=2"))
                .build();
        Agent outer = job.agent(Programs.AGENT).join();
        SyncJob inner = child.job("j")) {
      String name = inner.resume(Agent::name);

      assertThat(name).isNotEqualTo(outer.name());
    }
  }
}
