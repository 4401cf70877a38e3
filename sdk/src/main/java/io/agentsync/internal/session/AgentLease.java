package io.agentsync.internal.session;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentStop;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.registry.GuestDroppedException;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.sampling.UserFrames;
import io.agentsync.internal.session.OngoingWork.Withdrawable;
import io.agentsync.internal.session.agents.RegisteredAgents;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.report.TeamStanding;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an agent registered for one execution in this process. If the execution is withdrawn, the
 * agent is deregistered. If the store fails, updates and deregistrations return normally, and are
 * written when it is back.
 */
public final class AgentLease implements Withdrawable, AutoCloseable {

  private final RegisteredAgents agents;
  private final OngoingWork work;
  private final JournalName agent;
  private final AgentStatus before;
  private final boolean sampling;
  private final RunningWorkers workers;
  final StoreHandle owner;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile boolean registered = true;
  private volatile boolean withdrawn;
  private volatile boolean returned;
  private volatile boolean cutShort;
  private volatile boolean failed;
  private volatile @Nullable Thread thread;
  private final Set<String> teams = new CopyOnWriteArraySet<>();

  private final StandingNotes standing;
  private volatile @Nullable GuestStay stay;

  /** Why the agent has been interrupted, until it has learned of that drop by other means. */
  private volatile @Nullable GuestDroppedException drop;

  final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  private AgentLease(
      RegisteredAgents agents,
      OngoingWork work,
      JournalName agent,
      AgentStatus before,
      StoreHandle owner) {
    this.sampling = owner.sampling();
    this.workers = owner.workers();
    this.owner = owner;
    this.agents = agents;
    this.work = work;
    this.agent = agent;
    this.before = before;
    this.standing =
        new StandingNotes(
            place -> {
              if (registered) {
                agents.updates().noteStanding(agent, place);
              }
            },
            write -> owner.present().ifPresent(it -> it.retryLater(write)));
  }

  /**
   * Registers agents for one execution each, and returns their leases in the map's order.
   *
   * @throws io.agentsync.model.AgentConflictException if one is being executed in this process
   *     already, or another process holds it
   */
  static List<AgentLease> takeAll(
      RegisteredAgents agents,
      OngoingWork work,
      StoreHandle owner,
      Map<String, UnaryOperator<Profile>> profiles) {
    Map<JournalName, UnaryOperator<Profile>> named = new LinkedHashMap<>();
    profiles.forEach(
        (agent, profile) -> named.put(AgentJournals.of(owner.scope(), agent), profile));
    Map<JournalName, Registration> made = agents.leased().leaseAll(named);
    List<AgentLease> leases = new ArrayList<>();
    for (JournalName agent : named.keySet()) {
      AgentStatus before = Objects.requireNonNull(made.get(agent)).status();
      AgentLease lease = new AgentLease(agents, work, agent, before, owner);
      work.begin(lease, owner);
      work.withdrawIfOver(lease, owner);
      leases.add(lease);
    }
    return leases;
  }

  /** Updates agents of one session together, before they have begun to work. */
  public static void updateAll(Collection<AgentLease> leases, AgentStatus status, String action) {
    if (!leases.isEmpty()) {
      leases
          .iterator()
          .next()
          .agents
          .leased()
          .updateAllIfHeld(
              leases.stream().filter(it -> it.registered).map(it -> it.agent).toList(),
              status,
              action);
    }
  }

  /** Deregisters agents of one session together, each with its failure if it has one. */
  public static void deregisterAll(Map<AgentLease, Optional<AgentFailure>> leases) {
    Map<JournalName, Optional<AgentFailure>> failures = new HashMap<>();
    leases.forEach((lease, failure) -> {
      if (lease.registered) {
        failures.put(lease.agent, failure);
      }
    });
    if (!failures.isEmpty()) {
      leases.keySet().iterator().next().agents.leased().deregisterAllIfHeld(failures);
      leases.keySet().forEach(lease -> lease.registered = false);
    }
  }

