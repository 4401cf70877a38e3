package io.agentsync.internal.session.agents;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.registry.AgentOperation;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.RegisterAgent;
import io.agentsync.internal.registry.RegisterAgent.Holder;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads agents, and runs the {@link AgentTransaction}s of a session. This class is thread-safe. */
final class AgentTransactions {

  private final JournalStore store;
  private final SessionContext context;
  private final RemovalWarnings removals;
  private final JournalReader<AgentRecord, AgentState> reader;
  private final Map<AgentTransaction, JournalName> running = new ConcurrentHashMap<>();
  private final Map<String, Boolean> deadSessions = RecentlyUsed.map();

  AgentTransactions(JournalStore store, SessionContext context, RemovalWarnings removals) {
    this.removals = removals;
    this.store = store;
    this.context = context;
    this.reader = new JournalReader<>(AgentJournals.KIND, store);
  }

  /** Runs an operation with the store's full timeout. */
  <T> T run(JournalName agent, AgentOperation<T> operation) {
    return in(store, agent, it -> it.run(operation));
  }

  <T> T in(JournalStore through, JournalName agent, Function<AgentTransaction, T> work) {
    AgentTransaction transaction =
        new AgentTransaction(
            through,
            agent,
            context.time(),
            context.ids(),
            context.limits().longestAgentJournal(),
            deadSessions);
    transaction.observe(state -> removals.check(agent, state));
    running.put(transaction, agent);
    try {
      return work.apply(transaction);
    } finally {
      running.remove(transaction);
    }
  }

  Registration register(
      JournalName agent,
      Optional<Holder> holder,
      Optional<AgentProcess> process,
      UnaryOperator<Profile> profile) {
    return run(agent, RegisterAgent.of(agent.id(), location(agent), holder, process, profile));
  }

  Optional<Registration> registration(JournalName agent) {
    Optional<AgentState> state = reader.read(agent).map(JournalReader.Reading::state);
    state.ifPresent(it -> removals.check(agent, it));
    return state.flatMap(AgentState::registration);
  }

  /** Finds out in the background whether another session has deregistered a held agent. */
  void checkSoon(JournalName agent) {
    removals.readSoon(agent, this::registration);
  }

  String location(JournalName agent) {
    return agent.space().in(store.location());
  }

  /** Returns the agents that are being changed at the moment. */
  Collection<JournalName> agents() {
    return running.values();
  }
}
