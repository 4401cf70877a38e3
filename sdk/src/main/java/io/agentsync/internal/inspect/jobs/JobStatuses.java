package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.model.JobStatus;
import io.agentsync.model.JobStatus.Outcome;
import io.agentsync.model.JobStatus.Stage;
import io.agentsync.model.report.JobSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Turns the summary of a job into what an application gets. */
final class JobStatuses {

  private JobStatuses() {}

  static JobStatus of(JobSummary job, List<Subject> waits) {
    Outcome outcome =
        switch (job.outcome()) {
          case RUNNING -> Outcome.RUNNING;
          case GOOD -> Outcome.COMPLETED;
          case PARTIAL -> Outcome.PARTIAL;
          case FAILED -> Outcome.FAILED;
          case CANCELED -> Outcome.CANCELED;
          case ABANDONED -> Outcome.ABANDONED;
        };
    List<Stage> stages =
        waits.stream()
            .filter(it -> it.decisive().gather().filter(gather -> !gather.isUnused()).isPresent())
            .sorted(
                Comparator.comparing(
                    it -> it.gather().orElseThrow().queries().firstOpenedAt().wall()))
            .map(it -> stage(it.name().id(), it.decisive().gather().orElseThrow()))
            .toList();
    return new JobStatus(
        job.id(), outcome, job.shownWhy().map(it -> it.message().toString()), stages);
  }

  /** An attempt without a lead has the workers of the last one that had a lead. */
  private static Stage stage(String id, Gather attempt) {
    Gather led = attempt.lastLed().orElse(attempt);
    Set<String> workers = led.spec().required();
    int done = (int) attempt.succeeded().stream().filter(workers::contains).count();
    return new Stage(
        id,
        led.plan().map(GatherPlan::size).orElse(workers.size()),
        done,
        attempt.failedWorkers().size());
  }
}
