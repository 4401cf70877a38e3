package io.agentsync.internal.session.agents;

import io.agentsync.internal.registry.AgentOperation;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Runs the {@link AgentTransaction}s of a session. This class is thread-safe. */
final class AgentTransactions {

  private final JournalStore store;
  private final SessionContext context;
  private final Map<AgentTransaction, JournalName> running = new ConcurrentHashMap<>();

  AgentTransactions(JournalStore store, SessionContext context) {
    this.store = store;
    this.context = context;
  }

  /** Runs an operation with the store's full timeout. */
  <T> T run(JournalName agent, AgentOperation<T> operation) {
    return in(store, agent, it -> it.run(operation));
  }

  <T> T in(JournalStore through, JournalName agent, Function<AgentTransaction, T> work) {
    AgentTransaction transaction =
        new AgentTransaction(
            through, agent, context.time(), context.ids(), context.limits().longestAgentJournal());
    running.put(transaction, agent);
    try {
      return work.apply(transaction);
    } finally {
      running.remove(transaction);
    }
  }

  /** Returns the agents that are being changed at the moment. */
  Collection<JournalName> agents() {
    return running.values();
  }
}
