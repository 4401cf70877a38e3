package io.agentsync.internal.session.agents;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.ClientProcesses;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.RegisterAgent;
import io.agentsync.internal.registry.RegisterAgent.Holder;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.internal.registry.UpdateAgent;
import io.agentsync.internal.sampling.SampledAgents;
import io.agentsync.internal.session.agents.PendingWrites.Kind;
import io.agentsync.internal.session.agents.PendingWrites.Write;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.session.context.Peers;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.Proposal;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Throwables;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the registry on behalf of one session. It registers agents, changes their status and
 * deregisters them, each in an {@link AgentTransaction}.
 *
 * <p>An agent that is registered with this session is <em>held</em> by it: other processes cannot
 * take the name while the session may be alive, and the agent is reported as dead when the session
 * dies. {@link Heartbeats} writes the heartbeats of held agents. If the engine replaces
 * an expired session, this class registers the agents again under the new one.
 *
 * <p>The methods that end in {@code IfHeld} and return nothing never throw because of the store:
 * {@link PendingWrites} retries them.
 *
 * <p>An agent is identified by the name of its journal, which includes its job (JOB-1).
 */
public final class RegisteredAgents {

  private static final Logger LOG = LoggerFactory.getLogger(RegisteredAgents.class);

  /** Keeps a cleanup from hanging while another process holds the lock for removals. */
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);

  private final WantedArrivals arrivals = new WantedArrivals();
  private final JournalStore store;
  private final Session session;
  private final TimeSource time;
  private final OperationIds ids;
  private final JournalReader<AgentRecord, AgentState> reader;
  private final Peers peers;
  private final AgentBatches batches;
  private final ScheduledExecutorService background = Threads.scheduler("agent-sync-retries");
  private final PendingWrites pending;
  private final OwnRegistrations own;
  private final SlotPool slots = new SlotPool();
  private final Heartbeats heartbeats;
  private final ActivityLog activityLog;
  private final SampledAgents sampled;
  private final Set<JournalName> executed = ConcurrentHashMap.newKeySet();
  private final AgentTransactions transactions;
  private final ReentrantLock moving = new ReentrantLock();
  private volatile String heldBy;

  /** The slots for the heartbeats of a session: each agent that it holds has its own. */
  private static final class SlotPool {
    private final BitSet taken = new BitSet();

    synchronized int take() {
      int slot = taken.nextClearBit(0);
      taken.set(slot);
      return slot;
    }

    synchronized void free(int slot) {
      taken.clear(slot);
    }
  }

  /** Creates the registry of a session, given the store with its full timeout. */
  public RegisteredAgents(
      JournalStore store, SessionContext context, Peers peers, ActivityLog activityLog) {
    this.store = store;
    this.session = context.session();
    this.heldBy = session.id();
    this.time = context.time();
    this.ids = context.ids();
    this.transactions = new AgentTransactions(store, context);
    this.peers = peers;
    this.batches = new AgentBatches(store);
    this.reader = new JournalReader<>(AgentJournals.KIND, store);
    this.heartbeats =
        new Heartbeats(
            session, time, Threads.scheduler("agent-sync-heartbeats"), this::moveToPresentSession);
    this.activityLog = activityLog;
    this.sampled = new SampledAgents(time, this::write);
    HeldAgentWriter writer =
        new HeldAgentWriter(
            context, batches, transactions, heartbeats, this::presentHolder, this::release);
    this.pending = new PendingWrites(store, context, background, writer);
    this.own =
        new OwnRegistrations(
            store, time, background, transactions, pending, this::sampleAgain, this::release);
  }

  /**
   * Registers an agent as held by this session; if it already is, renews the registration.
   *
   * @throws io.agentsync.model.AgentConflictException if another session that may be alive holds it
   */
  public Registration register(JournalName agent, Profile profile) {
    return hold(agent, Optional.empty(), any -> profile);
  }

  /** Registers an agent as held by this session. The children of {@code process} may take over. */
  public Registration hold(
      JournalName agent, Optional<AgentProcess> process, UnaryOperator<Profile> profile) {
    prepare(List.of(agent));
    Optional<Registration> earlier = heartbeats.held(agent);
    int slot = slots.take();
    boolean used = false;
    try {
      Optional<Holder> holder = Optional.of(new Holder(session.id(), slot));
      Registration made =
          transactions.run(
              agent, RegisterAgent.of(agent.id(), location(agent), holder, process, profile));
      used = made.slot().filter(taken -> taken == slot).isPresent();
      if (used) {
        // Only a new registration takes a new slot, so the earlier one has ended.
        earlier.ifPresent(ended -> forget(agent, ended));
      }
      beginHolding(agent, made);
      return made;
    } finally {
      if (!used) {
        slots.free(slot);
      }
    }
  }

  /** Returns whether this session holds an agent, without reading the store. */
  public boolean isHeld(JournalName agent) {
    return heartbeats.held(agent).isPresent();
  }

  /** Returns the agents that this session holds, or is changing at the moment. */
  public Set<JournalName> inUse() {
    Set<JournalName> names = new HashSet<>(transactions.agents());
    names.addAll(heartbeats.heldAgents());
    return names;
  }

  /** Stops holding the agents that a cleanup has removed from the registry. */
  public void forgetRemoved() {
    Set<JournalName> idle = new HashSet<>(heartbeats.heldAgents());
    idle.removeIf(agent -> agent.space().inJob() || executed.contains(agent));
    if (!idle.isEmpty()) {
      store.list(AgentJournals.SPACE).forEach(idle::remove);
    }
    for (JournalName agent : idle) {
      // A journal is also missing from the list while it is being rotated.
      heartbeats
          .held(agent)
          .filter(held -> registration(agent).isEmpty() && !own.isDeleted(agent))
          .ifPresent(ended -> forget(agent, ended));
    }
  }

  private void forget(JournalName agent, Registration ended) {
    heartbeats
        .release(agent, ended)
        .ifPresent(
            released -> {
              own.remove(agent);
              released.slot().ifPresent(slots::free);
            });
  }

  /** Reserves a note slot that no agent's heartbeats will use. */
  public int reserveSlot() {
    return slots.take();
  }

  /** Registers an agent that no process holds: each process may speak for it. */
  public Registration registerUnattended(JournalName agent, Profile profile) {
    arrivals.addUnheld(agent);
    return register(agent, Optional.empty(), any -> profile);
  }

  /**
   * Registers an agent that is a process of its own, if that process can be described: each process
   * may speak for it.
   *
   * @param profile the next profile, given the current one if there is any
   * @throws io.agentsync.model.AgentConflictException if another session or process holds it
   */
  public Registration register(
      JournalName agent, Optional<AgentProcess> process, UnaryOperator<Profile> profile) {
    if (process
        .filter(it -> !it.starter() && it.pid() == ProcessHandle.current().pid())
        .isPresent()) {
      arrivals.addUnheld(agent);
    }
    pending.settle(List.of(agent));
    Registration made =
        transactions.run(
            agent,
            RegisterAgent.of(agent.id(), location(agent), Optional.empty(), process, profile));
    own.add(agent, made);
    return made;
  }

  /**
   * Registers the agent, and starts its process. The agent keeps what the profile leaves empty.
   * This process holds the name until the new one is registered. If it is killed in between, the
   * agent is not taken for dead, since its process may run.
   *
   * @throws IOException if the process cannot be started; the agent is not registered then
   */
  public Process start(JournalName agent, Profile profile, ProcessBuilder command)
      throws IOException {
    Optional<AgentProcess> self = ProcessTable.describe(ProcessHandle.current().pid());
    register(agent, self.map(AgentProcess::asStarter), profile::or);
    Process started;
    try {
      started = command.start();
    } catch (IOException e) {
      Optional<String> run = profile.assignment().flatMap(Assignment::run).or(agent.space()::run);
      deregister(
          agent,
          Optional.of(
              new AgentFailure(FreeText.action(Throwables.describe(e)), run, Optional.empty())));
      throw e;
    }
    try {
      register(agent, ProcessTable.describe(started.pid()), profile::or);
    } catch (AgentSyncException e) {
      // The process is already running, so the call succeeds. This process continues to stand in
      // for it.
    }
    return started;
  }

  /**
   * Registers an agent that is a conversation in a coding client. If it was started as a terminal
   * of that client, it stays that process, and ends with it.
   */
  public void registerConversation(
      JournalName agent,
      Optional<String> conversation,
      String clientName,
      ProcessHandle client,
      Optional<Assignment> assignment) {
    Optional<AgentProcess> process =
        conversation
            .flatMap(id -> registration(agent))
            .flatMap(Registration::process)
            .filter(started -> ClientProcesses.isTerminal(agent.id(), started, client))
            .or(() -> ProcessTable.describe(client.pid()));
    register(
        agent,
        process,
        known -> known.inClient(clientName).inConversation(conversation).assigned(assignment));
  }

  /**
   * Registers an agent for one execution, until {@link #endLease}. It has heartbeats all along.
   *
   * @param profile the next profile, given the current one if there is any
   * @throws io.agentsync.model.AgentConflictException if it is executed already, or held by another
   *     session
   */
  public Registration lease(JournalName agent, UnaryOperator<Profile> profile) {
    return Objects.requireNonNull(leaseAll(Map.of(agent, profile)).get(agent));
  }

  /** Like {@link #lease}, for many agents together. If one is refused, none stays registered. */
  public Map<JournalName, Registration> leaseAll(
      Map<JournalName, UnaryOperator<Profile>> profiles) {
    List<JournalName> reserved = new ArrayList<>();
    Map<JournalName, Registration> made = new ConcurrentHashMap<>();
    List<JournalName> unconfirmed = new ArrayList<>();
    try {
      for (JournalName agent : profiles.keySet()) {
        if (!executed.add(agent)) {
          throw executedAlready(agent);
        }
        reserved.add(agent);
      }
      prepare(reserved);
      reserved.stream().filter(agent -> !isHeld(agent)).forEach(unconfirmed::add);
      made.putAll(holdNew(profiles));
      batches.forEachExcept(
          profiles,
          made.keySet(),
          (agent, profile) -> made.put(agent, hold(agent, Optional.empty(), profile)));
      reserved.forEach(this::sendHeartbeats);
      return made;
    } catch (RuntimeException | Error e) {
      Set<JournalName> undone = new HashSet<>(made.keySet());
      if (e instanceof StoreException) {
        // A request that has failed may still have taken effect.
        undone.addAll(unconfirmed);
      }
      try {
        deregisterAllIfHeld(
            undone.stream().collect(Collectors.toMap(it -> it, it -> Optional.empty())));
      } finally {
        reserved.forEach(executed::remove);
      }
      throw e;
    }
  }

  /** Registers the agents that are new in their jobs with one request, if the engine can. */
  private Map<JournalName, Registration> holdNew(
      Map<JournalName, UnaryOperator<Profile>> profiles) {
    Map<JournalName, Register> records = new HashMap<>();
    try {
      profiles.forEach(
          (agent, profile) -> {
            if (batches.mayCreate(agent)) {
              records.put(
                  agent,
                  RegisterAgent.first(
                      profile, new Holder(session.id(), slots.take()), time.now(), ids.next()));
            }
          });
      Map<JournalName, Registration> made = batches.create(records);
      records.keySet().removeAll(made.keySet());
      made.forEach(this::beginHolding);
      return made;
    } finally {
      records.values().forEach(unused -> unused.slot().ifPresent(slots::free));
    }
  }

  private void beginHolding(JournalName agent, Registration made) {
    peers.listenForAgents(heartbeats::doubt);
    heartbeats.hold(agent, made);
    own.add(agent, made);
  }

  /** Samples an agent that the calling thread has just registered as held by this session. */
  public void sample(JournalName agent) {
    watch(agent, true);
  }

  public SampledAgents sampled() {
    return sampled;
  }

  /** Follows the progress of such an agent, with or without sampling its thread. */
  public void watch(JournalName agent, boolean sampling) {
    // Threads run in real time, so samples would make a test with its own clock unpredictable.
    if (time == SystemTime.INSTANCE || time instanceof StoreClock) {
      sampled.add(agent, sampling);
    }
  }

  private boolean write(JournalName agent, ActivitySample sample) {
    return heartbeats
        .held(agent)
        .map(held -> activityLog.write(agent, held.since().wall(), sample))
        .orElse(true);
  }

  public void stopSampling(JournalName agent) {
    sampled.remove(agent);
    activityLog.forget(agent);
  }

  /** Allows another execution of an agent. */
  public void endLease(JournalName agent) {
    stopSampling(agent);
    executed.remove(agent);
    heartbeats.setAutomatic(agent, false);
  }

  private AgentConflictException executedAlready(JournalName agent) {
    Moment since = heartbeats.held(agent).map(Registration::since).orElseGet(time::now);
    return AgentConflictException.executedAlready(
        agent.id(),
        location(agent),
        new SignsOfLifeReader(store).process(session.id()),
        since.wall());
  }

  /** Updates the status and the action of an agent; returns whether it is registered. */
  public boolean update(JournalName agent, AgentStatus status, Optional<String> action) {
    return update(agent, status, action, Optional.empty());
  }

  /** Like the other form, with the time that the action is expected to take. */
  public boolean update(
      JournalName agent, AgentStatus status, Optional<String> action, Optional<Duration> expected) {
    Optional<Registration> before = update(agent, UpdateAgent.status(status, action, expected));
    // Repeating the status without an action is only a heartbeat.
    if (before.filter(it -> action.isPresent() || it.status() != status).isPresent()) {
      sampled.reported(agent);
      arrivals.beginStep(agent, expected.isPresent());
    }
    return before.isPresent();
  }

  /** Records for other machines that an agent's process has ended, if this one can prove it. */
  public void recordEndOfProcess(JournalName agent) {
    registration(agent)
        .flatMap(Registration::process)
        .filter(process -> !process.ended() && ProcessTable.life(process) == ProcessLife.GONE)
        .ifPresent(process -> update(agent, UpdateAgent.processEnded(process)));
  }

  /** Records the proposal of an agent; returns whether it is registered. */
  public boolean propose(JournalName agent, Proposal proposal) {
    return update(agent, UpdateAgent.propose(proposal)).isPresent();
  }

  /** Sets the status ERROR, and returns whether the agent is registered. */
  public boolean fail(JournalName agent, String error, ErrorDetail detail) {
    return update(agent, UpdateAgent.failed(error, detail)).isPresent();
  }

  /** Does the same, unless another process has taken the agent over. */
  public void failIfHeld(JournalName agent, String error, ErrorDetail detail) {
    report(List.of(agent), Kind.REPORT, UpdateAgent.failed(error, detail));
    sampled.reported(agent);
    arrivals.beginStep(agent, false);
  }

  /** Returns the registration before the update, or empty if there is none. */
  private Optional<Registration> update(JournalName agent, UpdateAgent update) {
    prepare(List.of(agent));
    Optional<Registration> updated = transactions.run(agent, update);
    own.update(agent, update);
    if (updated.filter(this::isMine).isPresent()) {
      heartbeats.record(agent, () -> true);
    }
    return updated;
  }

  /** Updates an agent, if this session holds it. */
  public void updateIfHeld(
      JournalName agent, AgentStatus status, String action, Optional<Duration> expected) {
    report(List.of(agent), Kind.REPORT, UpdateAgent.status(status, Optional.of(action), expected));
    sampled.reported(agent);
    arrivals.beginStep(agent, expected.isPresent());
  }

  /**
   * Records a heartbeat of an agent that this session holds; returns whether it does. From then on,
   * the agent has automatic heartbeats only while it is executed or waits.
   */
  public boolean heartbeatIfHeld(JournalName agent) {
    moveToPresentSession();
    boolean held = heartbeats.record(agent, () -> isStillHeld(agent));
    if (held && !executed.contains(agent)) {
      heartbeats.setAutomatic(agent, false);
    }
    return held;
  }

  /** Records a heartbeat of an agent, also of another session; returns whether it is registered. */
  public boolean heartbeat(JournalName agent) {
    return heartbeatIfHeld(agent) || transactions.run(agent, UpdateAgent.beat()).isPresent();
  }

  /** Sends automatic heartbeats for an agent that this session holds, until it sends one itself. */
  public void sendHeartbeats(JournalName agent) {
    heartbeats.setAutomatic(agent, true);
  }

  /** Ends the registration of an agent, also of another session; returns whether there was one. */
  public boolean deregister(JournalName agent) {
    return deregister(agent, Optional.empty());
  }

  private boolean deregister(JournalName agent, Optional<AgentFailure> failure) {
    prepare(List.of(agent));
    arrivals.forget(agent);
    Optional<Registration> ended = transactions.run(agent, UpdateAgent.deregister(failure));
    own.remove(agent);
    if (ended.isEmpty() || isMine(ended.get())) {
      release(agent);
    } else {
      ended
          .flatMap(Registration::session)
          .ifPresent(other -> peers.notifySessions(Set.of(other), agent));
    }
    return ended.isPresent();
  }

  /** Ends the registration of an agent, if this session holds it. */
  public void deregisterIfHeld(JournalName agent, Optional<AgentFailure> failure) {
    deregisterAllIfHeld(Map.of(agent, failure));
  }

  /** Does the same for many agents together. */
  public void deregisterAllIfHeld(Map<JournalName, Optional<AgentFailure>> failures) {
    Map<JournalName, Write> writes = new HashMap<>();
    failures.forEach(
        (agent, failure) ->
            writes.put(agent, new Write(Kind.DEREGISTRATION, UpdateAgent.deregister(failure))));
    pending.write(writes);
  }

  /** Gives a status to many agents that this session holds, and that have not begun to work. */
  public void updateAllIfHeld(Collection<JournalName> agents, AgentStatus status, String action) {
    report(agents, Kind.ASSIGNMENT, UpdateAgent.status(status, Optional.of(action)));
    agents.forEach(sampled::registeredAgain);
  }

  private void report(Collection<JournalName> agents, Kind kind, UpdateAgent update) {
    Write write = new Write(kind, update.datedAt(time.now()));
    agents.forEach(agent -> own.update(agent, update));
    pending.write(agents.stream().collect(Collectors.toMap(it -> it, it -> write)));
  }

  /** Comes before each change that is not one of the {@link PendingWrites}. */
  private void prepare(Collection<JournalName> agents) {
    moveToPresentSession();
    pending.settle(agents);
  }

  /**
   * Registers this session's agents again whenever the store has been deleted under them.
   *
   * @param enterJob makes a job current
   */
  public void restoreWithSession(Consumer<String> enterJob) {
    session.whenRestored(() -> own.restoreSoon(enterJob));
  }

  /**
   * Removes an agent if it is wanted.
   *
   * @return whether this call did
   */
  public boolean remove(JournalName agent, Predicate<AgentState> wanted) {
    return transactions.in(store, agent, it -> it.remove(wanted, REMOVAL_TIMEOUT));
  }

  /** Notes that an agent waits at a sync point, so that its heartbeats can report it. */
  public void waitAt(Object call, JournalName agent, String point) {
    heartbeats.waitAt(call, agent, point);
    sampled.beginWait(call, agent);
  }

  public void stopWaiting(Object call, JournalName agent) {
    heartbeats.stopWaiting(call, agent);
    sampled.endWait(call, agent);
  }

  /** Notes that an agent has arrived at a sync point without waiting there. */
  public void arrived(JournalName agent) {
    sampled.arrived(agent);
  }

  public WantedArrivals arrivals() {
    return arrivals;
  }

  /**
   * Writes what is pending and the last heartbeats, and stops.
   *
   * @return whether this session still holds an agent
   */
  public boolean stop() {
    sampled.close();
    Threads.stop(background);
    pending.close();
    heartbeats.stop();
    return !heartbeats.heldAgents().isEmpty();
  }

  private void sampleAgain(JournalName agent) {
    sampled.registeredAgain(agent);
    activityLog.forget(agent);
  }

  private String presentHolder() {
    moveToPresentSession();
    return heldBy;
  }

  /** Registers the agents again after the session has expired and another one has begun. */
  private void moveToPresentSession() {
    if (session.id().equals(heldBy)) {
      return;
    }
    moving.lock();
    try {
      String present = session.id();
      if (!present.equals(heldBy)) {
        heartbeats.heldAgents().forEach(agent -> move(agent, present));
        heldBy = present;
      }
    } finally {
      moving.unlock();
    }
  }

  private void move(JournalName agent, String present) {
    Registration held =
        registration(agent)
            .filter(standing -> holds(heldBy, standing) || holds(present, standing))
            .orElse(null);
    if (held == null) {
      release(agent);
      return;
    }
    try {
      Optional<Holder> holder = held.slot().map(slot -> new Holder(present, slot));
      heartbeats.hold(
          agent,
          transactions.run(
              agent,
              RegisterAgent.of(
                  agent.id(), location(agent), holder, held.process(), any -> held.profile())));
      transactions.run(agent, UpdateAgent.repeat(held));
      sampled.registeredAgain(agent);
    } catch (AgentConflictException e) {
      LOG.warn(
          "Another process took over agent {} in {} after this process's session expired.",
          agent.id(),
          location(agent),
          e);
      release(agent);
    }
  }

  private boolean isStillHeld(JournalName agent) {
    boolean held = registration(agent).filter(this::isMine).isPresent();
    if (!held && !own.isDeleted(agent)) {
      release(agent);
    }
    return held;
  }

  private Optional<Registration> registration(JournalName agent) {
    return reader.read(agent).flatMap(reading -> reading.state().registration());
  }

  private String location(JournalName agent) {
    return agent.space().in(store.location());
  }

  private void release(JournalName agent) {
    batches.forget(agent);
    own.remove(agent);
    arrivals.forget(agent);
    stopSampling(agent);
    heartbeats.release(agent).flatMap(Registration::slot).ifPresent(slots::free);
  }

  private boolean isMine(Registration registration) {
    return holds(session.id(), registration);
  }

  private static boolean holds(String session, Registration registration) {
    return registration.session().filter(session::equals).isPresent();
  }
}
