package io.agentsync.internal.inspect;

import io.agentsync.internal.codec.ActivityRecordCodec;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.AgentSyncException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the activity of agents that have been removed from the registry. Until then it explains
 * the waits that an agent missed, even if the agent has died or left.
 *
 * <p>The activity counts as a part of its agent, so a cleanup does not report it separately, and
 * leaves what it cannot delete to the next cleanup.
 */
final class ActivityCleanup {

  private static final Logger LOG = LoggerFactory.getLogger(ActivityCleanup.class);

  private final JournalStore store;

  ActivityCleanup(JournalStore store) {
    this.store = store;
  }

  void run() {
    try {
      ActivityJournals.agents(store).forEach(this::deleteIfGone);
      ActivityJournals.deleteHistory(store);
    } catch (AgentSyncException e) {
      LOG.debug("The activity journals could not be cleaned up.", e);
    }
  }

  private void deleteIfGone(String agent) {
    try {
      if (isGone(agent)) {
        delete(agent);
      }
    } catch (AgentSyncException e) {
      LOG.debug("The activity journal of agent {} could not be cleaned up.", agent, e);
    }
  }

  private boolean isGone(String agent) {
    return new JournalReader<>(AgentJournals.KIND, store).read(AgentJournals.of(agent)).isEmpty();
  }

  private void delete(String agent) {
    JournalName name = ActivityJournals.SPACE.journal(agent);
    try (StoreLock lock = store.lock(JournalFollower.REMOVAL, Duration.ZERO)) {
      Optional<Journal> found = store.open(name);
      if (found.isPresent()) {
        try (Journal journal = found.get()) {
          store.remove(journal, ActivityRecordCodec.encodeSummary(List.of()));
        }
      }
      store.deleteTombstone(name);
    }
  }
}
