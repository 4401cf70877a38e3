package io.agentsync.internal.follow;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.state.JournalState;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An open journal and the state that its records lead to.
 *
 * @param <R> the records
 * @param <S> the state
 */
public final class FoldedJournal<R, S extends JournalState<R>> {

  /** Bounds the memory that a badly damaged journal takes up. */
  private static final int MOST_PROBLEMS = 20;

  private final JournalKind<R, S> kind;
  private final Journal journal;
  private final S state;
  private final Consumer<S> trim;
  private final List<Problem> problems = new ArrayList<>();
  private final Deque<OwnLine<R>> written = new ArrayDeque<>();
  private long bytes;
  private boolean whole = true;

  /** How many of the journal's next records are already part of the state. */
  private int known;

  private @Nullable Transcriber<R> transcriber;
  private final List<Problem> torn = new ArrayList<>();

  /** The last line, if it may be a {@linkplain TornRecords torn record}. */
  private @Nullable Unfinished unfinished;

  private record Unfinished(Entry entry, String reason) {}

  /** Receives each line of a journal, in order. */
  public interface Transcriber<R> {

    void accepted(R record);

    /** Receives what is left of a failed write. */
    void torn(Problem remains);

    /** Receives a line that is damaged, or a valid record that is {@code unused}. */
    void refused(Entry entry, String reason, boolean unused);
  }

  FoldedJournal(JournalKind<R, S> kind, Journal journal) {
    this(kind, journal, state -> {});
  }

  /** Creates a journal that calls {@code trim} after each piece that it reads, to free memory. */
  FoldedJournal(JournalKind<R, S> kind, Journal journal, Consumer<S> trim) {
    this.trim = trim;
    this.kind = kind;
    this.journal = journal;
    this.state = kind.empty();
  }

  /** Reads a whole journal, passes on each line, and returns the state. */
  public static <R, S extends JournalState<R>> S transcribe(
      JournalKind<R, S> kind, Journal journal, Transcriber<R> transcriber) {
    FoldedJournal<R, S> folded = new FoldedJournal<>(kind, journal);
    folded.transcriber = transcriber;
    folded.readOn();
    if (folded.unfinished != null) {
      transcriber.refused(
          folded.unfinished.entry(), folded.unfinished.reason() + TornRecords.UNCONFIRMED, false);
    }
    return folded.state;
  }

  /**
   * Reads a whole journal, unless its beginning shows that it is not wanted.
   *
   * @param wanted is asked once, as soon as the head has been read
   * @param progress receives the length of each piece that has been read
   * @return the state; empty if the journal is not wanted, or has no head
   */
  public static <R, S extends JournalState<R>> Optional<S> readIf(
      JournalKind<R, S> kind, Journal journal, Predicate<S> wanted, LongConsumer progress) {
    FoldedJournal<R, S> folded = new FoldedJournal<>(kind, journal);
    List<Entry> piece = journal.read();
    while (!piece.isEmpty()) {
      long before = folded.bytes;
      for (Entry entry : piece) {
        boolean wasBlank = folded.blank();
        folded.accept(entry);
        if (wasBlank && !folded.blank() && !wanted.test(folded.state)) {
          return Optional.empty();
        }
      }
      progress.accept(folded.bytes - before);
      piece = journal.reachedEnd() ? List.of() : journal.read();
    }
    return folded.blank() ? Optional.empty() : Optional.of(folded.state);
  }

  /** Makes the records of the state durable. An engine does that only for those that were read. */
  void sync() {
    if (known > 0) {
      readOn();
    }
    journal.sync();
  }

  Journal journal() {
    return journal;
  }

  S state() {
    return state;
  }

  /** Returns whether the first record, the head, has not been read yet. */
  boolean blank() {
    return state.blank();
  }

  boolean closed() {
    return state.closed();
  }

  /**
   * Returns whether the state holds all records that were read. After an unexpected error some may
   * be missing, and the journal has to be read again from its start.
   */
  boolean whole() {
    return whole;
  }

  /** Marks the state as no longer {@link #whole}. */
  void markIncomplete() {
    whole = false;
  }

  /** Returns the first twenty records that could not be read. */
  List<Problem> problems() {
    List<Problem> all = new ArrayList<>(problems);
    if (unfinished != null && all.size() < MOST_PROBLEMS) {
      all.add(
          problem(
              journal, unfinished.entry(), unfinished.reason() + TornRecords.UNCONFIRMED, false));
    }
    return List.copyOf(all);
  }

  /** Returns the first twenty torn records, which are not among the {@link #problems}. */
  List<Problem> torn() {
    return List.copyOf(torn);
  }

