package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.follow.ActivityReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads the agents of any number of jobs for a report, along with those outside jobs. */
public record AgentInspector(StoreView store, TimeSource time) {

  /** Returns the agents that a run or job uses or, without either, all agents in the store. */
  public Roster roster(Scope covered) {
    JobIndex jobs = new JobIndex(store, covered);
    List<Scope> registries = new ArrayList<>(List.of(ScopedName.registryOf(covered)));
    if (covered.run().isEmpty()) {
      jobs.current().stream().sorted().map(Scope::ofJob).forEach(registries::add);
    }
    Map<JournalName, Scope> runs = new HashMap<>();
    Map<Scope, RegistrySurvey> surveys =
        new AgentReader(store, time)
            .surveys(
                registries,
                (name, journal) ->
                    runs.put(name, Scope.ofRun(journal.registration().flatMap(Registration::run))));
    List<AgentEntry> agents = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (Scope scope : registries) {
      RegistrySurvey survey = Objects.requireNonNull(surveys.get(scope));
      for (AgentInfo agent : survey.agents()) {
        Scope worksIn =
            scope.isJob()
                ? scope
                : runs.getOrDefault(AgentJournals.of(scope, agent.agentId()), scope);
        agents.add(new AgentEntry(agent, scope, jobs.cancellation(scope).isPresent(), worksIn));
      }
      problems.addAll(survey.problems());
    }
    return new Roster(agents, problems);
  }

  /** Returns the activities of agents, without those that are not registered or cannot be read. */
  public Map<ScopedName, AgentActivity> activities(Collection<ScopedName> agents) {
    Map<ScopedName, AgentActivity> found = new HashMap<>();
    List<String> shared =
        agents.stream().filter(it -> !it.scope().isJob()).map(ScopedName::id).toList();
    new ActivityReader(store, time, Scope.NONE)
        .readAll(shared)
        .forEach((id, activity) -> found.put(new ScopedName(id, Scope.NONE), activity));
    List<ScopedName> inJobs = agents.stream().filter(it -> it.scope().isJob()).toList();
    Registries registries = new Registries(store, time);
    registries.prefetch(inJobs);
    for (ScopedName agent : inJobs) {
      registries
          .in(SyncSpaces.syncPoints(agent.scope()))
          .activity(agent.id())
          .ifPresent(activity -> found.put(agent, activity));
    }
    return found;
  }
}