  /** Follows the agent's progress, and samples the calling thread unless sampling is turned off. */
  public void beginSampling() {
    if (registered) {
      agents.activity().watch(agent, sampling);
    }
  }

  /** Notes that the calling thread runs the agent's block, and so remains the one to sample. */
  public void pinThread() {
    thread = Thread.currentThread();
    agents.activity().beginExecution(agent);
  }

  /** Notes progress in memory. Once the agent has ended, its name may belong to another agent. */
  public void progress() {
    if (registered) {
      agents.activity().sampled().progressed(agent);
    }
  }

  /** Keeps the evidence of where the agent was stalled when it was interrupted or shut down. */
  public void recordStop() {
    if (registered) {
      agents.activity().sampled().stopped(agent);
    }
  }

  /** Stops sampling, so that the thread can go on to other work. */
  public void endSampling() {
    agents.activity().stopSampling(agent);
  }

  /** Makes the agent active, if its last execution has left another status. */
  public void activate() {
    if (before != AgentStatus.ACTIVE) {
      update(AgentStatus.ACTIVE, "running again", Optional.empty());
    }
  }

  /** Sets the status ERROR, unless another process has taken the agent over. */
  public void fail(String error, ErrorDetail detail) {
    failed = true;
    endStay();
    agents.leased().failIfHeld(agent, error, detail);
  }

  /** Updates the status of the agent, unless another process has taken it over. */
  public void update(AgentStatus status, String action, Optional<Duration> expected) {
    if (registered) {
      agents.leased().updateIfHeld(agent, status, action, expected);
    }
  }

  /** Returns the first phase of each team that the agent is in. Its members change this set. */
  public Set<String> teams() {
    return teams;
  }

  String name() {
    return agent.id();
  }

  Optional<Thread> blockThread() {
    return Optional.ofNullable(thread);
  }

  /** Returns the timeout of a guest's synchronizer. */
  Duration timeout() {
    return standing.current().map(Application::timeout).orElse(Duration.ZERO);
  }

  /** Returns the stay of this agent as a guest, which has not begun. */
  public GuestStay newStay(List<String> phases, GuestStay.Member guest) {
    return new GuestStay(this, phases, guest);
  }

  void begin(GuestStay next) {
    endStay();
    stay = next;
    work.begin(next);
    if (closed.isDone()) {
      next.end();
    }
  }

  private void endStay() {
    Optional.ofNullable(stay).ifPresent(GuestStay::end);
  }

  /** Returns the phases of the team whose guest the agent is. */
  public Optional<List<String>> hostTeam() {
    return Optional.ofNullable(stay).filter(it -> !it.ended.isDone()).map(it -> it.phases);
  }

  public void noteStanding(Application place) {
    standing.note(place);
  }

  public void noteLeaving() {
    standing.change(Set.of(TeamStanding.GUEST), TeamStanding.LEAVING);
  }

  public void noteDropped() {
    standing.change(Set.of(TeamStanding.GUEST, TeamStanding.LEAVING), TeamStanding.DROPPED);
  }

  /**
   * Takes back the end of an earlier stay, because of which the members would excuse the agent.
   *
   * @return true
   * @throws io.agentsync.model.StoreException if that cannot be written
   */
  public boolean noteApplying() {
    standing.change(Set.of(TeamStanding.OUT, TeamStanding.DROPPED), TeamStanding.APPLYING);
    standing.write();
    return true;
  }

  void noteDrop(GuestDroppedException why) {
    drop = why;
  }

  /** Lets the agent go on after a drop, without the interrupt if this thread still has that. */
  public void forgetDrop() {
    drop = null;
    Optional.ofNullable(stay).ifPresent(GuestStay::takeBackInterrupt);
  }

  /** Notes that the agent has been told to stop, so that its next exception is no failure. */
  public void stop() {
    withdrawn = true;
  }

