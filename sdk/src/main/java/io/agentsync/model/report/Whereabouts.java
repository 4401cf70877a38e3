package io.agentsync.model.report;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What the waits of some jobs and runs say about their agents.
 *
 * @param waiting the sync point at which each blocked agent is waiting
 * @param arrivals when each agent has last arrived or delivered
 * @param gathers the gathers of the jobs
 */
public record Whereabouts(
    Map<ScopedName, String> waiting,
    Map<ScopedName, Instant> arrivals,
    List<WaitStatus> gathers,
    List<Team> teams) {

  public static final Whereabouts NONE = new Whereabouts(Map.of(), Map.of(), List.of(), List.of());
}
