package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.agents.RegisteredAgents;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.ManualTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An agent that stayed registered under an expired session would look dead for all its life. */
class ExpiryDuringRegistrationTest {

  private final ManualTime time = new ManualTime();
  private final ScriptedStore store = new ScriptedStore();
  private volatile Session session = store.plain().openSession(time.now());

  @Test
  void r02_anAgentFollowsTheOthersIntoTheNewSession() {
    StoreHandle handle =
        new StoreHandle(replacingSessions(), time, Duration.ZERO, Optional.empty(), true);
    try {
      RegisteredAgents agents = handle.session().agents();
      store.after(
          "append",
          () -> {
            session.end(time.now());
            session = store.plain().openSession(time.now());
            // Any heartbeat moves the agents that are held by then.
            agents.updates().heartbeatIfHeld(AgentJournals.of("other"));
          });

      Registration made =
          agents.held().register(AgentJournals.of("a"), new Profile("worker", Set.of(), Map.of()));

      assertThat(store.playedOut()).isTrue();
      assertThat(made.session()).contains(session.id());
    } finally {
      handle.close();
    }
  }

  private JournalStore replacingSessions() {
    return TestProcess.proxy(
        JournalStore.class,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "openSession" ->
                  TestProcess.proxy(
                      Session.class, (any, call, given) -> call.invoke(session, given));
              case "withShortTimeout" -> self;
              default -> method.invoke(store.scripted(), arguments);
            });
  }
}
