package io.agentsync;

import io.agentsync.admin.Reports;
import io.agentsync.admin.RunName;
import io.agentsync.internal.agent.Leases;
import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.follow.ActivityReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.inspect.cleanup.AgentCleanup;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.session.GroupRemoval;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.agents.RegisteredAgents;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Location;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Liveness;
import io.agentsync.model.Names;
import io.agentsync.model.Proposal;
import io.agentsync.model.RegistryStats;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The list of agents in a store, with their roles, capabilities, status and liveness.
 *
 * <p>Registration is optional, but it is what lets agent-sync tell a dead agent from a slow one.
 * {@link Agent} and {@link SynchronizedAgent} register themselves. Use this class to query the
 * registry, or to register other kinds of agents, such as child processes.
 *
 * <p>The process that registers an agent normally <em>holds</em> it: no other process can use the
 * name, and the agent is dead once that process has exited. Status and liveness are independent.
 * The {@linkplain AgentStatus status} is what the agent or an operator last reported. The
 * {@linkplain io.agentsync.model.Liveness liveness} is what agent-sync observes, and it is {@code
 * DEAD} only if there is proof.
 *
 * <p>Each job has a registry of its own, and all runs share one. The {@code open} methods return
 * the registry of the job in {@code AGENT_SYNC_JOB}, if that variable is set.
 *
 * <p>A store that does not exist is treated as empty, and the first registration creates it. Any
 * method that accesses the store throws {@link StoreException} if the store fails. This class is
 * thread-safe.
 */
public final class SynchronizedAgentRegistry implements AutoCloseable {

  private final JournalStore store;
  private final TimeSource time;
  private final AgentReader reader;
  private final StoreHandle sessionHandle;
  private final Scope scope;
  private final boolean ownsSession;
  private final Optional<String> run;
  private final StartedCommands commands;

  /**
   * Creates the registry of a store.
   *
   * @param ownsSession false if a synchronizer is responsible for closing the store and the session
   */
  SynchronizedAgentRegistry(
      JournalStore store,
      TimeSource time,
      StoreHandle handle,
      StartedCommands commands,
      boolean ownsSession) {
    this.store = store;
    this.time = StoreClock.forReaders(time);
    this.scope = handle.scope();
    this.reader = new AgentReader(store, this.time, scope);
    this.sessionHandle = handle.root();
    this.ownsSession = ownsSession;
    this.run = scope.run();
    this.commands = commands;
  }

  /**
   * Opens the registry of the default store, which is chosen as described in {@link StoreLocation}.
   */
  public static SynchronizedAgentRegistry open() {
    return find(Optional.empty(), Optional.empty());
  }

  /**
   * Opens the registry of the store in a directory. The registry is part of that store, not a file
   * of its own, so give the synchronizer and {@code sync-diag --store} the same directory.
   */
  public static SynchronizedAgentRegistry open(Path directory) {
    return open(Location.ofChecked(InternalModel.require("directory", directory), System.getenv()));
  }

  /** Opens the registry of the store at a path or URI. */
  public static SynchronizedAgentRegistry open(String store) {
    return find(Optional.of(InternalModel.require("store", store)), Optional.empty());
  }

  /**
   * Opens the registry of the store at a URI, with a password as described in {@link
   * SynchronizerBuilder#password}.
   *
   * @throws InvalidRequestException if the location is invalid, or the store takes no password
   */
  public static SynchronizedAgentRegistry open(String store, Supplier<String> password) {
    return find(
        Optional.of(InternalModel.require("store", store)),
        Optional.of(InternalModel.require("password", password)));
  }

  private static SynchronizedAgentRegistry find(
      Optional<String> given, Optional<Supplier<String>> password) {
    boolean inJob = !System.getenv().getOrDefault(RunName.JOB_VARIABLE, "").isBlank();
    Scope scope = inJob ? RunName.scope(Scope.NONE, System.getenv()) : Scope.NONE;
    StoreLocation location = StoreLocation.find(given, System.getenv());
    JournalStore store = location.open(Durability.POWER, password, System.getenv());
    TimeSource time = StoreClock.of(store, SystemTime.INSTANCE);
    boolean sampling = SynchronizerBuilder.samplingIn(System.getenv());
    StoreHandle handle = new StoreHandle(store, time, Duration.ZERO, Optional.empty(), sampling);
    handle.useScope(scope);
    return new SynchronizedAgentRegistry(
        store, time, handle, new StartedCommands(store, handle, time), true);
  }

