package io.agentsync.internal.session;

import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.TimeSource;
import java.util.Map;
import java.util.Set;

/** The registry as one process uses it: with a session of its own, without notifications. */
final class TestRegistry implements AutoCloseable {

  private static final Profile PROFILE = new Profile("role", Set.of("x"), Map.of());

  final Session session;
  final RegisteredAgents agents;
  final TestProcess.ScriptedNotifier notifier = new TestProcess.ScriptedNotifier();
  private final TimeSource time;

  TestRegistry(JournalStore store, TimeSource time) {
    this.time = time;
    this.session = store.openSession(time.now());
    JournalStore notifying =
        TestProcess.proxy(
            JournalStore.class,
            (any, asked, own) -> asked.getName().equals("withShortTimeout") ? store : notifier);
    Notifications notifications = new Notifications(notifying, session, Map.of());
    this.agents =
        new RegisteredAgents(
            store,
            session,
            time,
            new OperationIds(session.id()),
            notifications,
            new ActivityLog(store, time));
  }

  Registration register(String agent) {
    return agents.register(agent, PROFILE);
  }

  Registration registerUnattended(String agent) {
    return agents.registerUnattended(agent, PROFILE);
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
