package io.agentsync;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.inspect.AgentCleanup;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.session.RegisteredAgents;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Location;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Arguments;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.Proposal;
import io.agentsync.model.RegistryStats;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.FreeText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The registry of agents: their roles, capabilities, status and liveness.
 *
 * <p>The process that registers an agent holds it; when that process dies, the agent is dead.
 * Status and liveness are separate: only the agent or an operator changes the status, and only
 * proof makes an agent {@code DEAD}.
 *
 * <p>Safe for any number of threads. A missing store counts as empty, and is created by the first
 * registration.
 */
public final class SynchronizedAgentRegistry implements AutoCloseable {

  private final JournalStore store;
  private final TimeSource time;
  private final AgentReader reader;
  private final StoreHandle sessionHandle;
  private final boolean ownsSession;

  /**
   * Creates the registry of a store.
   *
   * @param ownsSession false if a synchronizer closes the store and the session
   */
  SynchronizedAgentRegistry(
      JournalStore store, TimeSource time, StoreHandle sessionHandle, boolean ownsSession) {
    this.store = store;
    this.time = time;
    this.reader = new AgentReader(store, time);
    this.sessionHandle = sessionHandle;
    this.ownsSession = ownsSession;
  }

  /** Opens the registry of the default store; see {@link StoreLocation}. */
  public static SynchronizedAgentRegistry open() {
    return open(Optional.empty());
  }

  /** Opens the registry of the store in a directory. */
  public static SynchronizedAgentRegistry open(Path directory) {
    return open(Location.ofChecked(Arguments.require("directory", directory), System.getenv()));
  }

  /** Opens the registry of a store, given by a path or a URI. */
  public static SynchronizedAgentRegistry open(String store) {
    return open(Optional.of(Arguments.require("store", store)));
  }

  private static SynchronizedAgentRegistry open(Optional<String> given) {
    String location = StoreLocation.find(given, System.getenv(), Path.of("")).location();
    JournalStore store = Engines.open(location, Durability.POWER);
    TimeSource time = SystemTime.INSTANCE;
    return new SynchronizedAgentRegistry(
        store, time, new StoreHandle(store, time, Duration.ZERO, Optional.empty()), true);
  }

  /** Returns the location of the store. */
  public String location() {
    return store.location();
  }

  /** Returns whether the location exists, with or without a store. */
  public boolean locationExists() {
    return store.locationExists();
  }

  /** Returns whether the store has been created. */
  public boolean storeExists() {
    return store.exists();
  }

  /** Registers an agent without metadata. */
  public AgentInfo registerAgent(String agentId, String role, Collection<String> capabilities) {
    return registerAgent(agentId, role, capabilities, Map.of());
  }

  /**
   * Registers an agent. This process holds it until it is deregistered, and sends heartbeats for it
   * until the agent calls {@link #heartbeat} itself. Registering it again in the same process
   * updates it; its status stays. An agent is taken over if its holder is dead, or if it has no
   * holder, as after {@link #registerUnattended}.
   *
   * @param agentId its id
   * @param role its role; may be empty
   * @param capabilities its capabilities; none is blank
   * @param metadata further facts; no key is blank
   * @return its new entry
   * @throws AgentConflictException if another process that may live holds it
   * @throws InvalidRequestException if an argument is invalid, blank or too long
   * @throws StoreException if the store fails
   */
  public AgentInfo registerAgent(
      String agentId, String role, Collection<String> capabilities, Map<String, String> metadata) {
    Names.require("agent id", agentId);
    Profile profile = profile(role, capabilities, metadata);
    RegisteredAgents agents = agentsOfSession();
    agents.register(agentId, profile);
    agents.sendHeartbeats(agentId);
    return registered(agentId);
  }

  /** Registers an agent that no process holds, without metadata. */
  public AgentInfo registerUnattended(
      String agentId, String role, Collection<String> capabilities) {
    return registerUnattended(agentId, role, capabilities, Map.of());
  }

  /**
   * Registers an agent that no process holds, such as a shell script. It is never {@code DEAD}, and
   * {@code SUSPECT} a minute after its last heartbeat. Any process can update it by registering it
   * again.
   */
  public AgentInfo registerUnattended(
      String agentId, String role, Collection<String> capabilities, Map<String, String> metadata) {
    Names.require("agent id", agentId);
    Profile profile = profile(role, capabilities, metadata);
    agentsOfSession().registerUnattended(agentId, profile);
    return registered(agentId);
  }