  /** Returns the location of the store. */
  public String location() {
    return store.location();
  }

  /** Returns whether the store has been created. */
  public boolean storeExists() {
    return store.exists();
  }

  /** Like {@link #registerAgent(String, String, Collection, Map)}, without metadata. */
  public AgentInfo registerAgent(String agentId, String role, Collection<String> capabilities) {
    return registerAgent(agentId, role, capabilities, Map.of());
  }

  /**
   * Registers an agent that this process holds until the agent is deregistered. The library sends
   * heartbeats for the agent until you first call {@link #heartbeat} for it.
   *
   * <p>Registering the agent again in the same process replaces its role, capabilities and
   * metadata, and keeps its status. An existing registration is taken over if its process has died
   * or if no process holds it, as after {@link #registerUnattended}.
   *
   * @param role a description of the agent's job, which may be empty
   * @param capabilities the agent's capabilities, none of which may be blank
   * @param metadata additional key-value pairs, whose keys must not be blank
   * @throws AgentConflictException if the agent is held by another process that may still be
   *     running
   * @throws InvalidRequestException if an argument is invalid, blank or too long
   */
  public AgentInfo registerAgent(
      String agentId, String role, Collection<String> capabilities, Map<String, String> metadata) {
    Names.require("agent ID", agentId);
    Profile profile = Leases.profile(role, capabilities, metadata).assigned(assignmentToRun());
    RegisteredAgents agents = agentsForRegistering();
    agents.held().register(journalOf(agentId), profile);
    agents.held().sendHeartbeats(journalOf(agentId));
    if (sessionHandle.sampling()) {
      agents.activity().watch(journalOf(agentId), true);
    }
    return reader.justRegistered(agentId);
  }

  /** Like {@link #registerUnattended(String, String, Collection, Map)}, without metadata. */
  public AgentInfo registerUnattended(
      String agentId, String role, Collection<String> capabilities) {
    return registerUnattended(agentId, role, capabilities, Map.of());
  }

  /**
   * Registers an agent that no process holds, such as a shell script. Its liveness depends on its
   * heartbeats alone: it becomes {@code SUSPECT} one minute after the last heartbeat, and is never
   * {@code DEAD}. Any process can register it again, which replaces its role, capabilities and
   * metadata.
   */
  public AgentInfo registerUnattended(
      String agentId, String role, Collection<String> capabilities, Map<String, String> metadata) {
    Names.require("agent ID", agentId);
    Profile profile = Leases.profile(role, capabilities, metadata).assigned(assignmentToRun());
    agentsForRegistering().unheld().registerUnattended(journalOf(agentId), profile);
    return reader.justRegistered(agentId);
  }

  /**
   * Starts a process and registers it as an agent. The agent is {@code DEAD} once the new process
   * has exited, regardless of whether the calling process is still running. Where the new process
   * is not visible, as on another machine, liveness depends on heartbeats.
   *
   * <p>The new process may update the agent from a shell or register it again. An agent that was
   * already registered keeps its capabilities and metadata, and also its role if {@code role} is
   * empty.
   *
   * <p>Until this registry is closed, it samples the process and its descendants for {@link
   * #activity}, unless sampling is turned off.
   *
   * @throws AgentConflictException if the name is used by another process that may still be running
   * @throws IOException if the process cannot be started
   * @throws InvalidRequestException if an argument is invalid, blank or too long
   */
  public Process startAgent(String agentId, String role, ProcessBuilder command)
      throws IOException {
    return startAgent(agentId, role, List.of(), command);
  }

  /**
   * Like {@link #startAgent(String, String, ProcessBuilder)}, with capabilities. Unless there are
   * none, they replace the capabilities of an earlier registration.
   */
  public Process startAgent(
      String agentId, String role, Collection<String> capabilities, ProcessBuilder command)
      throws IOException {
    Names.require("agent ID", agentId);
    Profile profile =
        Leases.profile(role, capabilities, Map.of()).assigned(Optional.of(Assignment.in(run)));
    InternalModel.require("command", command);
    return commands.start(agentId, profile, command);
  }

