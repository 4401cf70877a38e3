package io.agentsync.internal.judge;

import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.syncpoint.Generation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A run in which a job's program has failed or died, whatever has happened to the job since.
 *
 * @param endedBy when it failed or, since a death has no time, when its registration was replaced
 */
public record FailedRun(Program program, Instant endedBy) {

  /**
   * Returns the failed runs whose registrations have ended, the oldest first.
   *
   * @param lastRecord the time of the agent's last record, which may be from a cleanup
   */
  public static List<FailedRun> allOf(JobAgent agent, Instant lastRecord) {
    List<RegistrationPeriod> periods = agent.periods();
    List<FailedRun> runs = new ArrayList<>();
    for (int i = 0; i < periods.size(); i++) {
      Ending ending = periods.get(i).endingOfProgram(Optional.empty());
      if (ending.isFailure()) {
        JobAgent then =
            new JobAgent(agent.name(), agent.scope(), periods.subList(0, i + 1), Optional.empty());
        Instant replaced = i + 1 < periods.size() ? periods.get(i + 1).from() : lastRecord;
        runs.add(
            new FailedRun(
                new Program(then, ending),
                ending instanceof Ending.Died ? replaced : then.lastSign()));
      }
    }
    return runs;
  }

  /** Returns the generation of a wait that was the newest when this run ended. */
  public Optional<Generation> newestOf(List<Generation> generations) {
    // The run that follows a death may reopen a gather in the very instant in which it begins.
    Instant end = program.ending() instanceof Ending.Died ? endedBy.minusNanos(1) : endedBy;
    return generations.reversed().stream()
        .filter(it -> !it.openedAt().wall().isAfter(end))
        .findFirst();
  }

  /** Returns whether it has ended only because a wait had failed (JOB-9). */
  public boolean hasPassedOn(List<JobWait> waits) {
    return program.hasPassedOn(waits.stream().filter(this::hasOutlasted).toList());
  }

  /** Returns whether a stage has stopped during this run, which explains its failure (JOB-16). */
  public boolean hasMetStopIn(List<Generation> generations) {
    return !(program.ending() instanceof Ending.Died)
        && newestOf(generations)
            .flatMap(Generation::asGather)
            .filter(it -> it.queries().hasStoppedBetween(program.agent().latest().from(), endedBy))
            .isPresent();
  }

  /** Returns the waits whose outcomes neither this run nor a later one has received. */
  public List<JobWait> leftBehind(List<JobWait> waits) {
    return waits.stream().filter(program::hasLeftBehind).toList();
  }

  private boolean hasOutlasted(JobWait wait) {
    return !wait.status().status().endedAt().orElse(Instant.MAX).isAfter(endedBy);
  }
}