  /**
   * Starts a process as an agent. No session holds the agent: its process may update it from a
   * shell, or register it itself. The agent is {@code DEAD} when its process is gone, and not
   * earlier if this process ends first. Where its process cannot be seen, as on other machines, its
   * heartbeats decide. An agent that was registered before keeps its capabilities and metadata, and
   * its role if this one is empty.
   *
   * @param command the process to start
   * @throws AgentConflictException if another process that may live is this agent
   * @throws IOException if the process cannot be started
   * @throws InvalidRequestException if an argument is invalid, blank or too long
   * @throws StoreException if the store fails
   */
  public Process startAgent(String agentId, String role, ProcessBuilder command)
      throws IOException {
    Names.require("agent id", agentId);
    Profile profile = profile(role, List.of(), Map.of());
    Arguments.require("command", command);
    return agentsOfSession().start(agentId, profile, command);
  }

  /**
   * Registers an agent that lives as long as a running process. No session holds it: that process,
   * and those that it has started, may register it anew.
   *
   * @throws AgentConflictException if another process that may live is this agent
   * @throws InvalidRequestException if an argument is invalid, blank or too long
   * @throws StoreException if the store fails
   */
  public AgentInfo registerProcess(
      String agentId,
      String role,
      Collection<String> capabilities,
      Map<String, String> metadata,
      ProcessHandle process) {
    Names.require("agent id", agentId);
    Profile profile = profile(role, capabilities, metadata);
    long pid = Arguments.require("process", process).pid();
    agentsOfSession().register(agentId, ProcessTable.describe(pid), any -> profile);
    return registered(agentId);
  }

  /**
   * Registers an agent that is a conversation in a coding client. It keeps its role, capabilities
   * and metadata. With an id, it needs heartbeats, and no other conversation gets its name until it
   * is {@code INACTIVE}, {@code SUSPECT} or {@code DEAD}. Without an id, the client's process
   * decides, as for {@link #registerProcess}. An agent that is {@code INACTIVE} when its client
   * ends counts as deregistered.
   *
   * @param conversation the id that the client has given to the conversation
   * @param clientName the name of the client, for people
   * @param client the process in which the conversation runs
   * @throws AgentConflictException if another conversation or process that may live is this agent
   * @throws InvalidRequestException if an argument is invalid or too long
   * @throws StoreException if the store fails
   */
  public AgentInfo registerConversation(
      String agentId, Optional<String> conversation, String clientName, ProcessHandle client) {
    Names.require("agent id", agentId);
    Arguments.require("conversation", conversation);
    Arguments.require("clientName", clientName);
    Arguments.require("client", client);
    agentsOfSession().registerConversation(agentId, conversation, clientName, client);
    return registered(agentId);
  }

  /** Sets the status of an agent; its last action stays. */
  public boolean updateAgentStatus(String agentId, AgentStatus status) {
    return update(agentId, status, Optional.empty());
  }

  /**
   * Sets the status and the last action of an agent.
   *
   * @param action truncated after 4,000 characters; null counts as empty
   * @return whether it is registered
   * @throws StoreException if the store fails
   */
  public boolean updateAgentStatus(String agentId, AgentStatus status, @Nullable String action) {
    return update(agentId, status, Optional.of(FreeText.action(action)));
  }

  /**
   * Shows people the proposal of an agent to go on without another one. It replaces the agent's
   * last proposal, and changes no sync point.
   *
   * @return whether the agent is registered
   * @throws StoreException if the store fails
   */
  public boolean propose(String agentId, Proposal proposal) {
    Arguments.require("proposal", proposal);
    return isRegistered(agentId) && agentsOfSession().propose(agentId, proposal);
  }

  /**
   * Sends a heartbeat for an agent. From then on, an agent that this process holds without
   * executing it has to send all its heartbeats itself, so that its silence shows when it hangs.
   *
   * @return whether it is registered
   * @throws StoreException if the store fails
   */
  public boolean heartbeat(String agentId) {
    Names.require("agent id", agentId);
    boolean held =
        sessionHandle
            .present()
            .filter(handle -> handle.agents().heartbeatIfHeld(agentId))
            .isPresent();
    return held || (isRegistered(agentId) && agentsOfSession().heartbeat(agentId));
  }