  /**
   * Registers a running process as an agent, which is alive until that process exits. The process
   * and its descendants may register the agent again.
   *
   * @throws AgentConflictException if the name is used by another process that may still be running
   * @throws InvalidRequestException if an argument is invalid, blank or too long
   */
  public AgentInfo registerProcess(
      String agentId,
      String role,
      Collection<String> capabilities,
      Map<String, String> metadata,
      ProcessHandle process) {
    Names.require("agent ID", agentId);
    Profile profile = Leases.profile(role, capabilities, metadata).assigned(assignmentToRun());
    long pid = InternalModel.require("process", process).pid();
    agentsForRegistering()
        .unheld()
        .register(journalOf(agentId), ProcessTable.describe(pid), any -> profile);
    return reader.justRegistered(agentId);
  }

  /**
   * Sets an agent's status and leaves its last action unchanged.
   *
   * @return false if the agent is not registered
   */
  public boolean updateAgentStatus(String agentId, AgentStatus status) {
    return update(agentId, status, Optional.empty(), Optional.empty());
  }

  /**
   * Sets an agent's status and its last action.
   *
   * @param action what the agent is doing, truncated after 4,000 characters; null is treated as
   *     empty
   * @return false if the agent is not registered
   */
  public boolean updateAgentStatus(String agentId, AgentStatus status, @Nullable String action) {
    return update(agentId, status, Optional.of(FreeText.action(action)), Optional.empty());
  }

  /**
   * Sets an agent's status and its last action, and says how long the action should take. If the
   * agent has neither reported anything else nor arrived at a sync point by then, the agents that
   * wait for it report that it is overdue. No outcome depends on the duration.
   *
   * @return false if the agent is not registered
   * @throws InvalidRequestException if the duration is shorter than 1 millisecond or longer than 10
   *     years
   */
  public boolean updateAgentStatus(
      String agentId, AgentStatus status, @Nullable String action, Duration expected) {
    Duration valid = InternalModel.requireTimeout("An expected duration", expected);
    return update(agentId, status, Optional.of(FreeText.action(action)), Optional.of(valid));
  }

  /**
   * Records an agent's proposal to continue without another agent, for a person to decide on. It
   * replaces the agent's previous proposal and does not change any sync point.
   *
   * @return false if the agent is not registered
   */
  public boolean propose(String agentId, Proposal proposal) {
    InternalModel.require("proposal", proposal);
    return isRegistered(agentId)
        && agentsOfSession().updates().propose(journalOf(agentId), proposal);
  }

  /**
   * Sends a heartbeat for an agent. If this process registered the agent with {@link
   * #registerAgent}, the first call turns off its automatic heartbeats, so that a hang shows up as
   * silence. They are still sent while the agent is waiting at a sync point or executing.
   *
   * @return false if the agent is not registered
   */
  public boolean heartbeat(String agentId) {
    Names.require("agent ID", agentId);
    boolean held =
        sessionHandle
            .present()
            .filter(handle -> handle.agents().updates().heartbeatIfHeld(journalOf(agentId)))
            .isPresent();
    return held
        || (isRegistered(agentId) && agentsOfSession().updates().heartbeat(journalOf(agentId)));
  }

  /** Returns an agent's entry, or empty if the agent is not registered. */
  public Optional<AgentInfo> getAgent(String agentId) {
    return reader.info(Names.require("agent ID", agentId));
  }

  /**
   * Returns when an agent last made progress and what it is doing, or empty if the agent is not
   * registered.
   */
  public Optional<AgentActivity> activity(String agentId) {
    return new ActivityReader(store, time, scope).read(Names.require("agent ID", agentId));
  }

  /**
   * Returns all registered agents, sorted by ID.
   *
   * @throws StoreException if any entry cannot be read
   */
  public List<AgentInfo> agents() {
    RegistrySurvey survey = survey();
    Reports.requireReadable(survey.problems());
    return survey.agents();
  }

  /**
   * Like {@link #agents}, but reports unreadable entries in the result instead of throwing an
   * exception.
   */
  public RegistrySurvey survey() {
    return reader.survey();
  }

  /**
   * Returns the sorted IDs of all {@linkplain AgentInfo#active active} agents.
   *
   * @throws StoreException if any entry cannot be read
   */
  public List<String> getActiveAgents() {
    return agents().stream().filter(AgentInfo::active).map(AgentInfo::agentId).toList();
  }

