package io.agentsync.zookeeper;

import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.util.List;
import java.util.Optional;

/**
 * A read-only journal that ends where it ended when it was opened. It shares a fetcher with other
 * journals, so most reads need no request.
 */
final class FetchedJournal implements Journal {

  private final ZooKeeperJournal journal;
  private final boolean current;
  private final RecordFetcher fetcher;
  private final int end;
  private int next;

  /**
   * Adds the journal's records to a fetcher.
   *
   * @param znodes how many record znodes the journal has
   * @param current whether the journal was the current one of its name
   */
  FetchedJournal(ZooKeeperJournal journal, int znodes, boolean current, RecordFetcher fetcher) {
    this.journal = journal;
    this.current = current;
    this.fetcher = fetcher;
    this.next = fetcher.add(journal.path(), 0, znodes);
    this.end = next + znodes;
  }

  /** Ends this journal, and frees the records of this and all earlier journals. */
  void discard() {
    next = end;
    fetcher.discardBefore(end);
  }

  @Override
  public JournalName name() {
    return journal.name();
  }

  @Override
  public String place() {
    return journal.place();
  }

  @Override
  public List<Entry> read() {
    List<Entry> entries = List.of();
    while (entries.isEmpty() && next < end) {
      List<Optional<Znode>> znodes = fetcher.take(next, end);
      if (znodes.contains(Optional.<Znode>empty()) && journal.isPruned()) {
        next = end;
      } else {
        next += znodes.size();
        entries = journal.entriesIn(znodes);
      }
    }
    return entries;
  }

  @Override
  public boolean reachedEnd() {
    return next >= end;
  }

  @Override
  public boolean append(List<byte[]> records) {
    throw new UnsupportedOperationException(
        "The journal %s was opened for reading only. Open it again to append.".formatted(place()));
  }

  @Override
  public boolean wasCurrentWhenRead() {
    return current;
  }

  @Override
  public boolean isCurrent() {
    return current && journal.isCurrent();
  }

  @Override
  public void sync() {
    journal.sync();
  }

  @Override
  public void close() {
    journal.close();
  }
}
