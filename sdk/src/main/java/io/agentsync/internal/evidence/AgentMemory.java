package io.agentsync.internal.evidence;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.internal.view.VersionCache;
import io.agentsync.model.TimeSource;
import java.util.Optional;

/**
 * What the diagnoses of a remote store have read from the journals of agents that stay the same.
 */
record AgentMemory(
    VersionCache<Optional<Registration>> registrations, VersionCache<Biography> biographies) {

  static AgentMemory of(StoreView store, TimeSource time) {
    return new AgentMemory(
        new VersionCache<>(
            store.fresh()::prefetch,
            (from, name) ->
                new AgentReader(from, time, SyncSpaces.scopeOf(name.space()))
                    .registration(name.id())),
        new VersionCache<>(store::prefetchWithHistory, AgentJournals::wholeBiography));
  }
}
