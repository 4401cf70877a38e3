package io.agentsync.internal.session.agents;

import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentStop;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.UpdateAgent;
import io.agentsync.internal.session.agents.PendingWrites.Kind;
import io.agentsync.internal.session.agents.PendingWrites.Write;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Holds agents for one execution each, and reports their status, on behalf of an {@code
 * AgentLease}. The methods that end in {@code IfHeld} never throw because of the store: {@link
 * PendingWrites} retries them.
 */
public final class LeasedAgents {

  private final JournalStore store;
  private final SessionContext context;
  private final HeldAgents held;
  private final AgentBatches batches;
  private final Heartbeats heartbeats;
  private final PendingWrites pending;
  private final OwnRegistrations own;
  private final ActivityTracker activity;
  private final Set<JournalName> executed = ConcurrentHashMap.newKeySet();
  private final Map<JournalName, Application> applications = new ConcurrentHashMap<>();

  LeasedAgents(
      JournalStore store,
      SessionContext context,
      HeldAgents held,
      AgentBatches batches,
      Heartbeats heartbeats,
      PendingWrites pending,
      OwnRegistrations own,
      ActivityTracker activity) {
    this.store = store;
    this.context = context;
    this.held = held;
    this.batches = batches;
    this.heartbeats = heartbeats;
    this.pending = pending;
    this.own = own;
    this.activity = activity;
  }

  /**
   * Registers agents for one execution each, until {@link #endLease}. They have heartbeats all
   * along. If one is refused, none stays registered.
   *
   * @param profiles the next profile of each agent, given the current one if there is any
   * @throws AgentConflictException if one is executed already, or held by another session
   */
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
      held.prepare(reserved);
      reserved.stream().filter(agent -> !held.isHeld(agent)).forEach(unconfirmed::add);
      made.putAll(held.holdNew(profiles));
      batches.forEachExcept(
          profiles,
          made.keySet(),
          (agent, profile) -> {
            made.put(agent, held.hold(agent, Optional.empty(), profile));
            if (profiles.size() > 1) {
              batches.adopt(agent);
            }
          });
      reserved.forEach(held::sendHeartbeats);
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

  /** Returns whether any agent is being executed. */
  public boolean hasAny() {
    return !executed.isEmpty();
  }

  boolean isLeased(JournalName agent) {
    return executed.contains(agent);
  }

  private AgentConflictException executedAlready(JournalName agent) {
    Moment since = heartbeats.held(agent).map(Registration::since).orElseGet(context.time()::now);
    return AgentConflictException.executedAlready(
        agent.id(),
        agent.space().in(store.location()),
        new SignsOfLifeReader(store).process(context.session().id()),
        since.wall());
  }

  /** Allows another execution of an agent. */
  public void endLease(JournalName agent) {
    activity.stopSampling(agent);
    applications.remove(agent);
    executed.remove(agent);
    heartbeats.setAutomatic(agent, false);
  }

  /** Updates an agent, if this session holds it. */
  public void updateIfHeld(
      JournalName agent, AgentStatus status, String action, Optional<Duration> expected) {
    // Another thread may report what an applicant is doing, which must not end the application.
    UpdateAgent update =
        UpdateAgent.status(status, Optional.of(action), expected)
            .keeping(() -> Optional.ofNullable(applications.get(agent)))
            .afterWaiting(activity.takeWaitingTime(agent));
    report(List.of(agent), Kind.REPORT, update);
    activity.beginStep(agent, expected.isPresent());
  }

  /** Reports the beginning or the end of an application, if this session holds the agent. */
  public void applyIfHeld(JournalName agent, String action, Optional<Application> application) {
    application.ifPresentOrElse(
        it -> applications.put(agent, it), () -> applications.remove(agent));
    updateIfHeld(agent, AgentStatus.ACTIVE, action, Optional.empty());
  }

  /** Gives a status to many agents that this session holds, and that have not begun to work. */
  public void updateAllIfHeld(Collection<JournalName> agents, AgentStatus status, String action) {
    report(
        agents, Kind.ASSIGNMENT, UpdateAgent.status(status, Optional.of(action), Optional.empty()));
    agents.forEach(activity.sampled()::registeredAgain);
  }

  /** Sets the status ERROR, unless another process has taken the agent over. */
  public void failIfHeld(JournalName agent, String error, ErrorDetail detail) {
    report(List.of(agent), Kind.REPORT, UpdateAgent.failed(error, detail));
    activity.beginStep(agent, false);
  }

  private void report(Collection<JournalName> agents, Kind kind, UpdateAgent update) {
    Write write = new Write(kind, update.datedAt(context.time().now()));
    agents.forEach(agent -> own.update(agent, update));
    pending.write(agents.stream().collect(Collectors.toMap(it -> it, it -> write)));
  }

  /** Deregisters an agent that was stopped, if this session holds it. */
  public void stopIfHeld(JournalName agent, AgentStop stop) {
    pending.write(Map.of(agent, new Write(Kind.DEREGISTRATION, UpdateAgent.stopped(stop))));
  }

  /** Ends the registration of an agent, if this session holds it. */
  public void deregisterIfHeld(JournalName agent, Optional<AgentFailure> failure) {
    deregisterAllIfHeld(Map.of(agent, failure));
  }

  /** Does the same for many agents together. */
  public void deregisterAllIfHeld(Map<JournalName, Optional<AgentFailure>> failures) {
    Map<JournalName, Write> writes = new HashMap<>();
    failures.forEach((agent, failure) ->
        writes.put(agent, new Write(Kind.DEREGISTRATION, UpdateAgent.deregister(failure))));
    pending.write(writes);
  }
}
