package io.agentsync.cli.live;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Cause;
import io.agentsync.model.report.WaitDiagnosis;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the progress of the agents that a report is about to show. */
public record ProgressReader(StoreAdmin admin, Instant now) {

  public ProgressMark ofAgents(Collection<AgentInfo> agents) {
    return read(agents.stream().map(AgentInfo::agentId).toList());
  }

  /** Reads the progress of the registered participants, and of the agents behind the causes. */
  public ProgressMark ofDiagnoses(List<WaitDiagnosis> diagnoses) {
    Set<String> ids = new HashSet<>();
    for (WaitDiagnosis diagnosis : diagnoses) {
      diagnosis.participants().stream()
          .filter(participant -> participant.registered().isPresent())
          .forEach(participant -> ids.add(participant.agent()));
      diagnosis.causes().forEach(cause -> ids.addAll(cause.agents()));
    }
    return read(ids);
  }

  /** Reads the activities of the agents behind the causes, but not where agents are waiting. */
  public ProgressMark ofCauses(List<Cause> causes) {
    Set<String> ids = new HashSet<>();
    causes.forEach(cause -> ids.addAll(cause.agents()));
    return new ProgressMark(now, admin.activities(ids), Map.of());
  }

  private ProgressMark read(Collection<String> ids) {
    Map<String, AgentActivity> activities = admin.activities(ids);
    // Finding the waits reads every sync point, which a store without agents should not pay for.
    return activities.isEmpty()
        ? ProgressMark.NONE
        : new ProgressMark(now, activities, admin.waitingAgents());
  }
}
