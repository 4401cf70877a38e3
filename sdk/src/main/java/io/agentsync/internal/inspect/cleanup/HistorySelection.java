package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.engine.NamePruningStore;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.PrunedHistory;
import io.agentsync.journal.Space;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The part of the history to which an age applies.
 *
 * @param names selects the journals
 * @param spaces replaces {@code names} on a third-party engine, which prunes whole spaces only
 */
record HistorySelection(Predicate<JournalName> names, Predicate<Space> spaces) {

  static final HistorySelection ALL = new HistorySelection(name -> true, space -> true);

  HistorySelection rest() {
    return new HistorySelection(names.negate(), spaces.negate());
  }

  PrunedHistory prune(JournalStore store, Duration age, boolean dryRun) {
    return store instanceof NamePruningStore engine
        ? engine.pruneNames(age, names, dryRun)
        : store.prune(age, spaces, dryRun);
  }
}
