package io.agentsync.model.report;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What each agent has done in the generations of a {@link WaitHistory}. Each name has the job or
 * run of the wait.
 *
 * @param places a wait of each participant: the gather that it has worked for, if there is one
 * @param runs the generations, except those that were canceled or abandoned
 */
public record AgentFigures(
    List<Delay> delays, List<Task> tasks, Map<ScopedName, Place> places, List<StageRun> runs) {

  public ShownNames names() {
    return ShownNames.of(runs, it -> it.name().scope(), StageRun::stage);
  }

  /** A wait in an agent's job or run, and whether the agent is one of its workers. */
  public record Place(String syncId, boolean worker) {}

  /** Returns the agents that any generation has required or seen. */
  public Set<ScopedName> participants() {
    return places.keySet();
  }

  /** How often an agent was the last to arrive in one job or run. */
  public record Delay(ScopedName agent, long times, Duration cost) {}

  /**
   * The part of one worker in one attempt of a gather.
   *
   * @param error why there is no result; empty after a success
   * @param delay how long the leads of a partial gather waited for this worker after the others
   */
  public record Task(ScopedName worker, Optional<String> error, Instant at, Duration delay) {}
}
