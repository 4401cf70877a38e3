package io.agentsync.cli.mcp;

import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps the agents of a client registered: from their first call until the client closes their
 * connection. They are then {@code INACTIVE}, not deregistered, since the client may connect again.
 */
final class ClientAgents implements AutoCloseable {

  /** Codex ends a conversation a minute after its terminal has left it. */
  private static final Duration HANDOVER = Duration.ofSeconds(70);

  private static final long HEARTBEAT_SECONDS = 20;

  /** A client that was killed closes its pipes a moment before it is gone. */
  private static final long TIME_TO_DIE_MILLIS = 50;

  private final SynchronizedAgentRegistry registry;
  private final ProcessHandle client =
      ProcessHandle.current().parent().orElse(ProcessHandle.current());
  private final Map<String, Held> agents = new ConcurrentHashMap<>();
  private final ScheduledExecutorService heartbeats =
      Executors.newSingleThreadScheduledExecutor(ClientAgents::thread);

  /**
   * A registration that this server has made.
   *
   * @param leases the connections over which the agent has called, if the client names them
   */
  private record Held(Instant since, Optional<String> conversation, Set<String> leases) {
    boolean is(AgentInfo agent) {
      return since.equals(agent.registeredAt()) && conversation.equals(conversationOf(agent));
    }
  }

  ClientAgents(SynchronizedAgentRegistry registry) {
    this.registry = registry;
    ScheduledFuture<?> unused =
        heartbeats.scheduleWithFixedDelay(
            () -> agents.keySet().forEach(agent -> ifHeld(agent, registry::heartbeat)),
            HEARTBEAT_SECONDS,
            HEARTBEAT_SECONDS,
            TimeUnit.SECONDS);
  }

  /**
   * Registers the caller as an agent. If another conversation has the name, waits for its end: it
   * may be the caller's own, from before {@code /clear} or a restart.
   *
   * @return how long it has waited
   * @throws AgentConflictException if another conversation or process that may live is this agent
   */
  Duration register(String agent, ToolCall call, Duration maxWait) {
    for (Duration waited = Duration.ZERO; ; waited = waited.plusSeconds(1)) {
      try {
        register(agent, call);
        return waited;
      } catch (AgentConflictException e) {
        boolean timeLeft = waited.compareTo(maxWait) < 0 && waited.compareTo(HANDOVER) < 0;
        if (!timeLeft || otherConversation(agent, call).isEmpty() || !pause(1_000)) {
          throw e;
        }
      }
    }
  }

  /** Registers the caller as an agent, unless it is registered, and notes that it is at work. */
  synchronized void register(String agent, ToolCall call) {
    Optional<String> conversation = call.request().conversation();
    AgentInfo known =
        held(agent).filter(it -> conversationOf(it).equals(conversation)).orElse(null);
    // A subagent may call while the request for a command is open.
    boolean asks = known != null && known.needs().orElse("").startsWith("permission to run ");
    if (known == null) {
      known =
          registry.registerConversation(
              agent, conversation, call.client().orElse("unknown"), client);
      agents.put(agent, new Held(known.registeredAt(), conversationOf(known), new HashSet<>()));
    }
    call.request().lease().ifPresent(Objects.requireNonNull(agents.get(agent)).leases()::add);
    // No hook reports that a person has permitted this call until it has ended.
    if ((known.needs().isPresent() && !asks) || known.status() == AgentStatus.INACTIVE) {
      registry.updateAgentStatus(agent, AgentStatus.ACTIVE);
    }
  }

  /** Returns the conversation that holds a name, if it may be an earlier one of the caller. */
  Optional<String> otherConversation(String agent, ToolCall call) {
    return call.request()
        .conversation()
        .flatMap(own -> registry.getAgent(agent))
        .flatMap(ClientAgents::conversationOf);
  }

  /** Notes that the client has closed the connection of one conversation. */
  synchronized void release(String lease) {
    agents.forEach(
        (agent, held) -> {
          if (held.leases().remove(lease) && held.leases().isEmpty()) {
            disconnect(agent);
          }
        });
  }

  /** Notes that the client has closed all connections, unless it has died. */
  @Override
  public synchronized void close() {
    heartbeats.shutdownNow();
    if (!agents.isEmpty()
        && pause(TIME_TO_DIE_MILLIS)
        && ProcessHandle.current().parent().equals(Optional.of(client))) {
      agents.keySet().forEach(this::disconnect);
    }
  }

  private void disconnect(String agent) {
    ifHeld(agent, name -> registry.updateAgentStatus(name, AgentStatus.INACTIVE));
    agents.remove(agent);
  }

  private void ifHeld(String agent, Consumer<String> update) {
    try {
      held(agent).map(AgentInfo::agentId).ifPresent(update);
    } catch (AgentSyncException e) {
      // No caller waits for this. If the store stays away, the next call of a tool says so.
    }
  }

  /** Returns an agent if its registration is still the one that this server has made. */
  private Optional<AgentInfo> held(String agent) {
    return Optional.ofNullable(agents.get(agent))
        .flatMap(held -> registry.getAgent(agent).filter(held::is));
  }

  private static Optional<String> conversationOf(AgentInfo agent) {
    return Optional.ofNullable(agent.metadata().get(AgentInfo.CONVERSATION));
  }

  /** Returns false if the call was cancelled meanwhile. */
  private static boolean pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "sync-diag-mcp-heartbeats");
    thread.setDaemon(true);
    return thread;
  }
}
