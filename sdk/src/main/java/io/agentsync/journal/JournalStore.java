package io.agentsync.journal;

import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A store of journals that any number of processes share. An engine promises to all of them:
 *
 * <ul>
 *   <li>A journal only grows, and has the same order of records for every process.
 *   <li>A name stands for at most one journal at a time. After it has been removed, a journal that
 *       is created under its name is another one.
 *   <li>An empty result means that there is certainly nothing. Any doubt is a {@link
 *       StoreException} that names the location and the reason.
 *   <li>Any thread may call any method, and the call may wait for the disk or the network. An
 *       interrupt does not cut it short, and stays set.
 * </ul>
 */
public interface JournalStore extends AutoCloseable {

  /** Returns the location, for messages. */
  String location();

  /** Returns whether the store has been created. */
  boolean exists();

  /**
   * Returns whether there is anything at the location: the store, or a place where it can be
   * created.
   */
  boolean locationExists();

  /**
   * Returns whether all processes that use the store run on the same machine. If so, records of
   * another boot are from an earlier one.
   */
  default boolean onOneMachine() {
    return false;
  }

  /** Returns what the store's records outlive. */
  Durability durability();

  /** Opens the journal of a name; empty if there is none. */
  Optional<Journal> open(JournalName name);

  /**
   * Returns a number for each of some journals in a space, which changes whenever the journal or
   * its tombstone does. Returns none if finding out would cost as much as reading the journals.
   */
  default long[] versions(Space space, List<JournalName> names) {
    return new long[0];
  }

  /**
   * Returns a number that changes whenever a journal of a kind does, in any run. Waiting processes
   * ask every few seconds: returns none if finding out would cost much. It is a hint: if it changes
   * late, only causes are told late.
   */
  default OptionalLong version(String kind) {
    return OptionalLong.empty();
  }

  /**
   * Returns some journals of a space, the one that has changed last first. Leaves their order as it
   * is if finding out would cost as much as reading them.
   */
  default List<JournalName> newestFirst(Space space, List<JournalName> names) {
    return names;
  }

  /**
   * Opens the journal of a name, and creates it if there is none. Processes that call this at once
   * get the same journal.
   */
  Journal create(JournalName name);

  /**
   * Returns the tombstone that the last {@link #remove} left under a name; empty if there is none.
   * After {@link #open}, the result is at least as new as the journal that was found.
   */
  Optional<byte[]> tombstone(JournalName name);

  /** Returns the names of the journals in a space, sorted. Removed ones are not among them. */
  List<JournalName> list(Space space);

  /**
   * Lists as {@link #list(Space)} does, and reports what looks like a journal of the space, but has
   * a name that no process looks for.
   */
  default List<JournalName> list(Space space, Consumer<Problem> strays) {
    return list(space);
  }

  /**
   * Returns the spaces of a kind that contain a journal, an archived journal or a tombstone;
   * sorted.
   */
  List<Space> spaces(String kind);

  /**
   * Removes a journal from its name and archives it. Does nothing if it has been removed before.
   *
   * <p>Readers see this as one step: they find either the journal or its tombstone. Open {@link
   * Journal}s stay readable.
   *
   * <p>The caller holds the {@link #lock} for removals.
   *
   * @param tombstone left under the name, for {@link #tombstone}
   */
  void remove(Journal journal, byte[] tombstone);

  /**
   * Passes the archived journals of a name to a reader, the oldest first. Each is open, at its
   * beginning, until the reader returns. A journal that is being removed may be missing.
   *
   * <p>An exception of the reader ends the call.
   */
  void history(JournalName name, Consumer<Journal> reader);

  /**
   * As {@link #history(JournalName, Consumer)}, but may leave out all except the newest journals.
   * An agent that is a little late waits for this call, and needs only those.
   *
   * @param newest how many to pass on at least
   */
  default void history(JournalName name, int newest, Consumer<Journal> reader) {
    history(name, reader);
  }

  /** Returns the names in a space that have archived journals, sorted. */
  List<JournalName> archived(Space space);

  /** Returns the names in a space that have a tombstone, sorted. */
  List<JournalName> tombstones(Space space);

  /**
   * Returns the tombstones of some names in a space, leaving out the names that have none. Every
   * listing of sync points calls this, perhaps with thousands of names, so an engine with a server
   * should read them in few requests.
   */
  default Map<JournalName, byte[]> readTombstones(Space space, List<JournalName> names) {
    Map<JournalName, byte[]> found = new HashMap<>();
    names.forEach(name -> tombstone(name).ifPresent(bytes -> found.put(name, bytes)));
    return found;
  }

