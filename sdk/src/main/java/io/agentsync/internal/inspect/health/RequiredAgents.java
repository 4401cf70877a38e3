package io.agentsync.internal.inspect.health;

import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Culprit;
import io.agentsync.model.report.Culprit.Condition;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ProblemBuilder;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Team;
import io.agentsync.model.text.ErrorSummary;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.NearNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Says what has become of the agents that should be running, by name or by capability. */
public record RequiredAgents(StoreView store, TimeSource time, Scope scope) {

  static final String NO_HEARTBEAT =
      "it has written since, but has sent no heartbeat, which takes `sync-diag heartbeat`";

  /** Returns a problem for each agent that is not known to be running. */
  public List<HealthProblem> missing(Set<String> required, Map<ScopedName, AgentTrouble> troubled) {
    if (required.isEmpty()) {
      return List.of();
    }
    Registries registries = new Registries(store, time);
    registries.prefetch(required.stream().map(it -> ScopedName.ofAgent(it, scope)).toList());
    AgentFacts agents = registries.in(SyncSpaces.syncPoints(scope));
    List<HealthProblem> missing = new ArrayList<>();
    for (String id : required) {
      Liveness liveness = agents.agent(id).map(AgentInfo::liveness).orElse(Liveness.DEAD);
      Biography agent = agents.biography(id);
      long exits = recentExits(agent, time.now().wall());
      if (exits >= CrashLoops.FEWEST_ENDINGS) {
        String words =
            "keeps exiting: it has stopped %d times in the last %s%s"
                .formatted(
                    exits,
                    Phrases.time(CrashLoops.RECENT),
                    CrashLoops.runningAgain(agent, time.now().wall()));
        missing.add(notRunning(id, Optional.empty(), words));
      } else if (liveness != Liveness.ALIVE && liveness != Liveness.LATE) {
        missing.add(agent.isEmpty() ? unknown(id, agents, required) : ended(agent));
      }
    }
    return missing.stream().map(it -> withError(it, troubled)).toList();
  }

  private HealthProblem notRunning(String id, Optional<Instant> stoppedAt, String message) {
    return problem(id, Condition.MISSING, stoppedAt, Text.quote(message, message));
  }

  private HealthProblem problem(
      String id, Condition condition, Optional<Instant> stoppedAt, Text message) {
    ScopedName name = ScopedName.ofAgent(id, scope);
    return new ProblemBuilder(HealthProblem.Type.AGENT_DOWN, name, Severity.ERROR, message)
        .run(Scope.NONE)
        .stoppedAt(stoppedAt)
        .culprits(List.of(new Culprit(name, condition, "", true, stoppedAt)))
        .build();
  }

  /** Adds the agent's error, unless the message about its crash has it. */
  private static HealthProblem withError(
      HealthProblem missing, Map<ScopedName, AgentTrouble> troubled) {
    boolean crashed = missing.culprits().get(0).condition() == Condition.CRASHED;
    Map<String, Text.Quote> errors =
        Optional.ofNullable(troubled.get(missing.scopedName()))
            .filter(it -> !crashed || (!it.messageHasClue() && it.errorLine().isEmpty()))
            .flatMap(AgentTrouble::clue)
            .map(it -> Map.of(missing.id(), ErrorSummary.quote(it)))
            .orElse(Map.of());
    return AgentProblems.withErrors(missing.toBuilder().errors(errors).build(), troubled);
  }

  private static long recentExits(Biography agent, Instant now) {
    Instant since = now.minus(CrashLoops.RECENT);
    return agent.starts().stream()
        .filter(it -> it.hasLeft() && it.lastSign().isAfter(since))
        .count();
  }

  private HealthProblem unknown(String id, AgentFacts agents, Set<String> required) {
    List<String> others = agents.names().stream().filter(it -> !required.contains(it)).toList();
    return notRunning(
        id,
        Optional.empty(),
        "is not running, and the store has no record of it"
            + NearNames.question(NearNames.of(id, others)));
  }

  private HealthProblem ended(Biography agent) {
    String id = agent.name();
    Ending ending = agent.ending();
    if (ending instanceof Ending.Running) {
      AgentInfo info = agent.info().orElseThrow();
      String words =
          agent.lacksOnlyHeartbeats()
              ? "is not known to be running: its last heartbeat was %s ago (%s); " + NO_HEARTBEAT
              : "is not known to be running: it was last seen %s ago (%s)";
      return notRunning(
          id, Optional.empty(), words.formatted(ago(info.lastSeen()), info.liveness()));
    }
    String ago = ago(agent.lastSign());
    if (ending.isClean()) {
      String words = "is not running: it stopped or was deregistered %s ago";
      return notRunning(id, Optional.of(agent.lastSign()), words.formatted(ago));
    }
    Text how =
        error(ending)
            .map(it ->
                Text.format(
                    "failed %s ago: %s", ago, Text.quote(CauseFacts.line(it), ErrorSummary.of(it))))
            .orElse(Text.format("died, and was last seen %s ago", ago));
    return problem(id, Condition.CRASHED, Optional.empty(), Text.of("is not running: it ", how));
  }

  private static Optional<String> error(Ending ending) {
    if (ending instanceof Ending.Failed failed) {
      return failed
          .thrown()
          .map(AgentFailure::error)
          .or(() -> failed.action().map(it -> it + failed.printed().map(": "::concat).orElse("")))
          .or(() -> Optional.of("ERROR"));
    }
    return ending instanceof Ending.PassedOn it
        ? Optional.of(it.thrown().error())
        : Optional.empty();
  }

  private String ago(Instant then) {
    return Phrases.since(then, time.now().wall());
  }

  /** Returns a problem for each capability that has fewer agents than it should. */
  public List<HealthProblem> missingCapabilities(Map<String, Integer> required, StoreReport found) {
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
        missing.add(shortage(capability, least, running));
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

  private HealthProblem shortage(String capability, int least, List<String> running) {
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
        .filter(it -> recentExits(it, now) < CrashLoops.FEWEST_ENDINGS)
        .map(Biography::lastSign)
        .sorted(Comparator.reverseOrder())
        .skip(lacking - 1L)
        .findFirst();
  }
}
