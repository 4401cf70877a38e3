package io.agentsync.cli.render;

import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Chooses the registered agents that people see: one for a job's program, its running workers, and
 * all agents that the user has named. Queued workers are only counted.
 */
public final class ShownAgents {

  private final List<AgentEntry> agents;
  private final ProgressMark progress;
  private final ShownNames names;
  private final Set<ScopedName> queued = new HashSet<>();

  /** These stay registered for a moment, because workers are released together. */
  private final Set<ScopedName> delivered = new HashSet<>();

  /** The leads and the missing workers of open stages. */
  private final Set<ScopedName> involved = new HashSet<>();

  public ShownAgents(List<AgentEntry> agents, ProgressMark progress) {
    this(agents, progress, progress.places().gathers());
  }

  public ShownAgents(List<AgentEntry> agents, ProgressMark progress, List<WaitStatus> waits) {
    this.agents = agents;
    this.progress = progress;
    this.names = ShownNames.of(waits);
    for (WaitStatus wait : waits) {
      if (wait.stage().isPresent() && wait.status().open()) {
        wait.status().arrived().forEach(it -> delivered.add(new ScopedName(it, wait.scope())));
        wait.stage().get().queued().forEach(it -> queued.add(new ScopedName(it, wait.scope())));
        wait.missing().forEach(it -> involved.add(new ScopedName(it, wait.scope())));
        wait.waiting().forEach(it -> involved.add(new ScopedName(it, wait.scope())));
      }
    }
  }

  public ShownNames names() {
    return names;
  }

  public List<AgentEntry> rows() {
    Map<Scope, AgentEntry> programs = new HashMap<>();
    List<AgentEntry> relevant = agents.stream().filter(this::matters).toList();
    for (AgentEntry agent : relevant) {
      if (isProgram(agent)) {
        programs.merge(
            agent.scope(), agent, BinaryOperator.minBy(Comparator.comparingInt(this::rank)));
      }
    }
    return relevant.stream()
        .filter(it -> !isProgram(it) || it.equals(programs.get(it.scope())))
        .toList();
  }

  public long queued() {
    return agents.stream()
        .filter(it -> queued.contains(it.name()) && it.info().liveness() != Liveness.DEAD)
        .count();
  }

  public boolean isProgram(AgentEntry agent) {
    return names.isProgram(agent.scope(), agent.info().agentId());
  }

  /** Returns whether the library has started an agent, so that no one can restart it by itself. */
  public boolean isOfLibrary(AgentEntry agent) {
    return names.isOfLibrary(agent.scope(), agent.info().agentId());
  }

  /** What a killed process has left of a stage no longer matters once that stage has ended. */
  private boolean matters(AgentEntry agent) {
    if (!isOfLibrary(agent) || Programs.standsForProgram(agent.info().agentId())) {
      return true;
    }
    return !queued.contains(agent.name())
        && !delivered.contains(agent.name())
        && (involved.contains(agent.name()) || agent.info().liveness() != Liveness.DEAD);
  }

  /** A lead that is waiting says best where the program is. */
  private int rank(AgentEntry agent) {
    if (agent.info().liveness() == Liveness.DEAD) {
      return agent.info().status() == AgentStatus.ERROR ? 2 : 3;
    }
    return progress.around(agent).waitingAt(agent.info()).isPresent() ? 0 : 1;
  }
}