  /** Deletes a tombstone, if there is one. The caller holds the {@link #lock} for removals. */
  void deleteTombstone(JournalName name);

  /**
   * Takes a lock that only one thread of all processes can hold. It is freed when its process ends.
   *
   * @param purpose names the lock: a lower-case word
   * @param maxWait the maximum wait
   * @throws StoreBusyException if the lock was held by others all that time
   */
  StoreLock lock(String purpose, Duration maxWait);

  /**
   * Opens a session. It lives as long as this process, or until it is closed.
   *
   * @param began when the process began to use the store
   */
  Session openSession(Moment began);

  /**
   * Returns all sessions that have not been deleted, dead ones included. A session with unreadable
   * data is {@link Life#UNKNOWN}, and does not hide the others.
   */
  List<SessionInfo> sessions();

  /** Returns whether a session lives. Never guesses, and never harms the session. */
  Life probe(String session);

  /**
   * Returns the notes of a session by slot, even after its end. Slots without a note are empty
   * arrays; the list is empty if there are no notes or no such session.
   *
   * <p>A note that is being written may be read half old and half new.
   */
  List<byte[]> notes(String session);

  /** Deletes all data of a session, with its notes, if it is {@link Life#DEAD}. */
  void deleteSession(String session);

  /** Opens the notifier of a session of this process. The caller closes it. */
  Notifier notifier(Session session);

  /**
   * Deletes archived journals by their age. {@link Retention} decides which.
   *
   * @param where the spaces to clean up
   * @param dryRun whether to change nothing, and only return what would be deleted
   */
  PrunedHistory prune(Duration age, Predicate<Space> where, boolean dryRun);

  /**
   * Deletes data older than {@code age} that processes left when they were killed, and what is left
   * of empty runs.
   *
   * @return the deleted data, for messages
   */
  List<String> deleteLeftovers(Duration age);

  /**
   * Returns the same store for callers that retry by themselves. If it is unreachable, calls throw
   * a {@link StoreUnreachableException} within about a second. It is closed with this one.
   */
  default JournalStore withShortTimeout() {
    return this;
  }

  /** Frees what the store itself holds. Callers close its journals, locks and sessions first. */
  @Override
  void close();

  /** A lock, held until it is closed. */
  interface StoreLock extends AutoCloseable {
    @Override
    void close();
  }

  /** A sign that a process is alive, with notes that other processes can read. */
  interface Session extends AutoCloseable {
    /** The maximum length of a note. */
    int MAX_NOTE_BYTES = 255;

    /** The number of slots, which are counted from 0. */
    int MAX_NOTES = 100_000;

    /**
     * Returns the id: letters, digits and {@code -}, never used by another session.
     *
     * <p>In some engines a session can expire although its process lives. The engine then opens
     * another one before it writes anything further, and copies the notes to it. This method
     * returns the new id from then on; the expired session stays {@link Life#DEAD}.
     */
    String id();

    /**
     * Replaces notes, and leaves other slots as they are. Notes are for facts that change too often
     * for a journal, such as heartbeats. They need not outlive a power cut.
     *
     * <p>Any thread may call this. Does nothing after the end of the session.
     *
     * @param notes by slot. A note has at most {@link #MAX_NOTE_BYTES} bytes, no line feed, and no
     *     blank at its end
     * @throws IllegalArgumentException if one of them breaks these rules; then none is written
     */
    void note(SortedMap<Integer, byte[]> notes);

    /**
     * Ends the session and records that. Until {@link JournalStore#deleteSession}, it is {@link
     * Life#DEAD} and not {@link Life#UNKNOWN}, and its notes can be read. Does nothing after the
     * end.
     *
     * @param at the present
     */
    void end(Moment at);

    /** Ends the session and deletes its data. Does nothing after the end. */
    @Override
    void close();
  }

  /**
   * What is known of a session.
   *
   * @param id its id
   * @param began when it began; empty if that cannot be read
   * @param ended when it ended, if it recorded that; only with {@link Life#DEAD}
   * @param holder its process; empty if that cannot be read
   * @param life whether it lives
   */
  record SessionInfo(
      String id,
      Optional<Moment> began,
      Optional<Moment> ended,
      Optional<Holder> holder,
      Life life) {}

  /**
   * The process of a session, for people. The process id is valid only on its host.
   *
   * @param pid its process id
   * @param host its host name
   */
  record Holder(long pid, String host) {}

  /** Whether a session lives. */
  enum Life {
    ALIVE,
    /** Proven: the session or its process has ended. It never lives again. */
    DEAD,
    /** Nothing is proven. */
    UNKNOWN
  }
}