  /**
   * Returns the sorted IDs of the {@linkplain AgentInfo#active active} agents that have the given
   * capability. That includes agents that have been silent for a long time, as long as they are not
   * proven dead. To leave those out, use {@link #getAgentsWithSyncCapability(String, Liveness)}.
   *
   * @throws StoreException if any entry cannot be read
   */
  public List<String> getAgentsWithSyncCapability(String capability) {
    return activeWith(capability).map(AgentInfo::agentId).toList();
  }

  /**
   * Returns the sorted IDs of the {@linkplain AgentInfo#active active} agents that have the given
   * capability and exactly the given liveness, which is usually {@link Liveness#ALIVE}. A dead
   * agent is never active; use {@link #agents} to find those.
   *
   * @throws StoreException if any entry cannot be read
   */
  public List<String> getAgentsWithSyncCapability(String capability, Liveness liveness) {
    InternalModel.require("liveness", liveness);
    return activeWith(capability)
        .filter(agent -> agent.liveness() == liveness)
        .map(AgentInfo::agentId)
        .toList();
  }

  private Stream<AgentInfo> activeWith(String capability) {
    InternalModel.require("capability", capability);
    return agents().stream()
        .filter(agent -> agent.active() && agent.syncCapabilities().contains(capability));
  }

  /**
   * Deregisters an agent, even if another process holds it.
   *
   * @return false if the agent was not registered
   */
  public boolean deregisterAgent(String agentId) {
    return (isRegistered(agentId) || isHeldHere(agentId))
        && agentsOfSession().updates().deregister(journalOf(agentId));
  }

  /** An agent that was deleted with the store would otherwise be registered again. */
  private boolean isHeldHere(String agentId) {
    return sessionHandle
        .present()
        .filter(it -> it.agents().held().isHeld(journalOf(agentId)))
        .isPresent();
  }

  /**
   * Removes the agents that were last seen at least {@code maxAge} ago and are dead, deregistered
   * or not held by any process. An agent is kept if its process may still be running or its entry
   * cannot be read. The exception is a {@link SynchronizedAgent} whose execution has failed, which
   * is removed even if its process is still running.
   *
   * @return the number of agents removed
   * @throws InvalidRequestException if {@code maxAge} is negative
   * @throws io.agentsync.model.StoreBusyException if another cleanup is running
   */
  public int cleanupStaleAgents(Duration maxAge) {
    Duration age = CleanupOptions.requireAge(maxAge);
    GroupRemoval together = new GroupRemoval(store, sessionHandle::session);
    return storeExists()
        ? new AgentCleanup(store, this::agentsOfSession, together, age, time.now()).in(scope).run()
        : 0;
  }

  /**
   * Counts the registered agents by status, liveness and capability.
   *
   * @throws StoreException if any entry cannot be read
   */
  public RegistryStats getRegistryStats() {
    return new RegistrySurvey(agents(), List.of()).stats();
  }

  /**
   * Closes the store. Agents that this process holds stay registered, and become {@code DEAD} once
   * nothing else in the process has the store open. For a registry obtained from {@link
   * AgentSynchronizer#registry}, this method does nothing; close the synchronizer instead.
   */
  @Override
  public void close() {
    if (ownsSession) {
      sessionHandle.close();
    }
  }

  private boolean update(
      String agentId, AgentStatus status, Optional<String> action, Optional<Duration> expected) {
    InternalModel.require("status", status);
    return isRegistered(agentId)
        && agentsOfSession().updates().update(journalOf(agentId), status, action, expected);
  }

  /** Checks first, so that a call for an unknown agent creates neither a store nor a session. */
  private boolean isRegistered(String agentId) {
    return getAgent(agentId).isPresent();
  }

  /** An agent that is merely registered outside a run, such as a service, may work in any run. */
  private Optional<Assignment> assignmentToRun() {
    return run.map(any -> Assignment.in(run));
  }

  private JournalName journalOf(String agentId) {
    return AgentJournals.of(scope, agentId);
  }

  /** A registration makes its job current (JOB-8). */
  private RegisteredAgents agentsForRegistering() {
    scope.job().ifPresent(sessionHandle.session().jobs()::enter);
    return agentsOfSession();
  }

  private RegisteredAgents agentsOfSession() {
    return sessionHandle.session().agents();
  }
}
