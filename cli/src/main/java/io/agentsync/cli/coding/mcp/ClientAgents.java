package io.agentsync.cli.coding.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.admin.LocalAgents;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.text.PermissionRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps a client's agents registered from their first call until the client closes their
 * connection. They then become {@code INACTIVE} instead of being deregistered, because the client
 * may reconnect.
 *
 * <p>Several clients restart the server while the agent keeps running, so an agent is registered
 * with the client's process rather than the server's.
 */
final class ClientAgents {

  /** How long to wait for a name. Codex ends a conversation one minute after its terminal exits. */
  private static final Duration HANDOVER = Duration.ofSeconds(70);

  private final SynchronizedAgentRegistry registry;
  private final LocalAgents local;
  private final ProcessHandle client;
  private final Map<String, Held> agents = new ConcurrentHashMap<>();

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

  ClientAgents(AgentSynchronizer synchronizer, ProcessHandle client) {
    this.registry = synchronizer.registry();
    this.local = InternalAccess.admin(synchronizer).localAgents();
    this.client = client;
  }

  void sendHeartbeats() {
    agents.keySet().forEach(agent -> ifHeld(agent, registry::heartbeat));
  }

  boolean isEmpty() {
    return agents.isEmpty();
  }

  /**
   * Registers the caller as an agent. If another conversation is using the name, waits for it to
   * end, because it may be the caller's own conversation from before {@code /clear} or a restart.
   *
   * @return how long the call waited for the name
   * @throws AgentConflictException if the name belongs to a conversation or process that may be
   *     alive
   */
  Duration register(String agent, ToolCall call, Duration maxWait) {
    for (Duration waited = Duration.ZERO; ; waited = waited.plusSeconds(1)) {
      try {
        register(agent, call);
        return waited;
      } catch (AgentConflictException e) {
        if (otherConversation(agent, call).isEmpty()) {
          // There is no conversation to wait for, but one may have ended since the conflict.
          register(agent, call);
          return waited;
        }
        boolean timeLeft = waited.compareTo(maxWait) < 0 && waited.compareTo(HANDOVER) < 0;
        if (!timeLeft || !pause(1_000)) {
          throw e;
        }
      }
    }
  }

  /** Registers the caller as an agent, if necessary, and marks it as active. */
  synchronized void register(String agent, ToolCall call) {
    Optional<String> conversation = call.request().conversation();
    AgentInfo known =
        held(agent).filter(it -> conversationOf(it).equals(conversation)).orElse(null);
    // A subagent may make a call while a permission prompt for a command is open.
    boolean asks = known != null && known.needs().flatMap(PermissionRequest::command).isPresent();
    if (known == null) {
      known =
          local.registerConversation(agent, conversation, call.client().orElse("unknown"), client);
      agents.put(agent, new Held(known.registeredAt(), conversationOf(known), new HashSet<>()));
    }
    call.request().lease().ifPresent(Objects.requireNonNull(agents.get(agent)).leases()::add);
    // No hook reports that the user approved this call until the call has finished.
    if ((known.needs().isPresent() && !asks) || known.status() == AgentStatus.INACTIVE) {
      registry.updateAgentStatus(agent, AgentStatus.ACTIVE);
    }
  }

  /** Returns the conversation that holds a name, if it could be the caller's predecessor. */
  Optional<String> otherConversation(String agent, ToolCall call) {
    return call.request()
        .conversation()
        .flatMap(own -> registry.getAgent(agent))
        .flatMap(ClientAgents::conversationOf);
  }

  /** Records that the client has closed one conversation's connection. */
  synchronized void release(String lease) {
    agents.forEach((agent, held) -> {
      if (held.leases().remove(lease) && held.leases().isEmpty()) {
        disconnect(agent);
      }
    });
  }

  /** Records that the client has closed all connections. */
  synchronized void releaseAll() {
    agents.keySet().forEach(this::disconnect);
  }

  private void disconnect(String agent) {
    ifHeld(agent, name -> registry.updateAgentStatus(name, AgentStatus.INACTIVE));
    agents.remove(agent);
  }

  private void ifHeld(String agent, Consumer<String> update) {
    try {
      held(agent).map(AgentInfo::agentId).ifPresent(update);
    } catch (AgentSyncException e) {
      // There is no caller to notify. If the store remains unavailable, the next tool call fails.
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

  /** Returns false if the call was cancelled during the pause. */
  static boolean pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
