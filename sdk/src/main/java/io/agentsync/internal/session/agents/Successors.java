package io.agentsync.internal.session.agents;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Follows the journals of agents that have to notice when another process takes their names
 * (SP-25). An open journal makes each check one request for the new records.
 *
 * <p>This class is thread-safe.
 */
final class Successors {

  private final JournalStore store;
  private final Map<JournalName, JournalFollower<AgentRecord, AgentState>> journals =
      new ConcurrentHashMap<>();

  Successors(JournalStore store) {
    this.store = store;
  }

  /** Reads the newest registration under a name, even if it has ended. */
  Optional<Registration> newest(JournalName agent) {
    // Taking the journal out of the map keeps other threads from using or closing it meanwhile.
    JournalFollower<AgentRecord, AgentState> journal = journals.remove(agent);
    if (journal == null) {
      journal = new JournalFollower<>(AgentJournals.KIND, store, agent);
    }
    try {
      journal.readAndCheck();
      if (journal.over()) {
        journal.reopen();
      }
      return journal.state().newest();
    } finally {
      if (journals.putIfAbsent(agent, journal) != null) {
        journal.close();
      }
    }
  }

  /** Closes the journal of an agent. */
  void forget(JournalName agent) {
    JournalFollower<AgentRecord, AgentState> journal = journals.remove(agent);
    if (journal != null) {
      journal.close();
    }
  }

  void close() {
    journals.keySet().forEach(this::forget);
  }
}
