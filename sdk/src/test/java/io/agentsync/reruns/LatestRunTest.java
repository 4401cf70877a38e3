package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The times of a job that is run again. */
class LatestRunTest {

  private static final Duration PAUSE = Duration.ofHours(1);

  private JobProcesses jobs;

  @BeforeEach
  void open(@TempDir Path directory) {
    jobs = new JobProcesses(directory);
  }

  @AfterEach
  void close() {
    jobs.close();
  }

  @Test
  void theSummaryHasTheTimeOfTheLatestRun_besideTheWholeTime() throws Exception {
    run("j", 5);
    run("j", 3);

    JobSummary job =
        InternalAccess.admin(jobs.outside()).reports().jobs().since(Instant.MIN).jobs().get(0);

    assertThat(job.latestDuration(Instant.MAX)).hasSeconds(3);
    assertThat(job.duration(Instant.MAX)).isEqualTo(PAUSE.plusSeconds(8));
  }

  @Test
  void theSlowestStepIsNeverTheTimeBetweenTwoRuns() throws Exception {
    run("j", 5);
    run("j", 3);

    assertThat(story("j").slowest().orElseThrow().took()).hasSeconds(3);
  }

  @Test
  void theUsualTimeComesFromJobsThatRanOnce() throws Exception {
    for (int i = 0; i < 4; i++) {
      run("once-" + i, 5);
      run("twice-" + i, 5);
      run("twice-" + i, 5);
    }

    assertThat(story("once-0").usual()).contains(new JobStory.Usual(Duration.ofSeconds(5), 3));
  }

  private JobStory story(String job) {
    return InternalAccess.admin(jobs.outside()).reports().jobs().read(Scope.ofJob(job));
  }

  private void run(String id, int seconds) throws InterruptedException {
    jobs.time.advance(PAUSE);
    try (AgentSynchronizer process = jobs.outside();
        SyncJob job = process.job(id)) {
      job.resume(lead ->
          job.step(
              "g",
              seconds,
              String.class,
              Duration.ofMinutes(1),
              (me, input) -> {
                jobs.time.advance(Duration.ofSeconds(input));
                return "done";
              }));
    }
  }
}
