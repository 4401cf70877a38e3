package io.agentsync.internal.judge;

import io.agentsync.internal.diagnosis.LostLead;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.syncpoint.Gather;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that the outcome of a job or run depends on.
 *
 * @param cleanedUp whether the job is in the history, where nothing counts as running
 * @param agents the agents that have taken part; those that have returned may be left out
 */
public record JobFacts(
    boolean canceled, boolean cleanedUp, List<JobWait> waits, List<Biography> agents) {

  /** Returns what decides whether one of the waits has lost its lead, if it can have. */
  public Optional<LostLead> lostLead(JobWait wait) {
    return wait.gather()
        .filter(LostLead::isPossibleIn)
        .map(it -> new LostLead(it, gathers().toList(), agents, wait.deadLeads()));
  }

  Stream<Gather> gathers() {
    return waits.stream().flatMap(it -> it.gather().stream());
  }
}
