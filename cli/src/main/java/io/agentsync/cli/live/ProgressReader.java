package io.agentsync.cli.live;

import io.agentsync.admin.Reports;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.Whereabouts;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the progress of the agents that a report is about to show. */
public record ProgressReader(Reports reports, Instant now) {

  public ProgressMark ofAgents(Collection<AgentEntry> agents) {
    Activities read = reports.activities(agents.stream().map(AgentEntry::name).toList());
    return ofAgents(agents, read, placesOf(read));
  }

  /** Returns the same for agents whose activities and waits have already been read. */
  ProgressMark ofAgents(Collection<AgentEntry> agents, Activities read, Whereabouts found) {
    Set<ScopedName> applicants =
        agents.stream()
            .filter(it -> it.application().isPresent())
            .map(AgentEntry::name)
            .collect(Collectors.toSet());
    return new ProgressMark(now, read, found, Scope.NONE, reports.suspended(agents), applicants);
  }

  /** Reads the progress of the registered participants, and of the agents behind the causes. */
  public ProgressMark ofDiagnoses(List<WaitDiagnosis> diagnoses) {
    Set<ScopedName> ids = new HashSet<>();
    for (WaitDiagnosis diagnosis : diagnoses) {
      diagnosis.participants().stream()
          .filter(participant -> participant.registered().isPresent())
          .forEach(participant ->
              ids.add(ScopedName.ofAgent(participant.agent(), diagnosis.point().scope())));
      ids.addAll(agentsOf(diagnosis.explanations()));
    }
    Activities read = reports.activities(ids);
    return new ProgressMark(now, read, placesOf(read));
  }

  /** Reads the activities of the agents behind the causes, but not where agents are waiting. */
  public ProgressMark ofCauses(List<Explanation> causes) {
    return new ProgressMark(now, reports.activities(agentsOf(causes)), Whereabouts.NONE);
  }

  private static List<ScopedName> agentsOf(List<Explanation> causes) {
    return causes.stream()
        .flatMap(it -> it.agents().stream().map(id -> ScopedName.ofAgent(id, it.scope())))
        .distinct()
        .toList();
  }

  /** Finding the waits reads every sync point, which a store without agents should not pay for. */
  private Whereabouts placesOf(Activities read) {
    Set<Scope> registries =
        read.byAgent().keySet().stream().map(ScopedName::scope).collect(Collectors.toSet());
    return registries.isEmpty() ? Whereabouts.NONE : reports.waitingAgents(registries);
  }
}
