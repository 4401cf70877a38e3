package io.agentsync.internal.judge;

import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.model.report.PhaseStatus;
import io.agentsync.model.report.Team;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The teams of a job or run, whose phases look the same whether they have finished or were stopped.
 */
public final class JobTeams {
  private final Set<String> phases = new HashSet<>();
  private final Set<String> members = new HashSet<>();

  private final Instant lastChange;

  public JobTeams(List<JobWait> waits) {
    lastChange =
        waits.stream()
            .flatMap(it -> it.lastChange().stream())
            .max(Instant::compareTo)
            .orElse(Instant.MAX);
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
  boolean hasMember(Biography agent) {
    return members.contains(agent.name())
        || agent.starts().stream()
            .flatMap(it -> it.stop().stream())
            .anyMatch(it -> !phases.containsAll(it.teams()));
  }

  /**
   * Returns the starts that count toward the job's time. A member that is started after the job's
   * last wait, and just returns, has found its team finished.
   */
  public List<Start> withoutIdleStarts(String agent, List<Start> starts) {
    int count = starts.size();
    while (count > 0 && members.contains(agent) && isIdle(starts.get(count - 1))) {
      count--;
    }
    // After a failure that followed the last phase, the next start has repeated the closing work.
    if (count > 0
        && count < starts.size()
        && starts.get(count - 1).ending() instanceof Ending.Failed failed
        && failed.at().isAfter(lastChange)) {
      count++;
    }
    return starts.subList(0, count);
  }

  private boolean isIdle(Start start) {
    return start.from().isAfter(lastChange) && !start.current() && start.ending().isDone();
  }
}
