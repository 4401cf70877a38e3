package io.agentsync.internal.engine;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.PrunedHistory;
import java.time.Duration;
import java.util.function.Predicate;

/** A store that can prune the history of some names in a space, and keep the rest (W-3). */
public interface NamePruningStore {

  /**
   * Like {@link JournalStore#prune}, but selects by name.
   *
   * @param where is asked only about names that have a history, and may read the store
   */
  PrunedHistory pruneNames(Duration age, Predicate<JournalName> where, boolean dryRun);
}
