package io.agentsync.cli.runner;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** The registration of a command that has been started, which another process may take over. */
public final class CommandRegistration {

  /** The same as for a session's agents, which are late after three such intervals. */
  static final long HEARTBEAT_SECONDS = 10;

  private final AgentSynchronizer synchronizer;
  private final SynchronizedAgentRegistry registry;
  private final StartedCommands commands;
  private final String agent;
  private final boolean isWorker;
  private final Optional<AgentInfo> first;

  /**
   * Reads the registration of a command that has just been started.
   *
   * @param isWorker whether the command delivers to a gather
   */
  public CommandRegistration(AgentSynchronizer synchronizer, String agent, boolean isWorker) {
    this.synchronizer = synchronizer;
    this.registry = synchronizer.registry();
    this.commands = InternalAccess.admin(synchronizer).commands();
    this.agent = agent;
    this.isWorker = isWorker;
    this.first = read(registry, agent);
  }

  static Optional<AgentInfo> read(SynchronizedAgentRegistry registry, String agent) {
    try {
      return registry.getAgent(agent);
    } catch (AgentSyncException e) {
      // The command may already be running, so a store failure must not stop the wait for it.
      return Optional.empty();
    }
  }

  Optional<AgentInfo> first() {
    return first;
  }

  /** Sends heartbeats until the command has ended. */
  void sendHeartbeats(Process process, Runnable withEach) {
    try {
      while (!process.waitFor(HEARTBEAT_SECONDS, TimeUnit.SECONDS)) {
        withEach.run();
        sendHeartbeat();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sends a heartbeat, unless the command has taken over the registration and sends its own. */
  public void sendHeartbeat() {
    try {
      if (read(registry, agent).filter(this::isOwn).isPresent()) {
        registry.heartbeat(agent);
      }
    } catch (AgentSyncException e) {
      // The command does not depend on the store. The next heartbeat may succeed.
    }
  }

  /** Returns false if a stop leaves work undone that a job, a run or a gather is counting on. */
  boolean canStopCleanly() {
    return !isWorker && synchronizer.run().isEmpty();
  }

  /**
   * Records the exit of the command.
   *
   * @param exit when it ended
   * @param signal what this process has received
   * @param detail returns what the command has printed, given its exit code
   */
  public void recordExit(
      Process process, Moment exit, StopSignal signal, IntFunction<ErrorDetail> detail) {
    AgentInfo info = ended().orElse(null);
    if (info == null) {
      return;
    }
    int code = process.exitValue();
    if (code != 0 && !hasRecordedItsEnd(info)) {
      if (canStopCleanly() && signal.explains(code, exit)) {
        commands.recordStop(agent, code, detail.apply(code));
      } else {
        commands.recordExit(agent, code, detail.apply(code));
      }
    }
    if (!commands.handOver(process) && code == 0) {
      registry.deregisterAgent(agent);
    }
  }

  /** The command may have reported an error itself, or have been another exec of the same agent. */
  private boolean hasRecordedItsEnd(AgentInfo info) {
    return info.status() == AgentStatus.ERROR
        || (info.status() == AgentStatus.INACTIVE && commands.hasStopped(agent));
  }

  /** Records that the command has ended, without its exit code. */
  public void deregister() {
    if (ended().isPresent()) {
      registry.deregisterAgent(agent);
    }
  }

  /** Returns nothing if another process, such as a daemon, has since taken over the agent ID. */
  private Optional<AgentInfo> ended() {
    return registry.getAgent(agent).filter(it -> it.liveness() == Liveness.DEAD || isOwn(it));
  }

  /** A command that updates its worker's profile registers it again, but exec still holds it. */
  private boolean isOwn(AgentInfo info) {
    AgentInfo own = first.orElse(null);
    return own != null
        && (own.registeredAt().equals(info.registeredAt())
            || (isWorker && own.process().isPresent() && own.process().equals(info.process())));
  }
}
