package io.agentsync.internal.session.watch;

import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.DuplicateAgent;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.StoreException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds an agent that several processes have arrived as. */
final class AgentCopies {

  private AgentCopies() {}

  /** Returns the first such agent. A process that was killed is not a duplicate. */
  static Optional<RootCause> in(Generation ended, JournalStore store) {
    Map<String, Set<String>> sessions = new TreeMap<>();
    for (Arrive claim : ended.claims()) {
      claim
          .session()
          .ifPresent(sessions.computeIfAbsent(claim.agent(), its -> new HashSet<>())::add);
    }
    sessions.values().removeIf(its -> its.size() < 2);
    try {
      // A copy that has got its result may have ended already, but not without saying so.
      for (SessionInfo session : sessions.isEmpty() ? List.<SessionInfo>of() : store.sessions()) {
        if (session.life() == Life.DEAD && session.ended().isEmpty()) {
          sessions.values().forEach(its -> its.remove(session.id()));
        }
      }
    } catch (StoreException e) {
      // The outcome matters more than a warning about it.
      return Optional.empty();
    }
    sessions.values().removeIf(its -> its.size() < 2);
    return sessions.keySet().stream()
        .findFirst()
        .map(agent -> RootCause.of(new DuplicateAgent(agent, NameList.EMPTY), Set.of(agent)));
  }
}
