package io.agentsync.model.report;

import io.agentsync.model.CauseKind;
import io.agentsync.model.text.Scope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The waits that failed programs have left behind. Their problems are part of the program's
 * failure, which is reported once (JOB-9).
 */
public final class LeftBehind {

  private final Map<Scope, Set<String>> waits = new HashMap<>();

  public LeftBehind(List<AgentTrouble> agents) {
    for (AgentTrouble agent : agents) {
      if (!agent.leftBehind().isEmpty()) {
        waits.put(agent.worksIn(), agent.leftBehind().keySet());
      }
    }
  }

  public boolean contains(WaitStatus wait) {
    return contains(wait.scope(), Set.of(wait.status().syncId()));
  }

  public boolean contains(Scope scope, Set<String> syncIds) {
    return waits.containsKey(scope) && waits.getOrDefault(scope, Set.of()).containsAll(syncIds);
  }

  /** Returns the causes that are problems of their own. Damage to the store always is. */
  public List<Explanation> others(List<Explanation> causes) {
    return causes.stream()
        .filter(
            it ->
                it.cause().kind() == CauseKind.DAMAGED
                    || !contains(it.scope(), it.cause().syncIds()))
        .toList();
  }
}
