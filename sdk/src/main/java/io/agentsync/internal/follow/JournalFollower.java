package io.agentsync.internal.follow;

import io.agentsync.internal.state.JournalState;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and appends to the current journal of one sync point or agent.
 *
 * <p>A name can have several journals over time, because a journal is closed when it is rotated or
 * cleaned up. The follower hides this from its callers: it has the engine create a journal when one
 * is needed, archives a closed journal, and continues with the next one.
 *
 * <p>This class is not thread-safe.
 *
 * @param <R> the records of the journals
 * @param <S> the state that the records lead to
 */
public final class JournalFollower<R, S extends JournalState<R>> {

  /** The lock of processes that remove journals or their tombstones. */
  public static final String REMOVAL = "removal";

  /** How many appends an operation may need. */
  public static final int MOST_APPENDS = 100;

  /** How long to wait for another process that removes journals, unless said otherwise. */
  public static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);

  private final JournalKind<R, S> kind;
  private final JournalStore store;
  private final JournalName name;
  private final Consumer<S> trim;
  private R expected;
  private @Nullable R salvaged;
  private @Nullable FoldedJournal<R, S> current;
  private volatile @Nullable FoldedJournal<R, S> opening;
  private int openings;
  private boolean currentWhenRead = true;
  private Duration maxWait = LOCK_TIMEOUT;

  public JournalFollower(JournalKind<R, S> kind, JournalStore store, JournalName name) {
    this(kind, store, name, state -> {});
  }

  /** Creates a follower that calls {@code trim} after each piece that it reads, to free memory. */
  public JournalFollower(
      JournalKind<R, S> kind, JournalStore store, JournalName name, Consumer<S> trim) {
    this.trim = trim;
    this.kind = kind;
    this.store = store;
    this.name = name;
    this.expected = kind.firstHead();
  }

  /** Sets how long to wait for another process that removes journals. */
  public void waitAtMost(Duration time) {
    maxWait = time;
  }

  /** Returns how long to wait for another process that removes journals. */
  public Duration maxWait() {
    return maxWait;
  }

  /**
   * Returns the state of the journal; if there is none, the state that the next one begins with.
   */
  public S state() {
    return current == null || current.blank() ? kind.startingAt(expected) : current.state();
  }

  /** Returns whether a journal with records is open that was current when it was read. */
  public boolean inUse() {
    return current != null && current.whole() && !current.blank() && !over();
  }

  /** Returns a number that changes when another journal is opened. */
  public int openings() {
    return openings;
  }

  /** Returns the place of the journal, for messages. */
  public String place() {
    return current == null ? store.location() + "/" + name : current.journal().place();
  }

  /** Returns the length of the journal's records. */
  public long bytes() {
    return current == null ? 0 : current.bytes();
  }

  /** Returns roughly how much has been read, for messages. Any thread may ask during a read. */
  public long bytesSoFar() {
    FoldedJournal<R, S> first = opening;
    FoldedJournal<R, S> journal = first == null ? current : first;
    return journal == null ? 0 : journal.bytes();
  }

  /** Reads new records; if no journal is open, looks for one. */
  public void readOn() {
    FoldedJournal<R, S> journal = readable();
    if (journal != null) {
      boolean wasBlank = journal.blank();
      journal.readOn();
      leaveIfStale(journal, wasBlank);
    }
  }

  /** Returns whether no journal is open, and none is known to have existed under this name. */
  public boolean expectsFirst() {
    return current == null && salvaged == null && expected.equals(kind.firstHead());
  }

  /** Reads as {@link #readOn} does, perhaps only what was there at the last notification. */
  public void readNotified() {
    FoldedJournal<R, S> journal = readable();
    if (journal != null) {
      boolean wasBlank = journal.blank();
      journal.readNotified();
      leaveIfStale(journal, wasBlank);
    }
  }

  /** Reads as {@link #readOn} does, and checks whether the journal is still the current one. */
  public void readAndCheck() {
    readOn();
    currentWhenRead = current == null || current.journal().wasCurrentWhenRead();
  }

  /** Returns whether the journal was closed or removed: the next records are in another one. */
  public boolean over() {
    return current != null && (current.closed() || !currentWhenRead);
  }

  /** Appends a record that no process depends on, and does not read. */
  public void appendUnconfirmed(R record) {
    if (current != null) {
      current.appendUnconfirmed(record);
    }
  }

  /**
   * Appends records, and reads the journal up to them. If there is no journal, creates one. If
   * another process has written to that one meanwhile, appends nothing and reads it. If both find
   * it blank, both append a head, and the first head counts.
   */
  public void appendAndRead(List<R> records) {
    FoldedJournal<R, S> first = current == null ? createFirst(records) : null;
    if (first != null) {
      current = first;
      currentWhenRead = true;
      return;
    }
    FoldedJournal<R, S> target = current == null ? create() : current;
    if (target == null) {
      return;
    }
    boolean wasBlank = target.blank();
    currentWhenRead = target.appendAndRead(wasBlank ? withHead(records) : records);
    leaveIfStale(target, wasBlank);
  }

  /**
   * Returns a new journal with the records, under a name without a tombstone, so it cannot be
   * stale; null if the engine has not created one. That saves four requests, or else wastes one, so
   * it is tried only in jobs, where most names are new.
   */
  private @Nullable FoldedJournal<R, S> createFirst(List<R> records) {
    if (!name.space().inJob() || !expected.equals(kind.firstHead()) || store.onOneMachine()) {
      return null;
    }
    List<R> all = withHead(records);
    List<byte[]> lines = all.stream().map(kind::encode).toList();
    List<Journal> created = store.createNew(Map.of(name, lines));
    if (created.isEmpty()) {
      return null;
    }
    FoldedJournal<R, S> first = new FoldedJournal<>(kind, created.get(0), trim);
    first.beginWith(all, lines);
    return first;
  }

  /** Returns a new journal; null if another process has written to it. */
  private @Nullable FoldedJournal<R, S> create() {
    FoldedJournal<R, S> created = new FoldedJournal<>(kind, store.create(name), trim);
    created.readOn();
    if (!created.blank()) {
      created.journal().close();
      openCurrent();
      return null;
    }
    current = created;
    return created;
  }

  private List<R> withHead(List<R> records) {
    List<R> all = new ArrayList<>(records.size() + 1);
    all.add(expected);
    all.addAll(records);
    return all;
  }

  /** Makes the next read start from the beginning, to restore what was trimmed from the state. */
  public void rewind() {
    if (current != null) {
      current.markIncomplete();
    }
  }

  /** Closes the journal, and opens the current one. */
  public void reopen() {
    close();
    openCurrent();
  }

  /**
   * Leaves a journal that has lost records.
   *
   * @param head what the next journal begins with, if this process creates it
   */
  public void abandon(R head) {
    close();
    salvaged = head;
  }

  /** Returns whether another process could continue from the store as well as this one. */
  public boolean remembersNothing() {
    return salvaged == null;
  }

  public void sync() {
    if (current != null) {
      current.sync();
    }
  }

  public void close() {
    if (current != null) {
      current.journal().close();
      current = null;
    }
  }

  /**
   * Archives the journal, while no other process removes journals. {@link JournalStore#remove}
   * moves it into the history.
   *
   * @param close appends the record that closes the journal; returns false if it has to stay
   * @return what {@code close} returned
   * @throws io.agentsync.model.StoreBusyException if another process removes journals for longer
   */
  public boolean archive(Duration longest, BooleanSupplier close) {
    try (StoreLock lock = store.lock(REMOVAL, longest)) {
      readOn();
      boolean closed = close.getAsBoolean();
      if (closed && current != null) {
        remove(current, current.state().successor());
      }
      return closed;
    }
  }

  /**
   * Replaces the tombstone of a name whose next journal has not been written. Only a removal leaves
   * a tombstone, so this begins a stale journal, in which no record counts (J-7), and removes it.
   *
   * @return false if another process has begun the next journal, or replaced the tombstone
   * @throws io.agentsync.model.StoreBusyException if another process removes journals for longer
   */
  public boolean replaceTombstone(R old, R next, Duration longest) {
    close();
    try (StoreLock lock = store.lock(REMOVAL, longest)) {
      if (!kind.expectedHead(store, name).equals(old)) {
        return false;
      }
      try (Journal journal = store.create(name)) {
        FoldedJournal<R, S> begun = new FoldedJournal<>(kind, journal);
        begun.appendAndRead(List.of(kind.firstHead()));
        boolean stale = kind.stale(begun.state(), old);
        if (stale) {
          store.remove(journal, kind.encode(next));
        }
        return stale;
      }
    }
  }

  /**
   * Appends the record that closes the journal, until one does: another record may come first.
   *
   * @param record returns that record for a new operation ID; empty if the journal has to stay
   * @return whether this call has closed the journal
   */
  public boolean appendClosingRecord(
      Supplier<String> ids, Function<String, Optional<? extends R>> record) {
    String op = "";
    for (int tries = 0; !over(); tries++) {
      if (tries == MOST_APPENDS) {
        throw losesRecords();
      }
      op = ids.get();
      Optional<? extends R> closing = record.apply(op);
      if (closing.isEmpty()) {
        return false;
      }
      appendAndRead(List.of(closing.get()));
    }
    return state().closedBy(op);
  }

  /** Returns the failure to throw after {@link #MOST_APPENDS} appends without an effect. */
  public StoreException losesRecords() {
    return new StoreException(
        place(),
        "records appended to this journal keep disappearing; check whether another program is writing to it",
        null);
  }

  private R expectedHead() {
    R left = kind.expectedHead(store, name);
    return salvaged == null || kind.head(left).epoch() > kind.head(salvaged).epoch()
        ? left
        : salvaged;
  }

  /** Returns the open journal; null if the current one had to be opened, and was read with that. */
  private @Nullable FoldedJournal<R, S> readable() {
    FoldedJournal<R, S> journal = current;
    if (journal == null) {
      openCurrent();
      return null;
    }
    if (!journal.whole()) {
      startOver(journal);
      return null;
    }
    return journal;
  }

  /**
   * Takes the place of a read while {@link #expectsFirst}, if the caller has just found neither a
   * journal nor a tombstone.
   */
  public void foundUnused() {
    openings++;
    currentWhenRead = true;
  }

  private void openCurrent() {
    openings++;
    current = find();
    currentWhenRead = true;
  }

  /** Reads the journal again. If it is the same one, waiting operations continue. */
  private void startOver(FoldedJournal<R, S> incomplete) {
    FoldedJournal<R, S> found = find();
    if (found == null || found.state().epoch() != incomplete.state().epoch()) {
      openings++;
    }
    current = found;
    currentWhenRead = true;
    incomplete.journal().close();
  }

  private @Nullable FoldedJournal<R, S> find() {
    Optional<Journal> found = open();
    while (found.isPresent()) {
      Journal journal = found.get();
      boolean kept = false;
      try {
        FoldedJournal<R, S> next = new FoldedJournal<>(kind, journal, trim);
        opening = next;
        next.readOn();
        expected = expectedHead();
        if (next.blank()) {
          // It may have been written and closed before the tombstone was read.
          next.readOn();
        }
        kept = !next.closed() && !kind.stale(next.state(), expected);
        if (kept) {
          return next;
        }
        finishRemoval(next);
      } finally {
        opening = null;
        if (!kept) {
          journal.close();
        }
      }
      found = open();
    }
    return null;
  }

  private Optional<Journal> open() {
    Optional<Journal> found = store.open(name);
    if (found.isEmpty()) {
      expected = expectedHead();
      boolean first = kind.head(expected).epoch() == 1;
      // The tombstone is written before its journal is moved: another journal may be there by now.
      found = first ? found : store.open(name);
    }
    return found;
  }

  private void finishRemoval(FoldedJournal<R, S> left) {
    try (StoreLock lock = store.lock(REMOVAL, maxWait)) {
      if (left.state().sealed()) {
        ReplaceableJournal.unseal(kind, store, name);
        return;
      }
      // Without its tombstone, which a cleanup may have deleted by now, a journal is not stale.
      R next = left.closed() ? left.state().successor() : expectedHead();
      if (left.closed() || kind.stale(left.state(), next)) {
        remove(left, next);
      }
    }
  }

  private void remove(FoldedJournal<R, S> left, R tombstone) {
    if (left.closed()) {
      kind.beforeArchiving(store, name, left);
    }
    store.remove(left.journal(), kind.encode(tombstone));
  }

  /**
   * Leaves a journal that begins where an archived one did. Reads it again after the tombstone: a
   * journal that was archived just now says by then that it is closed.
   */
  private void leaveIfStale(FoldedJournal<R, S> target, boolean wasBlank) {
    if (!wasBlank || target.blank()) {
      return;
    }
    expected = expectedHead();
    target.readOn();
    if (kind.stale(target.state(), expected)) {
      reopen();
    }
  }
}
