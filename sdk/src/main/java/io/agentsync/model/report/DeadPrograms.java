package io.agentsync.model.report;

import io.agentsync.model.CauseKind;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes one problem, for people, out of a process that has died at a step or a fan-out. The
 * diagnosis has a cause for its lead and for each of its workers, which programs still get.
 */
public final class DeadPrograms {

  private final Map<ScopedName, Explanation> deaths = new HashMap<>();
  private final Map<ScopedName, WaitStatus> batches = new HashMap<>();

  public DeadPrograms(List<WaitStatus> waits) {
    for (WaitStatus wait : waits) {
      wait.death().ifPresent(it -> deaths.put(wait.name(), it));
      if (wait.stage().isPresent() && !wait.missing().isEmpty()) {
        batches.put(new ScopedName(Programs.BATCH + wait.status().syncId(), wait.scope()), wait);
      }
    }
  }

  /** Replaces the causes that follow from each death. An error from before it stays. */
  List<Explanation> inCauses(List<Explanation> causes) {
    if (deaths.isEmpty()) {
      return causes;
    }
    Set<Explanation> shown = new LinkedHashSet<>();
    for (Explanation found : causes) {
      Explanation death = deaths.get(new ScopedName(found.cause().syncId(), found.scope()));
      if (death == null || found.cause().over() || isOwnEvent(found)) {
        shown.add(found);
      } else if (found.cause().urgent()) {
        shown.add(death);
      }
    }
    return shown.stream().sorted(Comparator.comparing(it -> !isDeath(it))).toList();
  }

  /** Returns whether a cause is a problem even if the program had lived. */
  public static boolean isOwnEvent(Explanation found) {
    return found.cause().kind() == CauseKind.DAMAGED || found.cause().kind() == CauseKind.FAILED;
  }

  public boolean isDeath(Explanation found) {
    return found.equals(deaths.get(new ScopedName(found.cause().syncId(), found.scope())));
  }

  /** Makes a batch that has died answer for its gather, as a program under {@code resume} does. */
  List<AgentTrouble> inAgents(List<AgentTrouble> agents) {
    Set<ScopedName> partOfIt = new HashSet<>();
    deaths.forEach(
        (wait, death) ->
            death.cause().agents().forEach(it -> partOfIt.add(new ScopedName(it, wait.scope()))));
    List<AgentTrouble> shown = new ArrayList<>();
    for (AgentTrouble agent : agents) {
      WaitStatus wait = agent.died() ? batches.get(agent.name()) : null;
      if (wait != null) {
        partOfIt.add(new ScopedName(wait.stage().orElseThrow().lead(), wait.scope()));
      }
      shown.add(wait == null ? agent : agent.diedDuring(wait));
    }
    shown.removeIf(it -> it.died() && partOfIt.contains(it.name()));
    return shown;
  }

  /** Returns whether the death of a job's program is among some causes. */
  public boolean isAmong(Scope job, List<Explanation> causes) {
    return causes.stream().anyMatch(it -> it.scope().equals(job) && isDeath(it));
  }
}
