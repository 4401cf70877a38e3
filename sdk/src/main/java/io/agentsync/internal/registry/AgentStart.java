package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.state.OperationWriters;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Moment;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The registration with which an agent has last begun its work. An update, a reconnection or a
 * handover registers the agent too, but is no start.
 *
 * @param op the operation ID of that registration
 */
public record AgentStart(Moment at, String op) {

  /**
   * Returns the latest start in an agent's journal.
   *
   * @param isRunning whether the process that a registration names is proven to be running
   */
  public static Optional<AgentStart> latestIn(AgentState agent, Predicate<Registration> isRunning) {
    AgentStart start = null;
    Registration held = null;
    for (Change change : agent.changes()) {
      Registration next = change.registration().orElse(null);
      if (next != null && (held == null || isStart(held, next, isRunning))) {
        start = new AgentStart(timeOf(change, held, next), next.op());
      }
      held = next;
    }
    return Optional.ofNullable(start);
  }

  /** A process that executes a failed agent again keeps the time of its first registration. */
  private static Moment timeOf(Change change, @Nullable Registration held, Registration next) {
    return held == null ? next.since() : change.at();
  }

  private static boolean isStart(
      Registration held, Registration next, Predicate<Registration> isRunning) {
    if (next.op().equals(held.op()) || next.profile().isDetached()) {
      return false;
    }
    if (next.since().equals(held.since())) {
      return held.status() == AgentStatus.ERROR && held.hasThrown();
    }
    if (OperationWriters.areSame(held.op(), next.op())
        && (held.session().isPresent()
            || held.process().filter(AgentProcess::starter).isPresent())) {
      return false;
    }
    // In the records, the takeover of a killed command looks like a handover to its child.
    return held.process().isEmpty() || held.profile().isDetached() || !isRunning.test(held);
  }
}