  /** Notes that the agent is being stopped, which its deregistration will say. */
  public void noteStop() {
    cutShort = true;
  }

  /**
   * Notes that the agent's code has returned on this thread, so a later stop leaves nothing undone.
   */
  public void noteReturn() {
    endStay();
    if (Thread.currentThread().isInterrupted()) {
      // A loop may answer an interrupt by returning.
      noteStop();
    } else {
      returned = true;
    }
  }

  /** Ends the registration, if this process still holds it. */
  public void deregister() {
    deregister(Optional.empty());
  }

  /** Like the other form, with the failure that has ended the execution. */
  public void deregister(Optional<AgentFailure> failure) {
    endStay();
    lock.lock();
    try {
      if (registered) {
        GuestDroppedException dropped = drop;
        boolean isEarly = cutShort && !returned && failure.isEmpty();
        if (isEarly && dropped != null && !stopped()) {
          agents
              .leased()
              .deregisterIfHeld(agent, Optional.of(dropped.toFailure(owner.scope().run())));
        } else if (isEarly) {
          recordEarlyEnd();
        } else {
          agents.leased().deregisterIfHeld(agent, failure);
        }
        registered = false;
      }
    } finally {
      lock.unlock();
    }
  }

  /** A program's own exit fails its job, because Java does not reveal the exit code (JOB-9). */
  private void recordEarlyEnd() {
    Optional<List<StackTraceElement>> exit = ownExit();
    if (exit.isEmpty() || !Programs.standsForProgram(agent.id())) {
      agents.leased().stopIfHeld(agent, new AgentStop(List.copyOf(teams), exit.isPresent()));
      return;
    }
    String place = UserFrames.in(exit.get()).stream().findFirst().map(" in "::concat).orElse("");
    AgentFailure failure =
        new AgentFailure(
            FreeText.action("a call to System.exit" + place),
            agent.space().run(),
            Optional.empty(),
            ErrorDetail.NONE,
            /* ofCommand= */ true);
    agents.leased().deregisterIfHeld(agent, Optional.of(failure));
  }

  /**
   * Returns the stack of the thread of the agent's block, if that thread has begun the exit of the
   * JVM. Only the thread that began it runs the shutdown hooks. If a signal came first, a call to
   * {@code System.exit} blocks before it gets that far.
   */
  private Optional<List<StackTraceElement>> ownExit() {
    Thread own = thread;
    if (own == null || !StoreHandle.isJvmShuttingDown()) {
      return Optional.empty();
    }
    List<StackTraceElement> stack = List.of(own.getStackTrace());
    boolean runsHooks =
        stack.stream()
            .anyMatch(it -> it.getClassName().equals("java.lang.ApplicationShutdownHooks"));
    return runsHooks ? Optional.of(stack) : Optional.empty();
  }

  public boolean isRegistered() {
    return registered;
  }

  /** Returns whether the owner of the execution was closed, or the process is shutting down. */
  public boolean stopped() {
    // Closing ends an agent's wait before it withdraws this lease, and the agent may be quicker.
    return withdrawn || owner.isClosed() || work.isExiting() || workers.isDraining();
  }

  @Override
  public void withdraw() {
    withdrawn = true;
    if (failed) {
      // A stop during the cleanup must not erase the failure that has led to it.
      return;
    }
    noteStop();
    recordStop();
    deregister();
  }

  /** Allows the next execution. The agent has no automatic heartbeats anymore. */
  @Override
  public void close() {
    Thread own = thread;
    if (own != null) {
      agents.activity().endExecution(agent, own);
    }
    work.end(this);
    agents.leased().endLease(agent);
    closed.complete(true);
    endStay();
  }

  /** Makes an exit of the JVM wait briefly for the delivery of this agent's result. */
  public void delayExitUntil(CompletableFuture<?> delivered) {
    work.delayExitUntil(delivered);
  }
}
