package io.agentsync.internal.view;

import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The records of a journal in memory, which can be read any number of times. */
final class JournalCopy {

  /** What a record takes up in memory besides its content. */
  private static final int ENTRY_OVERHEAD = 48;

  private final JournalName name;
  private final String place;
  private final Function<Entry, String> positions;
  private final List<Entry> entries = new ArrayList<>();
  private Optional<String> damage = Optional.empty();
  private @Nullable StoreException failure;
  private long bytes;

  /**
   * Reads a journal to its end. If the journal is unreadable, reading the copy fails likewise.
   *
   * @param progress receives the length of each record
   */
  JournalCopy(Journal journal, LongConsumer progress) {
    this.name = journal.name();
    this.place = journal.place();
    this.positions = journal::describePosition;
    try {
      readOn(journal, progress);
      if (entries.isEmpty()) {
        damage = journal.damage();
      }
      if (damage.isPresent()) {
        // Its first record may have been written since it was read.
        readOn(journal, progress);
      }
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      failure = e;
    }
  }

  private void readOn(Journal journal, LongConsumer progress) {
    List<Entry> next;
    do {
      next = journal.read();
      entries.addAll(next);
      for (Entry entry : next) {
        bytes += entry.bytes().length + ENTRY_OVERHEAD;
        progress.accept(entry.bytes().length);
      }
    } while (!next.isEmpty() && !journal.reachedEnd());
  }

  /** Returns the approximate size of the copy in memory. */
  long bytes() {
    return bytes;
  }

  /** Returns a read-only journal that is positioned at the first record. */
  Journal open(boolean current) {
    return new Reader(current);
  }

  private final class Reader implements Journal {

    private final boolean current;
    private boolean reachedEnd;

    Reader(boolean current) {
      this.current = current;
    }

    @Override
    public JournalName name() {
      return name;
    }

    @Override
    public String place() {
      return place;
    }

    @Override
    public String describePosition(Entry entry) {
      return positions.apply(entry);
    }

    @Override
    public List<Entry> read() {
      if (failure != null) {
        throw failure;
      }
      List<Entry> unread = reachedEnd ? List.of() : entries;
      reachedEnd = true;
      return unread;
    }

    @Override
    public boolean reachedEnd() {
      return reachedEnd;
    }

    @Override
    public boolean isCurrent() {
      return current;
    }

    @Override
    public Optional<String> damage() {
      return entries.isEmpty() ? damage : Optional.empty();
    }

    @Override
    public boolean append(List<byte[]> records) {
      throw new UnsupportedOperationException("A copy of " + name + " is read-only.");
    }

    @Override
    public void sync() {
      throw new UnsupportedOperationException("A copy of " + name + " is read-only.");
    }

    @Override
    public void close() {
      // A copy holds no resources.
    }
  }
}
