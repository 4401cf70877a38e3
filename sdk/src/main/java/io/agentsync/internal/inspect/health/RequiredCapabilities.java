package io.agentsync.internal.inspect.health;

import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ProblemBuilder;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Team;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the capabilities that too few running agents have. */
public record RequiredCapabilities(StoreView store, TimeSource time, Scope scope) {

  /** Returns a problem for each capability that has fewer agents than it should. */
  public List<HealthProblem> missing(Map<String, Integer> required, StoreReport found) {
    List<HealthProblem> missing = new ArrayList<>();
    List<Team> teams = required.isEmpty() ? List.of() : found.teams();
    required.forEach((capability, least) -> {
      List<String> running =
          found.roster().agents().stream()
              .filter(it ->
                  it.info().syncCapabilities().contains(capability)
                      && isAlive(it)
                      && !it.isDropped(teams))
              .filter(it -> it.scope().equals(ScopedName.registryOf(scope)))
              .map(it -> it.name().id())
              .toList();
      if (running.size() < least) {
        missing.add(problem(capability, least, running));
      }
    });
    return missing;
  }

  /** An agent that has failed may stay registered while its process is running. */
  private static boolean isAlive(AgentEntry agent) {
    Liveness liveness = agent.info().liveness();
    return (liveness == Liveness.ALIVE || liveness == Liveness.LATE)
        && !agent.calledOff()
        && !agent.isUnhealthy();
  }

  private HealthProblem problem(String capability, int least, List<String> running) {
    String message =
        "%s it, but %d %s required%s, so start %d more"
            .formatted(
                running.isEmpty()
                    ? "no running agent has"
                    : running.size() == 1
                        ? "1 running agent has"
                        : running.size() + " running agents have",
                least,
                least == 1 ? "is" : "are",
                running.isEmpty()
                    ? ""
                    : " (running: " + Phrases.some(NameOrder.sorted(running)) + ")",
                least - running.size());
    return new ProblemBuilder(
            HealthProblem.Type.CAPABILITY,
            ScopedName.ofAgent("capability " + capability, scope),
            Severity.ERROR,
            Text.quote(message, message))
        .run(Scope.NONE)
        .stoppedAt(enoughUntil(capability, least - running.size(), running))
        .build();
  }

  /**
   * Returns when the capability became short, if clean stops alone have caused that. An agent that
   * keeps exiting gets no time to restart.
   */
  private Optional<Instant> enoughUntil(String capability, int lacking, List<String> running) {
    Registries registries = new Registries(store, time);
    AgentFacts agents = registries.in(SyncSpaces.syncPoints(scope));
    List<String> others = agents.names().stream().filter(it -> !running.contains(it)).toList();
    registries.prefetch(others.stream().map(it -> ScopedName.ofAgent(it, scope)).toList());
    Instant now = time.now().wall();
    return others.stream()
        .map(agents::biography)
        .filter(it ->
            !it.isEmpty()
                && it.ending().isClean()
                && it.latest().last().profile().capabilities().contains(capability))
        .filter(it -> RequiredAgents.recentExits(it, now) < CrashLoops.FEWEST_ENDINGS)
        .map(Biography::lastSign)
        .sorted(Comparator.reverseOrder())
        .skip(lacking - 1L)
        .findFirst();
  }
}
