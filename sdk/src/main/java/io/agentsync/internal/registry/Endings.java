package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentState.Change;
import io.agentsync.internal.registry.Ending.Failed;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.text.ExitCodes;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides the {@link Ending} of a start, with one method for each way in which its records can end.
 * In all of them, {@code last} is the last record of the start itself.
 */
final class Endings {

  private Endings() {}

  /** The agent was deregistered, or its command was stopped and has stayed registered. */
  static Ending deregistered(Change last, Change end) {
    Instant at = end.at().wall();
    AgentFailure thrown = end.failure().orElse(null);
    if (thrown != null && thrown.ofCommand()) {
      return new Failed(at, Optional.empty(), Optional.of(thrown.error()), thrown.detail(), false);
    } else if (thrown != null) {
      return thrown.passedOn().isPresent()
          ? new Ending.PassedOn(at, thrown)
          : new Failed(at, Optional.of(thrown), Optional.empty(), thrown.detail(), false);
    } else if (end.stop().filter(AgentStop::exited).isPresent()) {
      return new Ending.Exited(at, last.held().run().isPresent());
    } else if (end.stop().isPresent() || end.registration().isPresent()) {
      return new Ending.Stopped(at);
    }
    Optional<Failed> failure =
        reportedError(last.held()).filter(it -> it.isException() || it.exitCode().isPresent());
    return end.byAnother() || failure.isPresent()
        ? new Ending.Removed(at, failure)
        : new Ending.Finished(at);
  }

  /**
   * A cleanup, another start or another run has ended the registration. That may be days later, so
   * it says nothing about when the agent was last running.
   *
   * @param dead whether that proves the death of the agent's process
   * @param otherwise the ending if the agent has neither died nor reported an error
   */
  static Ending takenOver(Change last, boolean dead, Ending otherwise) {
    Failed error = reportedError(last.held()).orElse(null);
    if (error != null) {
      return error;
    }
    return dead ? died(last.held(), last.at().wall()) : otherwise;
  }

  /**
   * No record has ended the registration.
   *
   * @param agent what a probe has found; empty if it no longer counts as registered
   */
  static Ending probed(Change last, Optional<AgentInfo> agent) {
    Instant at = last.at().wall();
    AgentInfo info = agent.orElse(null);
    if (info == null) {
      return new Ending.Finished(at);
    } else if (info.registeredAt().isBefore(last.held().since().wall())) {
      // The agent was restarted between the probe and the reading of its journals.
      return unprobed(last);
    }
    // A running agent may report ERROR too, but only a failed execution records an exception.
    Failed error = reportedError(last.held()).orElse(null);
    if (error != null && (info.liveness() != Liveness.ALIVE || error.isException())) {
      return error;
    }
    return info.liveness() == Liveness.DEAD
        ? died(last.held(), info.lastSeen().isAfter(at) ? info.lastSeen() : at)
        : new Ending.Running(at, error != null, info.liveness() == Liveness.SUSPECT);
  }

  static Ending unprobed(Change last) {
    return new Ending.Running(last.at().wall(), false, false);
  }

  private static Ending died(Registration held, Instant lastSign) {
    return new Ending.Died(lastSign, held.action(), held.status() == AgentStatus.INACTIVE);
  }

  static Optional<Failed> reportedError(Registration held) {
    if (held.status() != AgentStatus.ERROR) {
      return Optional.empty();
    }
    // A member of phases, which its session holds, records every stop as one.
    boolean mayBeStop =
        held.run().isPresent()
            && held.session().isEmpty()
            && held.exitCode().filter(ExitCodes::isRequestToStop).isPresent();
    return Optional.of(
        new Failed(
            held.reported().at(), Optional.empty(), held.action(), held.detail(), mayBeStop));
  }
}
