package io.agentsync.internal.follow;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.state.JournalState;
import io.agentsync.internal.state.JournalState.JournalHead;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.StoreException;
import java.util.Optional;

/**
 * Describes either sync point journals or agent journals: their records, their state, and the head
 * that links a journal to its predecessor.
 *
 * @param <R> the records
 * @param <S> the state that the records of one journal lead to
 */
public interface JournalKind<R, S extends JournalState<R>> {

  /** Returns the state before the first record. */
  S empty();

  /** Returns the state of a journal that is not written yet, and will begin with {@code head}. */
  S startingAt(R head);

  /** Returns the head of the first journal. */
  R firstHead();

  /** Returns what a head says of its journal. */
  default JournalHead head(R record) {
    return (JournalHead) record;
  }

  byte[] encode(R record);

  /**
   * Decodes a record.
   *
   * @throws DamagedRecordException if it cannot be read; all processes ignore it
   * @throws UnknownFormatException if it begins a journal of another format
   */
  R decode(byte[] bytes) throws DamagedRecordException, UnknownFormatException;

  /**
   * Returns what is wrong with a record that is valid by itself, but has no effect because its
   * writer made a mistake; empty for nearly all.
   *
   * @param after the state after the record
   */
  default Optional<String> objection(R record, S after) {
    return Optional.empty();
  }

  /** Returns whether the records alone show that a journal needs {@link #beforeArchiving}. */
  default boolean needsSaving(S state) {
    return false;
  }

  /**
   * Saves what has to outlast the history, before a closed journal is archived. The caller holds
   * the removal lock.
   */
  default void beforeArchiving(JournalStore store, JournalName name, FoldedJournal<R, S> closed) {}

  /**
   * Returns the head that the current journal of a name has to begin with. When a journal is
   * archived, its tombstone keeps that head, so that generation numbering continues. To be called
   * after the journal was opened, so that the result is not older than the journal.
   */
  default R expectedHead(JournalStore store, JournalName name) {
    return expectedHead(StoreView.of(store), name);
  }

  /** Returns the same as a view shows it. */
  default R expectedHead(StoreView store, JournalName name) {
    Optional<byte[]> left = store.tombstone(name);
    if (left.isEmpty()) {
      return firstHead();
    }
    String place = store.location() + ": the tombstone of " + name;
    try {
      R record = decode(left.get());
      if (record instanceof JournalHead) {
        return record;
      }
      throw new StoreException(place, "does not contain a journal header", null);
    } catch (DamagedRecordException | UnknownFormatException e) {
      throw new StoreException(place, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Returns whether a journal begins where an archived one did, and is to be ignored. A process
   * creates one if it checked before the removal and wrote after it. A closed journal is not stale.
   */
  default boolean stale(S state, R expected) {
    return !state.blank() && !state.closed() && state.epoch() < head(expected).epoch();
  }
}
