package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.rules.FailedBlockRules;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The agents of one registry whose last registration for a run has ended badly. */
final class FailuresByRun {
  private final Scope registry;
  private final Map<String, Map<String, RootCause>> byRun = new HashMap<>();

  FailuresByRun(Scope registry) {
    this.registry = registry;
  }

  List<RootCause> in(Scope scope) {
    return List.copyOf(scope.run().map(byRun::get).orElse(Map.of()).values());
  }

  void addDead(AgentInfo agent, Registration held) {
    RootCause death = RootCause.of(Died.silently(LastSign.of(agent)), Set.of(agent.agentId()));
    runOf(held).ifPresent(run -> agentsOf(run).putIfAbsent(agent.agentId(), death));
  }

  /**
   * Adds exceptions, exit codes and the deaths that a cleanup has found. Several runs may have used
   * the name, one after another.
   */
  void addJournal(String agent, AgentState journal) {
    Map<String, RootCause> last = new HashMap<>();
    for (AgentState.Change change : journal.changes()) {
      Instant at = change.at().wall();
      AgentFailure thrown = change.failure().orElse(null);
      Registration held = change.registration().orElse(null);
      if (thrown != null) {
        RootCause cause = FailedBlockRules.cause(agent, thrown, at, Optional.empty());
        registry.job().or(thrown::run).ifPresent(run -> last.put(run, cause));
      } else if (held != null && runOf(held).isPresent()) {
        String run = runOf(held).orElseThrow();
        last.remove(run);
        exit(held, at).ifPresent(it -> last.put(run, RootCause.of(it, Set.of(agent))));
      }
    }
    boolean stale =
        journal.removed().filter(it -> !it.rotated()).isPresent()
            && journal.registration().flatMap(Registration::session).isPresent();
    if (stale
        || journal
            .deregistered()
            .filter(it -> it.op().startsWith(AgentRecord.Deregister.BY_CLEANUP))
            .isPresent()) {
      Registration dead = journal.newest().orElseThrow();
      Died death = Died.silently(LastSign.NONE.withTime(dead.lastSeen().wall()));
      runOf(dead).ifPresent(run -> last.putIfAbsent(run, RootCause.of(death, Set.of(agent))));
    }
    last.forEach((run, cause) -> agentsOf(run).put(agent, cause));
  }

  private static Optional<Exited> exit(Registration held, Instant at) {
    return held.action()
        .filter(any -> held.status() == AgentStatus.ERROR)
        .flatMap(StoredReasons::exitCode)
        .map(code -> new Exited(code, LastSign.NONE.withTime(at), Optional.empty(), held.detail()));
  }

  private Optional<String> runOf(Registration held) {
    return registry.job().or(() -> held.profile().assignment().flatMap(Assignment::run));
  }

  private Map<String, RootCause> agentsOf(String run) {
    return byRun.computeIfAbsent(run, any -> new TreeMap<>());
  }
}