  /** Registers an agent until it ends in this process. */
  AgentLease lease(
      String agentId, String role, Set<String> capabilities, Map<String, String> metadata) {
    Profile profile = profile(role, capabilities, metadata);
    return sessionHandle.session().lease(sessionHandle, agentId, earlier -> profile);
  }

  /** Does the same, but the agent keeps its metadata, and what is left empty here. */
  AgentLease lease(String agentId, String role, Set<String> capabilities) {
    Profile profile = profile(role, capabilities, Map.of());
    return sessionHandle.session().lease(sessionHandle, agentId, profile::or);
  }

  /**
   * Returns an agent; empty if it is not registered.
   *
   * @throws StoreException if it cannot be read
   */
  public Optional<AgentInfo> getAgent(String agentId) {
    return reader.info(Names.require("agent id", agentId));
  }

  /**
   * Returns all registered agents, by id.
   *
   * @throws StoreException if an agent cannot be read
   */
  public List<AgentInfo> agents() {
    RegistrySurvey survey = survey();
    StoreAdmin.requireReadable(survey.problems());
    return survey.agents();
  }

  /** Returns all registered agents, by id, and the errors while reading. */
  public RegistrySurvey survey() {
    return reader.survey();
  }

  /**
   * Returns the ids of the agents that work or wait, and are not known to be dead, sorted.
   *
   * @throws StoreException if one cannot be read
   */
  public List<String> getActiveAgents() {
    return agents().stream().filter(AgentInfo::active).map(AgentInfo::agentId).toList();
  }

  /**
   * Returns the ids of the active agents that have a capability, sorted.
   *
   * @throws StoreException if one cannot be read
   */
  public List<String> getAgentsWithSyncCapability(String capability) {
    Arguments.require("capability", capability);
    return agents().stream()
        .filter(agent -> agent.active() && agent.syncCapabilities().contains(capability))
        .map(AgentInfo::agentId)
        .toList();
  }

  /**
   * Deregisters an agent, even if another process holds it.
   *
   * @return whether it was registered
   * @throws StoreException if the store fails
   */
  public boolean deregisterAgent(String agentId) {
    return isRegistered(agentId) && agentsOfSession().deregister(agentId);
  }

  /**
   * Removes the agents that were last seen at least {@code maxAge} ago and are dead, deregistered,
   * or held by no process. Agents that may live or cannot be read stay.
   *
   * @return the number of removed agents
   * @throws InvalidRequestException if the age is negative
   * @throws io.agentsync.model.StoreBusyException if another cleanup is running
   * @throws StoreException if the store fails
   */
  public int cleanupStaleAgents(Duration maxAge) {
    Duration age = CleanupOptions.requireAge(maxAge);
    return storeExists()
        ? new AgentCleanup(store, this::agentsOfSession, age, time.now()).run()
        : 0;
  }

  /**
   * Returns the statistics of the registry.
   *
   * @throws StoreException if an agent cannot be read
   */
  public RegistryStats getRegistryStats() {
    return new RegistrySurvey(agents(), List.of()).stats();
  }

  /**
   * Closes the store. The agents stay registered, and are {@code DEAD} when nothing else in this
   * process uses the store. The registry of a synchronizer is closed with the synchronizer only.
   */
  @Override
  public void close() {
    if (ownsSession) {
      sessionHandle.close();
    }
  }

  private boolean update(String agentId, AgentStatus status, Optional<String> action) {
    Arguments.require("status", status);
    return isRegistered(agentId) && agentsOfSession().update(agentId, status, action);
  }

  /** Checks first, so that a call for an unknown agent creates neither a store nor a session. */
  private boolean isRegistered(String agentId) {
    return getAgent(agentId).isPresent();
  }

  private AgentInfo registered(String agentId) {
    return getAgent(agentId)
        .orElseThrow(
            () ->
                new AgentSyncException(
                    "Agent \"%s\" in %s was deregistered by another process just after its registration. Register it again if that was a mistake."
                        .formatted(agentId, location())));
  }

  private RegisteredAgents agentsOfSession() {
    return sessionHandle.session().agents();
  }

  private static Profile profile(
      String role, Collection<String> capabilities, Map<String, String> metadata) {
    Arguments.requireAll("metadata", Arguments.require("metadata", metadata).keySet());
    Arguments.requireAll("metadata", metadata.values());
    return new Profile(
        Arguments.require("role", role),
        Set.copyOf(Arguments.requireAll("capabilities", capabilities)),
        metadata);
  }
}
