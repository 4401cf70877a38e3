package io.agentsync.internal.session;

import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.agents.RegisteredAgents;
import io.agentsync.internal.session.context.Peers;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.SessionLimits;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The registry as one process uses it: with a session of its own, without notifications. */
public final class TestRegistry implements AutoCloseable {

  private static final Profile PROFILE = new Profile("role", Set.of("x"), Map.of());

  final Session session;
  public final RegisteredAgents agents;
  final ScriptedPeers peers = new ScriptedPeers();
  private final TimeSource time;

  public TestRegistry(JournalStore store, TimeSource time) {
    this.time = time;
    this.session = store.openSession(time.now());
    SessionContext context =
        SessionContext.of(store, session, time, Ticker.SYSTEM, SessionLimits.standard());
    this.agents = new RegisteredAgents(store, context, peers, new ActivityLog(store, time));
  }

  /** Notes which sessions are notified, and lets a test deliver a notification. */
  static final class ScriptedPeers implements Peers {
    final List<String> notified = new ArrayList<>();
    Consumer<JournalName> agentChanged = agent -> {};

    @Override
    public void notifySessions(Set<String> sessions, JournalName journal) {
      notified.addAll(sessions);
    }

    @Override
    public void listenFor(JournalName signal, Runnable listener) {}

    @Override
    public void listenForAgents(Consumer<JournalName> listener) {
      agentChanged = listener;
    }
  }

  public Registration register(String agent) {
    return agents.held().register(AgentJournals.of(agent), PROFILE);
  }

  Registration registerUnattended(String agent) {
    return agents.unheld().registerUnattended(AgentJournals.of(agent), PROFILE);
  }

  /** Closes as the end of the process does. */
  @Override
  public void close() {
    if (agents.stop()) {
      session.end(time.now());
    } else {
      session.close();
    }
  }
}
