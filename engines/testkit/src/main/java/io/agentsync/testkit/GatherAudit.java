package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.testkit.GatherChecker.Attempt;
import io.agentsync.testkit.GatherChecker.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the gathers of {@link TortureContract} after all processes have ended. It reads each
 * gather from the store like one more lead, so that results count even if all leads were killed.
 */
final class GatherAudit {

  private GatherAudit() {}

  static List<String> violations(AgentSynchronizer sync, List<GatherLog> logs) {
    // In a job, a retry or a reopening takes a failure back, so only results must last.
    List<Attempt> attempts =
        logs.stream()
            .flatMap(log -> log.attempts().stream())
            .filter(it -> !it.isFailure() || !TortureJob.named(it.gather()).isJob())
            .toList();
    List<Outcome> outcomes = new ArrayList<>();
    logs.forEach(log -> outcomes.addAll(log.outcomes()));
    attempts.stream()
        .map(Attempt::gather)
        .distinct()
        .forEach(name -> stored(sync, TortureJob.named(name)).ifPresent(outcomes::add));
    return GatherChecker.violations(TortureJob.SIZE, attempts, outcomes);
  }

  private static Optional<Outcome> stored(AgentSynchronizer sync, TortureJob job) {
    AgentSynchronizer view = job.view(sync);
    if (view.gathers().status(job.id()).filter(it -> it.point().open()).isPresent()) {
      view.abortSync(job.id(), "the test is over");
    }
    return view.gathers()
        .result(job.id(), String.class)
        .map(found -> Outcome.of(job.toString(), "the store", found));
  }
}
