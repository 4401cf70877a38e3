package io.agentsync.model.report;

import io.agentsync.model.Problem;
import io.agentsync.model.text.WaitKind;
import java.util.List;
import java.util.Set;

/**
 * What canceling a job did or, in a dry run, would do.
 *
 * @param cancellation the cancellation that counts, which is the first one
 * @param alreadyCanceled whether an earlier call had canceled the job
 * @param ended the waits that were open, sorted by ID
 * @param problems what could not be read or aborted. The job is canceled regardless.
 */
public record CancelReport(
    Cancellation cancellation,
    boolean alreadyCanceled,
    boolean dryRun,
    List<EndedWait> ended,
    List<Problem> problems) {

  /**
   * A sync point or gather, with the agents that were waiting there and those that were awaited.
   */
  public record EndedWait(String id, WaitKind kind, Set<String> waiting, Set<String> missing) {}
}
