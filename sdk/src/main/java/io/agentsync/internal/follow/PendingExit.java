package io.agentsync.internal.follow;

import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.AgentStatus;
import java.util.List;
import java.util.Optional;

/**
 * The end of an agent's process, which {@code sync-diag exec} may be about to record as a success
 * or a failure.
 *
 * @param starter the process that started the agent
 * @param ofOwnCommand whether the agent is still the process that the starter has started
 */
record PendingExit(AgentProcess starter, boolean ofOwnCommand) {

  /** Returns empty if the agent was not started by another process, or its failure is recorded. */
  static Optional<PendingExit> of(Registration dead, AgentState state) {
    if (dead.status() == AgentStatus.ERROR || !state.registration().equals(Optional.of(dead))) {
      return Optional.empty();
    }
    List<AgentProcess> processes =
        state.changes().stream()
            .flatMap(change -> change.registration().flatMap(Registration::process).stream())
            .toList();
    for (int i = processes.size() - 1; i >= 0; i--) {
      if (processes.get(i).starter()) {
        boolean own =
            dead.session().isEmpty()
                && dead.process().isPresent()
                && processes.stream().skip(i + 1L).allMatch(dead.process().get()::isSameAs);
        return Optional.of(new PendingExit(processes.get(i), own));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the starter is an {@code exec} or {@code step} that is running and not
   * suspended.
   */
  boolean isExecRunning() {
    if (ProcessTable.life(starter) != ProcessLife.RUNNING) {
      return false;
    }
    List<String> words = ProcessTable.arguments(starter.pid());
    return words.stream().anyMatch(it -> it.matches("(--)?(exec|step)"))
        && words.stream().anyMatch(it -> it.contains("sync-diag") || it.contains("agentsync.cli"))
        && !ProcessTable.isStopped(starter.label());
  }
}
