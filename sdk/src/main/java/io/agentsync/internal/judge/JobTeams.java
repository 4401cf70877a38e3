package io.agentsync.internal.judge;

import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.model.report.PhaseStatus;
import io.agentsync.model.report.Team;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The teams of a job or run, whose phases look the same whether they have finished or were stopped.
 */
final class JobTeams {
  private final Set<String> phases = new HashSet<>();
  private final Set<String> members = new HashSet<>();

  JobTeams(List<JobWait> waits) {
    Map<String, PhaseStatus> barriers = new HashMap<>();
    for (JobWait wait : waits) {
      if (wait.generation().orElse(null) instanceof Barrier barrier) {
        barriers.put(wait.id(), barrier.attempt().status());
      }
    }
    for (List<String> ofTeam :
        barriers.values().stream().map(PhaseStatus::phases).distinct().toList()) {
      if (!ofTeam.isEmpty()) {
        phases.addAll(ofTeam);
        members.addAll(Team.of(waits.get(0).status().scope(), ofTeam, barriers).members());
      }
    }
  }

  /**
   * Returns whether an agent is a current member. Before a team's first arrival, only its stops
   * tell.
   */
  boolean hasMember(JobAgent agent) {
    return members.contains(agent.name())
        || agent.stints().stream()
            .flatMap(it -> it.stop().stream())
            .anyMatch(it -> !phases.containsAll(it.teams()));
  }
}
