package io.agentsync.internal.engine;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** A store in a directory that may also hold the user's files, such as a project directory. */
public interface SharedDirectory {
  /**
   * Makes the store leave every file alone that has other content. Call it before any other use.
   */
  void recognize(RecordFormats formats);

  /** Returns what {@link JournalStore#deleteLeftovers} would delete. */
  List<String> leftovers(Duration age);

  /**
   * Returns what {@link JournalStore#archived} would return after a real pruning.
   *
   * @param pruned the journals that a dry run of {@link JournalStore#prune} has listed
   */
  List<JournalName> archivedAfter(Space space, Set<String> pruned);
}
