package io.agentsync.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot of one generation of a sync point, normally the newest.
 *
 * @param syncId the ID of the sync point
 * @param run the run, if any
 * @param state the state of the generation
 * @param generation the generation number, starting at 1
 * @param required the required agents, sorted
 * @param arrived the agents that have arrived, sorted
 * @param missing the required agents that have neither arrived nor been excused, sorted
 * @param excused the excused agents that have not arrived, sorted
 * @param startedAt the time of the first arrival, or empty if no agent has arrived
 * @param endedAt when the generation ended, or empty while it is open
 * @param deadline when the generation times out, or empty if it has no deadline
 * @param outcome the outcome, or empty while the generation is open
 * @param timeout the time allowed, measured from the first arrival
 * @param waited the time from the first arrival to the end, or to now if the generation is open
 * @param reason the recorded reason for the outcome, if any
 * @param actor the operator or agent that ended the generation, if it did not end on its own
 */
public record SyncStatus(
    String syncId,
    Optional<String> run,
    SyncState state,
    long generation,
    Set<String> required,
    Set<String> arrived,
    Set<String> missing,
    Set<String> excused,
    Optional<Instant> startedAt,
    Optional<Instant> endedAt,
    Optional<Instant> deadline,
    Optional<SyncOutcome> outcome,
    Duration timeout,
    Duration waited,
    Optional<String> reason,
    Optional<String> actor) {

  /** Returns a copy of this status with the given run. */
  public SyncStatus inRun(Optional<String> which) {
    return new SyncStatus(
        syncId,
        which,
        state,
        generation,
        required,
        arrived,
        missing,
        excused,
        startedAt,
        endedAt,
        deadline,
        outcome,
        timeout,
        waited,
        reason,
        actor);
  }

  /**
   * Returns whether agents can still arrive, which is true in the states {@code READY} and {@code
   * SYNCING}.
   */
  public boolean open() {
    return outcome.isEmpty();
  }
}
