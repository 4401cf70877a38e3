package io.agentsync.internal.engine;

import io.agentsync.journal.Journal;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A store that can exchange a journal for another one, so that a cleanup can trim it (J-9). */
public interface ReplacingStore {

  /** Returns false on a system that cannot replace a file that is open. */
  default boolean canReplace() {
    return true;
  }

  /**
   * How long a server keeps a replaced journal for its readers, and an unfinished one for its
   * writer. The next replacement or {@code deleteLeftovers} after that time deletes it. A reader
   * that is still not done then reaches the end early, as with pruned history.
   */
  Duration KEPT_FOR = Duration.ofMinutes(15);

  /**
   * Gives a journal's name to a new journal. Every process finds either the old journal or all of
   * the new one, even if this process is killed. No tombstone or history is left.
   *
   * <p>The old journal stops being current. A process that has it open can still read it to its
   * end, and can still append to it, which changes nothing in the new one. Every version of the
   * name changes.
   *
   * <p>The caller must hold the lock for removals.
   *
   * @param records the records of the new journal
   * @param close closes the old journal, and returns whether to go ahead. It is called at most
   *     once, and only when the new records are durable, so that a full disk changes nothing.
   * @return false if {@code close} has, or if the journal was no longer current
   */
  boolean replace(Journal journal, List<byte[]> records, BooleanSupplier close);
}
