package io.agentsync.journal;

import io.agentsync.model.JournalAlteredException;
import io.agentsync.model.NotDurableException;
import java.util.List;
import java.util.Optional;

/**
 * An open journal: an append-only list of records that every process reads in the same order. Each
 * {@code Journal} object has its own read position, which starts at the first record.
 *
 * <p>The object is bound to one particular journal, not to its name. After the journal has been
 * {@linkplain JournalStore#remove removed}, the object can still read it. A journal that is later
 * created under the same name is a different journal and has to be opened separately.
 *
 * <p>Implementations need not be thread-safe, because only one thread uses an object at a time.
 */
public interface Journal extends AutoCloseable {

  /** Returns the name under which the journal was opened. */
  JournalName name();

  /** Returns a description of where the journal is stored, for use in messages. */
  String place();

  /**
   * Describes a record's position for use in messages, for example {@code byte 600}. The default
   * implementation treats {@link Entry#position} as a zero-based index and describes the first
   * record as {@code position 1}.
   */
  default String describePosition(Entry entry) {
    return "position %d".formatted(entry.position() + 1);
  }

  /**
   * Returns the records that follow the ones already returned by this object.
   *
   * <p>A read sees every record whose {@link #append} returned, in any process, before the read
   * began. A record that is still being written is omitted until it is complete. If there are many
   * records, a call may return only the first of them, but the result is empty only if there are no
   * more.
   *
   * <p>The ZooKeeper engine can briefly miss a record that another client has just appended, for
   * two reasons. The leader treats {@code sync} as a plain read, so it may respond before it has
   * applied a write that a follower has already confirmed. And a leader that is cut off from the
   * other servers keeps responding for up to {@code syncLimit × tickTime}. The engine never misses
   * a record before one that this client has appended.
   *
   * <p>A call that throws an exception does not advance the read position, so no record is skipped.
   *
   * @throws JournalAlteredException if records that were read earlier have been changed or deleted
   */
  List<Entry> read();

  /**
   * Returns the next records after a notification for this journal has been received.
   *
   * <p>This is a weaker form of {@link #read}: it has to see only the records that the notifying
   * process appended before it sent the notification. That can save a remote engine one request.
   */
  default List<Entry> readAfterNotification() {
    return read();
  }

  /**
   * Returns whether the last read reached the end of the journal, in which case the caller need not
   * read again immediately. It is always safe to return {@code false}.
   */
  default boolean reachedEnd() {
    return false;
  }

  /**
   * Appends records to the journal. Once the call has returned, every process reads them in full
   * and in the given order.
   *
   * <p>If the call throws an exception, or the journal was removed in the meantime, the records may
   * or may not have been appended. The caller finds out by reading the journal.
   *
   * @param records the records to append, none of which contains a line feed
   * @return the value of {@link #isCurrent} after the append
   */
  boolean append(List<byte[]> records);

  /**
   * Appends records and then reads the next records. A remote engine can override this method to do
   * both in one request.
   */
  default AppendResult appendAndRead(List<byte[]> records) {
    boolean current = append(records);
    return new AppendResult(current, read());
  }

  /**
   * Appends records on which no caller depends. A remote engine need not wait for the server's
   * response, and only logs a failure.
   *
   * <p>Ordering still applies: records that this process appends later come after these records,
   * and notifications that it sends later arrive after them.
   */
  default void appendUnconfirmed(List<byte[]> records) {
    append(records);
  }

  /**
   * Returns the value that {@link #isCurrent} had at the time of the last read. The default
   * implementation checks the current value instead.
   */
  default boolean wasCurrentWhenRead() {
    return isCurrent();
  }

  /**
   * Returns whether the name still refers to this journal, that is, the journal has not been
   * removed.
   */
  boolean isCurrent();

  /**
   * Makes every record that has been read durable, so that it survives a power failure. The method
   * may be called again after it has failed.
   *
   * @throws NotDurableException if the disk has lost some of the records. {@link
   *     JournalStore#remove} can still save the journal, provided that no process appends to it
   *     anymore.
   */
  void sync();

  /**
   * Explains why the journal contains no valid record. Returns an empty optional if a process may
   * be about to write the first record. Callers read the journal again before they report the
   * damage.
   */
  default Optional<String> damage() {
    return Optional.empty();
  }

  /** Releases the resources of this object. The stored journal is not affected. */
  @Override
  void close();

  /**
   * The result of {@link #appendAndRead}.
   *
   * @param current whether the journal was still current after the append, as returned by {@link
   *     #append}
   * @param entries the records that were read, as returned by {@link #read}
   */
  record AppendResult(boolean current, List<Entry> entries) {}
}
