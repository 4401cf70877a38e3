package io.agentsync.model.report;

import io.agentsync.model.Names;
import io.agentsync.model.SyncOutcome;
import java.time.Instant;
import java.util.Set;

/**
 * The generation before an open one, for which some of the waiting agents came too late.
 *
 * @param late those agents
 * @param gone the agents that arrived in it, and have not come back
 */
public record MissedGeneration(
    long number, SyncOutcome outcome, Instant endedAt, Set<String> late, Set<String> gone) {

  public MissedGeneration {
    late = Names.sorted(late);
    gone = Names.sorted(gone);
  }
}
