package io.agentsync.internal.follow;

import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.syncpoint.JournalTranscript;
import io.agentsync.internal.syncpoint.JournalTranscript.Damaged;
import io.agentsync.internal.syncpoint.JournalTranscript.Line;
import io.agentsync.internal.syncpoint.JournalTranscript.Written;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads all journals of a sync point, archived ones included, and writes nothing. */
public final class JournalHistory {

  /** Keeps a journal that is full of garbage from flooding the output. */
  private static final int MOST_DAMAGED = 100;

  private final SyncPointJournals kind;
  private final StoreView store;

  /** Creates a reader that leaves out payloads and results. */
  public JournalHistory(StoreView store) {
    this(SyncPointJournals.WITHOUT_PAYLOADS, store);
  }

  public JournalHistory(SyncPointJournals kind, StoreView store) {
    this.kind = kind;
    this.store = store;
  }

  /**
   * The journals of one sync point.
   *
   * @param journals the journals, the oldest first
   * @param unreadable the journals that cannot be read
   */
  public record Found(List<JournalTranscript> journals, List<Problem> unreadable) {

    /** Returns the records that cannot be read. */
    public List<Problem> damaged() {
      return journals.stream()
          .flatMap(journal -> journal.lines().stream())
          .flatMap(line -> line instanceof Damaged it ? Stream.of(it.problem()) : Stream.of())
          .toList();
    }

    /** Returns the places of the journals without any line. */
    public List<String> empty() {
      return journals.stream()
          .filter(journal -> journal.lines().isEmpty())
          .map(JournalTranscript::place)
          .toList();
    }

    /** Returns the state of the newest journal with a generation, joined to those it continues. */
    public Optional<Reading<SyncPoint>> newest() {
      SyncPoint point = new SyncPoint();
      for (int i = journals.size() - 1; i >= 0; i--) {
        if (journals.get(i).counts()) {
          SyncPoint earlier = journals.get(i).state();
          point = point.newest().isEmpty() ? earlier : point.joinedTo(earlier);
        }
        if (point.newest().isPresent() && !point.followsRotation()) {
          break;
        }
      }
      List<Problem> problems = new ArrayList<>(damaged());
      problems.addAll(unreadable);
      return point.newest().isEmpty()
          ? Optional.empty()
          : Optional.of(new Reading<>(point, problems, 0));
    }

    /** Like {@link #newest}, for the journal that holds the given generation. */
    public Optional<Reading<SyncPoint>> with(long generation) {
      for (int i = journals.size() - 1; i >= 0; i--) {
        JournalTranscript journal = journals.get(i);
        if (journal.counts() && journal.state().generation(generation).isPresent()) {
          int end = i + 1;
          // A rotation must not hide what happened next, such as the arrival of a latecomer.
          while (end < journals.size() && continues(end)) {
            end++;
          }
          return new Found(journals.subList(0, end), unreadable).newest();
        }
      }
      return Optional.empty();
    }

    private boolean continues(int index) {
      return journals.get(index).counts()
          && journals.get(index).state().continues(journals.get(index - 1).state());
    }
  }

  /** Reads the journals of one sync point. */
  public Found read(JournalName name) {
    while (true) {
      List<JournalTranscript> journals = new ArrayList<>();
      List<Problem> unreadable = new ArrayList<>();
      if (read(name, journals, unreadable)) {
        return new Found(journals, unreadable);
      }
    }
  }

  /** Returns false if the current journal was archived meanwhile, and may have been missed. */
  private boolean read(
      JournalName name, List<JournalTranscript> journals, List<Problem> unreadable) {
    Optional<Journal> current = Optional.empty();
    try {
      current = store.open(name);
    } catch (StoreException e) {
      unreadable.add(new Problem(e.place(), e.reason()));
    }
    try {
      store.history(name, journal -> readArchived(journal, journals, unreadable));
    } catch (StoreException e) {
      unreadable.add(new Problem(e.place(), e.reason()));
    }
    if (current.isEmpty()) {
      return true;
    }
    try (Journal journal = current.get()) {
      readCurrent(journal, journals, unreadable);
      return journal.isCurrent();
    }
  }

  private void readArchived(
      Journal journal, List<JournalTranscript> journals, List<Problem> unreadable) {
    try {
      Lines lines = new Lines(journal);
      SyncPoint point = FoldedJournal.transcribe(kind, journal, lines);
      // A journal that was archived without having been closed never counted (J-7).
      journals.add(lines.finish(point.closed()));
    } catch (StoreException e) {
      unreadable.add(new Problem(e.place(), e.reason()));
    }
  }

  private void readCurrent(
      Journal journal, List<JournalTranscript> journals, List<Problem> unreadable) {
    try {
      Lines lines = new Lines(journal);
      SyncPoint point = FoldedJournal.transcribe(kind, journal, lines);
      boolean stale = kind.stale(point, kind.expectedHead(store, journal.name()));
      journals.add(lines.finish(!stale));
      if (point.blank() && lines.damaged == 0) {
        journal
            .damage()
            .filter(damage -> journal.read().isEmpty())
            .ifPresent(damage -> unreadable.add(new Problem(journal.place(), damage)));
      }
    } catch (StoreException e) {
      unreadable.add(new Problem(e.place(), e.reason()));
    }
  }

  /** Collects the lines of one journal. */
  private static final class Lines implements FoldedJournal.Transcriber<SyncRecord> {

    private final Journal journal;
    private final List<Line> lines = new ArrayList<>();
    private int damaged;
    private int torn;

    Lines(Journal journal) {
      this.journal = journal;
    }

    @Override
    public void accepted(SyncRecord record) {
      lines.add(new Written(record));
    }

    @Override
    public void torn(Problem remains) {
      if (++torn <= MOST_DAMAGED) {
        lines.add(new JournalTranscript.Torn(remains));
      }
    }

    @Override
    public void refused(Entry entry, String reason, boolean unused) {
      if (++damaged <= MOST_DAMAGED) {
        lines.add(new Damaged(FoldedJournal.problem(journal, entry, reason, unused)));
      }
    }

    JournalTranscript finish(boolean counts) {
      if (damaged > MOST_DAMAGED) {
        int rest = damaged - MOST_DAMAGED;
        String more = rest + (rest == 1 ? " more record is damaged" : " more records are damaged");
        lines.add(new Damaged(new Problem(journal.place(), more)));
      }
      return new JournalTranscript(journal.place(), lines, counts);
    }
  }
}
