package io.agentsync.internal.judge;

import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Start;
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

  /** Returns the failed runs that are no longer registered, the oldest first. */
  public static List<FailedRun> allOf(Biography agent) {
    List<Start> starts = agent.starts();
    List<FailedRun> runs = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      Start run = starts.get(i);
      Ending ending = run.endingOfProgram();
      if (!run.current() && ending.isFailure()) {
        runs.add(
            new FailedRun(
                new Program(agent.only(starts.subList(0, i + 1)), ending), run.endedBy()));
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
