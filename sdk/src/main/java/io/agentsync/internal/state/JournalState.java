package io.agentsync.internal.state;

import io.agentsync.model.Moment;
import java.util.Optional;

/**
 * The state that the records of one journal lead to.
 *
 * @param <R> the records
 */
public interface JournalState<R> {

  /** Applies the next record. After the one that closes the journal, all records are ignored. */
  void accept(R record);

  /** Returns whether the head of the journal has not been read yet. */
  boolean blank();

  /** Returns whether the journal was closed. */
  boolean closed();

  /** Returns whether it was closed in order to be replaced by one with the same state (J-9). */
  boolean sealed();

  /** Returns whether the record with that operation ID has closed the journal. */
  boolean closedBy(String op);

  /** Returns whether anything is known of the sync point or agent. */
  boolean known();

  /** Returns the number of the journal under its name, from 1. */
  long epoch();

  /**
   * Returns the head of the next journal.
   *
   * @throws IllegalStateException if this one has not been closed for archiving
   */
  R successor();

  /** The record that begins a journal. */
  public interface JournalHead {

    /** Returns the number of the journal under its name, from 1. */
    long epoch();

    /** Returns when the journal before this one was removed; empty in the first journal. */
    Optional<Moment> at();
  }
}
