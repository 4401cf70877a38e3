package io.agentsync.internal.registry;

import java.util.Optional;

/**
 * The work for which an agent was registered. Agent names are global to the store, so without this,
 * the end of one job's worker would look like the end of another job's (G-6).
 *
 * @param run empty if the agent works outside any run
 * @param gather the gather, if the agent was registered only to deliver to it
 * @param together whether it runs under {@code Agents.executeAll}, and so cannot be restarted alone
 * @param directory where it was started, if its job is in the user's default store (JOB-17)
 */
public record Assignment(
    Optional<String> run, Optional<String> gather, boolean together, Optional<String> directory) {

  public Assignment(Optional<String> run, Optional<String> gather) {
    this(run, gather, false, Optional.empty());
  }

  /** Returns the assignment to any work in a run, or outside runs. */
  public static Assignment in(Optional<String> run) {
    return new Assignment(run, Optional.empty());
  }

  /** Returns whether the agent may have been registered to deliver to a gather. */
  public boolean covers(Optional<String> gatherRun, String gatherId) {
    return run.equals(gatherRun) && gather.orElse(gatherId).equals(gatherId);
  }
}
