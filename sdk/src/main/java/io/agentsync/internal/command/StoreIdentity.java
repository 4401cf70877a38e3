package io.agentsync.internal.command;

import io.agentsync.internal.engine.IdentifiedStore;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Location;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tells which commands work for a store. If the engine does not offer an {@link IdentifiedStore},
 * only the exact location counts.
 */
public final class StoreIdentity {

  private final JournalStore store;
  private final Set<String> identities;

  public StoreIdentity(JournalStore store) {
    this.store = store;
    this.identities =
        store instanceof IdentifiedStore engine ? engine.identities() : Set.of(store.location());
  }

  /** Returns the {@link IdentifiedStore#identities}, any one of which proves the store. */
  public Set<String> all() {
    return identities;
  }

  /** Returns whether the environment of a process proves that it uses this store. */
  public boolean isUsedBy(long pid) {
    Map<String, String> environment = new HashMap<>();
    for (String variable : ProcessTable.environment(pid)) {
      String[] parts = variable.split("=", 2);
      if (parts.length == 2) {
        environment.put(parts[0], parts[1]);
      }
    }
    try {
      String address =
          Location.read(environment.getOrDefault("AGENT_SYNC_STORE", ""), environment).address();
      return store instanceof IdentifiedStore engine
          ? !Collections.disjoint(identities, engine.identitiesAt(address, environment))
          : identities.contains(address);
    } catch (InvalidRequestException | StoreException noSuchStore) {
      return false;
    }
  }
}
