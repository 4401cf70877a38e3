package io.agentsync.internal.session.agents;

import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.session.context.Peers;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.TimeSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * One session's part in the registry. It connects the classes of this package, and stops them when
 * the session ends.
 *
 * <p>An agent is identified by the name of its journal, which includes its job (JOB-1).
 */
public final class RegisteredAgents {

  private final JournalStore store;
  private final Session session;
  private final ScheduledExecutorService background = Threads.scheduler("agent-sync-retries");
  private final Heartbeats heartbeats;
  private final PendingWrites pending;
  private final OwnRegistrations own;
  private final ActivityTracker activity;
  private final HeldAgents held;
  private final LeasedAgents leased;
  private final UnheldAgents unheld;
  private final AgentUpdates updates;

  /** Creates the registry of a session, given the store with its full timeout. */
  public RegisteredAgents(
      JournalStore store, SessionContext context, Peers peers, ActivityLog activityLog) {
    this.store = store;
    this.session = context.session();
    TimeSource time = context.time();
    AgentBatches batches = new AgentBatches(store);
    Consumer<JournalName> release = agent -> held().release(agent);
    this.heartbeats =
        new Heartbeats(
            session,
            time,
            Threads.scheduler("agent-sync-heartbeats"),
            () -> held().moveToPresentSession());
    AgentTransactions transactions =
        new AgentTransactions(store, context, new RemovalWarnings(context, heartbeats, background));
    this.activity = new ActivityTracker(time, heartbeats, activityLog);
    HeldAgentWriter writer =
        new HeldAgentWriter(
            context, batches, transactions, heartbeats, () -> held().presentHolder(), release);
    this.pending = new PendingWrites(store, context, background, writer);
    this.own =
        new OwnRegistrations(
            store, context, background, transactions, pending, activity::sampleAgain, release);
    this.held =
        new HeldAgents(context, peers, transactions, batches, heartbeats, pending, own, activity);
    this.leased =
        new LeasedAgents(store, context, held, batches, heartbeats, pending, own, activity);
    this.updates =
        new AgentUpdates(store, peers, held, leased, transactions, heartbeats, own, activity);
    this.unheld = new UnheldAgents(transactions, pending, own, activity.arrivals(), updates);
  }

  public HeldAgents held() {
    return held;
  }

  public LeasedAgents leased() {
    return leased;
  }

  public UnheldAgents unheld() {
    return unheld;
  }

  public AgentUpdates updates() {
    return updates;
  }

  public ActivityTracker activity() {
    return activity;
  }

  /** Stops holding the agents that a cleanup has removed from the registry. */
  public void forgetRemoved() {
    held.forgetRemoved(store, leased::isLeased);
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
   * Writes what is pending and the last heartbeats, and stops.
   *
   * @return whether this session still holds an agent
   */
  public boolean stop() {
    activity.sampled().close();
    Threads.stop(background);
    pending.close();
    heartbeats.stop();
    held.close();
    return !heartbeats.heldAgents().isEmpty();
  }
}
