package io.agentsync.admin;

import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns health problems into incidents. */
final class Incidents {
  private Incidents() {}

  static Incident ofWaits(
      HealthProblem problem, Stream<SyncStatus> waits, Stream<GatherStatus> gathers) {
    Map<String, String> errors = new TreeMap<>();
    if (problem.failedAt().isPresent()) {
      gathers
          .flatMap(it -> it.failures().entrySet().stream())
          .filter(
              it ->
                  it.getValue().kind() == WorkerFailure.Kind.FAILED
                      && !problem.agents().contains(it.getKey()))
          .forEach(it -> errors.put(it.getKey(), it.getValue().message()));
    }
    Set<String> marks =
        waits
            .map(
                it -> new ScopedName(it.syncId(), problem.scope()).label() + " #" + it.generation())
            .collect(Collectors.toSet());
    return new Incident(problem, problem.scope(), marks, problem.failedAt(), errors);
  }

  static Incident ofAgent(HealthProblem problem, AgentEntry agent, Optional<Registration> held) {
    Scope run =
        agent.scope().isJob()
            ? agent.scope()
            : Scope.ofRun(held.flatMap(it -> it.profile().assignment()).flatMap(Assignment::run));
    // An agent outside runs is a problem until it is restarted or removed.
    Optional<Instant> end =
        run.run().isPresent() && hasEnded(agent)
            ? Optional.of(agent.info().lastSeen())
            : Optional.empty();
    Map<String, String> errors =
        held.flatMap(it -> it.detail().errorLine())
            .map(line -> Map.of(problem.id(), line))
            .orElse(Map.of());
    return new Incident(problem, run, Set.of(mark(agent)), end, errors);
  }

  static boolean hasEnded(AgentEntry entry) {
    AgentInfo agent = entry.info();
    return agent.liveness() == Liveness.DEAD
        || (agent.status() == AgentStatus.ERROR && agent.liveness() != Liveness.ALIVE);
  }

  static String mark(AgentEntry agent) {
    return agent.name().label() + " @" + agent.info().registeredAt();
  }
}
