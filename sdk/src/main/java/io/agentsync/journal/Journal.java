package io.agentsync.journal;

import io.agentsync.model.JournalAlteredException;
import io.agentsync.model.NotDurableException;
import java.util.List;
import java.util.Optional;

/**
 * An open journal: a list of records that only grows, and has the same order for every process.
 *
 * <p>The object belongs to one journal, not to a name. After that journal has been removed, it can
 * still be read, and a new journal of the same name is another one.
 *
 * <p>Only one thread uses an object at a time.
 */
public interface Journal extends AutoCloseable {

  /** Returns the name under which the journal was opened. */
  JournalName name();

  /** Returns the location, for messages. */
  String place();

  /**
   * Returns the position of a record, for messages, such as {@code byte 600}. By default {@link
   * Entry#position} is a number that counts from 0, and the message counts from 1.
   */
  default String describePosition(Entry entry) {
    return "position %d".formatted(entry.position() + 1);
  }

  /**
   * Returns the next records: those after the ones that earlier calls returned.
   *
   * <p>The result includes every record that any process had appended before this call: its {@link
   * #append} had returned. A record that is being written is left out until it is complete. The
   * result may end early if there are many records; it is empty only if there are no more.
   *
   * <p>After an exception, the next call returns the same records.
   *
   * @throws JournalAlteredException if records that were read before have been changed or deleted
   */
  List<Entry> read();

  /**
   * Returns the next records after a notification for this journal.
   *
   * <p>The result has to include only the records that the notifying process had appended before it
   * sent the notification. A distant engine can save a request.
   */
  default List<Entry> readAfterNotification() {
    return read();
  }

  /**
   * Returns whether the last read reached the end of the journal, so that the caller need not read
   * again at once. False is always correct.
   */
  default boolean reachedEnd() {
    return false;
  }

  /**
   * Appends records. When the call returns, every process reads them complete and in this order.
   *
   * <p>After an exception, or if the journal was removed meanwhile, the records may or may not be
   * in it. The caller finds out by reading.
   *
   * @param records the records; none contains a line feed
   * @return {@link #isCurrent} after the append
   */
  boolean append(List<byte[]> records);

  /** Appends records, then returns the next ones. A distant engine does both in one request. */
  default AppendResult appendAndRead(List<byte[]> records) {
    boolean current = append(records);
    return new AppendResult(current, read());
  }

  /**
   * Appends records that no caller depends on. A distant engine does not wait for the answer, and
   * only logs a failure.
   *
   * <p>Records that this process appends later come after them. Notifications that it sends later
   * arrive after them.
   */
  default void appendUnconfirmed(List<byte[]> records) {
    append(records);
  }

  /** Returns {@link #isCurrent} as of the last read; an engine that does not know it looks now. */
  default boolean wasCurrentWhenRead() {
    return isCurrent();
  }

  /** Returns whether the name still stands for this journal, which has not been removed. */
  boolean isCurrent();

  /**
   * Makes all records that were read outlive a power cut. May be called again after a failure.
   *
   * @throws NotDurableException if the disk has lost some of them. {@link JournalStore#remove} can
   *     still save the journal, if no process appends any more
   */
  void sync();

  /**
   * Explains why the journal contains no valid record; empty if a process may be about to write the
   * first one. The caller then reads again.
   */
  default Optional<String> damage() {
    return Optional.empty();
  }

  /** Closes this object; the journal stays as it is. */
  @Override
  void close();

  /**
   * The result of {@link #appendAndRead}.
   *
   * @param current what {@link #append} returned
   * @param entries what {@link #read} returned
   */
  record AppendResult(boolean current, List<Entry> entries) {}
}