  long bytes() {
    return bytes;
  }

  /** Applies the records with which this process has created the journal, without reading them. */
  void beginWith(List<R> records, List<byte[]> lines) {
    for (int i = 0; i < lines.size(); i++) {
      written.add(new OwnLine<>(lines.get(i), records.get(i)));
      accept(new Entry(lines.get(i), i));
    }
    known = lines.size();
    trim.accept(state);
  }

  /** Appends a record that no process depends on, and does not read. */
  void appendUnconfirmed(R record) {
    written.clear();
    journal.appendUnconfirmed(encoded(List.of(record)));
  }

  /**
   * Appends records, and reads the journal up to them.
   *
   * @return whether the journal was still the current one of its name afterwards
   */
  boolean appendAndRead(List<R> records) {
    List<byte[]> lines = encoded(records);
    Journal.AppendResult appended;
    whole = false;
    try {
      appended = journal.appendAndRead(lines);
    } catch (AgentSyncException e) {
      whole = true;
      written.clear();
      throw e;
    }
    accept(appended.entries());
    // What was not read back is lost.
    written.clear();
    return appended.current();
  }

  private List<byte[]> encoded(List<R> records) {
    List<byte[]> lines = new ArrayList<>(records.size());
    for (R record : records) {
      byte[] line = kind.encode(record);
      lines.add(line);
      written.add(new OwnLine<>(line, record));
    }
    return lines;
  }

  /** Reads what was there when this process was notified. */
  void readNotified() {
    accept(read(true));
  }

  /** Reads new records. */
  void readOn() {
    accept(read(false));
  }

  /** An engine that throws gives no records: the next read returns them. */
  private List<Entry> read(boolean notified) {
    whole = false;
    try {
      return notified ? journal.readAfterNotification() : journal.read();
    } catch (AgentSyncException e) {
      whole = true;
      throw e;
    }
  }

  private void accept(List<Entry> first) {
    List<Entry> entries = first;
    while (!entries.isEmpty()) {
      for (Entry entry : entries) {
        if (known > 0) {
          known--;
        } else {
          accept(entry);
        }
      }
      trim.accept(state);
      entries = journal.reachedEnd() ? List.of() : read(false);
    }
    whole = true;
  }

  private void accept(Entry entry) {
    bytes += entry.bytes().length;
    if (unfinished != null) {
      classify(unfinished, entry);
      unfinished = null;
    }
    try {
      R record = decode(entry.bytes());
      state.accept(record);
      Optional<String> objection = kind.objection(record, state);
      if (objection.isPresent()) {
        report(entry, objection.get(), true);
      } else if (transcriber != null) {
        transcriber.accepted(record);
      }
    } catch (DamagedRecordException e) {
      if (TornRecords.isUnfinished(entry.bytes())) {
        unfinished = new Unfinished(entry, e.reason());
      } else {
        report(entry, e.reason(), false);
      }
    } catch (UnknownFormatException e) {
      if (blank()) {
        throw new StoreException(journal.place(), String.valueOf(e.getMessage()), e);
      }
      // Only the first head determines the format; later ones are ignored.
      report(entry, String.valueOf(e.getMessage()), false);
    }
  }

  private void classify(Unfinished line, Entry next) {
    Problem remains = problem(journal, line.entry(), TornRecords.REASON, true);
    if (!TornRecords.isEndedByNextRecord(line.entry(), next)) {
      report(line.entry(), line.reason(), false);
    } else if (transcriber != null) {
      transcriber.torn(remains);
    } else if (torn.size() < MOST_PROBLEMS) {
      torn.add(remains);
    }
  }

  /** Saves decoding the records that this process has just appended. */
  private R decode(byte[] line) throws DamagedRecordException, UnknownFormatException {
    OwnLine<R> mine = written.peek();
    if (mine != null && Arrays.equals(mine.bytes, line)) {
      written.remove();
      return mine.record;
    }
    return kind.decode(line);
  }

  private void report(Entry entry, String reason, boolean unused) {
    if (transcriber != null) {
      transcriber.refused(entry, reason, unused);
    } else if (problems.size() < MOST_PROBLEMS) {
      problems.add(problem(journal, entry, reason, unused));
    }
  }

  public static Problem problem(Journal journal, Entry entry, String reason, boolean unused) {
    return new Problem(
        journal.place(),
        "the record at %s %s".formatted(journal.describePosition(entry), reason),
        unused);
  }

  private static final class OwnLine<R> {
    private final byte[] bytes;
    private final R record;

    OwnLine(byte[] bytes, R record) {
      this.bytes = bytes;
      this.record = record;
    }
  }
}
