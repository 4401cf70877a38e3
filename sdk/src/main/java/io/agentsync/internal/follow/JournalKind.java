package io.agentsync.internal.follow;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.state.JournalHead;
import io.agentsync.internal.state.JournalState;
import java.util.Optional;

/**
 * What differs between the journals of sync points and those of agents. How one journal follows the
 * other is the same for both.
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
}
