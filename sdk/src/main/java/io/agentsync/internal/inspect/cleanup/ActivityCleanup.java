package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.codec.ActivityRecordCodec;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.session.GroupRemoval;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.CleanupReport.Item;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the activity of agents that have been removed from the registry. Until then it explains
 * the waits that an agent missed, even if the agent has died or left.
 *
 * <p>The activity counts as a part of its agent, so a cleanup reports it only if the agent was gone
 * before. It leaves what it cannot delete to the next cleanup.
 */
final class ActivityCleanup {

  private static final Logger LOG = LoggerFactory.getLogger(ActivityCleanup.class);

  private final JournalStore store;
  private final StoreView current;
  private final boolean dryRun;
  private final CleanupLog log;
  private final Set<String> removedNow;

  ActivityCleanup(JournalStore store, boolean dryRun, CleanupLog log) {
    this.dryRun = dryRun;
    this.log = log;
    this.removedNow =
        log.removed.stream()
            .filter(it -> it.kind() == Kind.AGENT)
            .map(Item::id)
            .collect(Collectors.toSet());
    this.store = store;
    this.current = StoreView.of(store);
  }

  void run() {
    try {
      Collection<String> agents = ActivityJournals.agents(current.whole(), Scope.NONE);
      // Most agents are still registered, and one batch rules them out.
      current.groups(gone(agents), GroupRemoval.SIZE).forEach(this::deleteIfGone);
      if (!dryRun) {
        ActivityJournals.deleteHistory(store);
      }
    } catch (AgentSyncException e) {
      LOG.debug("The activity journals could not be cleaned up.", e);
    }
  }

  private void deleteIfGone(List<String> agents) {
    try {
      List<JournalName> names = gone(agents).stream().map(ActivityJournals.SPACE::journal).toList();
      if (!names.isEmpty() && !dryRun) {
        delete(names);
      }
      names.stream()
          .filter(it -> !removedNow.contains(it.id()))
          .forEach(
              it -> log.removed(Kind.LEFTOVER, it.toString(), "its agent is not in the registry"));
    } catch (AgentSyncException e) {
      LOG.debug("The activity journals of the agents {} could not be cleaned up.", agents, e);
    }
  }

  private List<String> gone(Collection<String> agents) {
    StoreView batch = current.prefetch(agents.stream().map(AgentJournals::of).toList());
    return agents.stream().filter(agent -> isGone(batch, agent)).toList();
  }

  private static boolean isGone(StoreView from, String agent) {
    try {
      return new JournalReader<>(AgentJournals.KIND, from).read(AgentJournals.of(agent)).isEmpty();
    } catch (StoreException e) {
      LOG.debug("Agent {} cannot be read, so its activity journal is kept.", agent, e);
      return false;
    }
  }

  private void delete(List<JournalName> names) {
    try (StoreLock lock = store.lock(JournalFollower.REMOVAL, Duration.ZERO)) {
      for (JournalName name : names) {
        Optional<Journal> found = store.open(name);
        if (found.isPresent()) {
          try (Journal journal = found.get()) {
            store.remove(journal, ActivityRecordCodec.encodeSummary(List.of()));
          }
        }
      }
      store.deleteTombstones(names);
    }
  }
}
