package io.agentsync.internal.follow;

import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.VersionCache;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads which agents are waiting at which sync points. On a server, reading many runs again takes
 * one listing, and one more request if any sync point has changed.
 */
public final class WaitingAgentsReader {

  private static final Logger LOG = LoggerFactory.getLogger(WaitingAgentsReader.class);

  private final StoreView store;
  private final VersionCache<Optional<WaitingAgents>> cache;

  public WaitingAgentsReader(StoreView store) {
    this.store = store;
    this.cache = new VersionCache<>(store.fresh()::prefetch, WaitingAgentsReader::waitingAt);
  }

  /**
   * Returns the waiting agents of each space, without sync points that cannot be read. Their agents
   * count as agents that may still arrive elsewhere.
   */
  public Map<Space, List<WaitingAgents>> read(Collection<Space> spaces) {
    StoreView listing = store.around(spaces).whole();
    List<JournalName> names = spaces.stream().flatMap(it -> listing.list(it).stream()).toList();
    Map<JournalName, Supplier<Optional<WaitingAgents>>> results =
        cache.read(names, listing.versionsOf(names));
    Map<Space, List<WaitingAgents>> found = new HashMap<>();
    spaces.forEach(space -> found.put(space, new ArrayList<>()));
    for (JournalName name : names) {
      try {
        results
            .getOrDefault(name, Optional::empty)
            .get()
            .ifPresent(found.computeIfAbsent(name.space(), any -> new ArrayList<>())::add);
      } catch (StoreException e) {
        LOG.debug("Cannot read which agents are waiting at {}.", name, e);
      }
    }
    return found;
  }

  private static Optional<WaitingAgents> waitingAt(StoreView from, JournalName name) {
    // Open generations are never in rotated journals.
    return new JournalReader<>(SyncPointJournals.WITHOUT_PAYLOADS, from)
        .read(name)
        .flatMap(reading -> reading.state().newest())
        .flatMap(newest -> WaitingAgents.of(name.id(), newest));
  }
}
