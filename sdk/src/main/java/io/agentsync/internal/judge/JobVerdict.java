package io.agentsync.internal.judge;

import io.agentsync.internal.registry.Biography;
import io.agentsync.model.report.JobOutcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a job or run stands, and what its waits alone do not show.
 *
 * @param failed the agents that have failed or died although the job needed them, earliest first
 * @param withoutLead the gathers that count as failed because they have lost their lead (G-15)
 * @param working the running agents that the job needs
 * @param program the run under {@code resume} that decides, if there is one
 * @param harmless the waits whose problems are no reason for an alarm
 * @param leftBehind the waits whose problems are only part of the program's failure
 * @param toRedo the gathers that the job is waiting to repeat, if that decides (JOB-13)
 * @param stoppedMembers the current members of its teams whose latest ending is a stop
 * @param unusedDeclarations the IDs of the barriers that do not count, because the program has
 *     ended without any agent arriving there
 */
public record JobVerdict(
    JobOutcome outcome,
    List<Biography> failed,
    List<JobWait> withoutLead,
    List<Biography> working,
    Optional<Program> program,
    List<JobWait> harmless,
    List<JobWait> leftBehind,
    List<JobWait> toRedo,
    List<Biography> stoppedMembers,
    Set<String> unusedDeclarations) {

  /**
   * Returns the program if the job has failed because of the program, and not because of a wait.
   */
  public Optional<Program> failedProgram() {
    return program.filter(it -> failed.contains(it.agent()));
  }

  /** Returns whether a run has ended before its work was done, and left it to the next run. */
  public boolean awaitsNextRun() {
    return !toRedo.isEmpty()
        || !stoppedMembers.isEmpty()
        || program.filter(it -> it.wasStopped() || it.hasFailed()).isPresent();
  }
}
