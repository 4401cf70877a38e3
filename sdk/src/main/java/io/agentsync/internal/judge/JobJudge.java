package io.agentsync.internal.judge;

import io.agentsync.internal.diagnosis.LostLead;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.ExitCodes;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges a job or run by its waits and by how its agents have ended (JOB-9). */
public final class JobJudge {

  private final JobFacts job;
  private final boolean abandoned;

  private JobJudge(JobFacts job) {
    this.job = job;
    this.abandoned = job.gathers().anyMatch(Gather::abandoned);
  }

  public static JobVerdict judge(JobFacts job) {
    return new JobJudge(job).verdict();
  }

  private JobVerdict verdict() {
    if (job.canceled() || anyWait(it -> it.standing() == Standing.CANCELED)) {
      return new JobVerdict(JobOutcome.CANCELED, List.of(), List.of(), List.of());
    }
    List<JobAgent> failed =
        needed(this::failsTheJob).sorted(Comparator.comparing(JobAgent::lastSign)).toList();
    List<JobWait> withoutLead = job.waits().stream().filter(this::hasLostItsLead).toList();
    List<JobAgent> working =
        needed(it -> it instanceof Ending.Running && !job.cleanedUp()).toList();
    JobOutcome outcome = outcome(!failed.isEmpty() || !withoutLead.isEmpty(), !working.isEmpty());
    return new JobVerdict(
        outcome == JobOutcome.RUNNING && job.cleanedUp() ? JobOutcome.ABANDONED : outcome,
        failed,
        withoutLead,
        working);
  }

  private JobOutcome outcome(boolean anyFailure, boolean anyWorking) {
    if (anyWait(it -> it.countsAs(SyncState.SYNCING))) {
      return JobOutcome.RUNNING;
    }
    if (job.waits().stream().anyMatch(JobWait::hasFailed)) {
      return JobOutcome.FAILED;
    }
    if (anyFailure) {
      // An agent that is still working may restart the one that has failed.
      return anyWorking ? JobOutcome.RUNNING : JobOutcome.FAILED;
    }
    if (job.waits().stream().anyMatch(JobWait::isAbandoned)) {
      return JobOutcome.ABANDONED;
    }
    if (anyWorking || anyWait(it -> it.countsAs(SyncState.READY))) {
      return JobOutcome.RUNNING;
    }
    return anyWait(WaitStatus::partial) ? JobOutcome.PARTIAL : JobOutcome.GOOD;
  }

  /** Returns the agents with a certain ending for which no wait answers. */
  private Stream<JobAgent> needed(Predicate<Ending> ending) {
    return job.agents().stream()
        .filter(agent -> ending.test(agent.ending()))
        .filter(agent -> job.waits().stream().noneMatch(it -> it.answersFor(agent)));
  }

  private boolean failsTheJob(Ending ending) {
    return ending.isFailure() && !(abandoned && wasAskedToStop(ending));
  }

  /** The Ctrl-C that abandons a gather also ends the commands around its lead (G-14). */
  private static boolean wasAskedToStop(Ending ending) {
    return ending instanceof Ending.Failed failed
        && failed
            .action()
            .flatMap(StoredReasons::exitCode)
            .filter(ExitCodes::isRequestToStop)
            .isPresent();
  }

  private boolean hasLostItsLead(JobWait wait) {
    return job.lostLead(wait).flatMap(LostLead::cause).isPresent();
  }

  private boolean anyWait(Predicate<WaitStatus> test) {
    return job.waits().stream().map(JobWait::status).anyMatch(test);
  }
}
