package io.agentsync.internal.follow;

import io.agentsync.internal.state.JournalState;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads the journals of sync points or agents without changing them.
 *
 * @param <R> the records
 * @param <S> the state that they lead to
 */
public class JournalReader<R, S extends JournalState<R>> {

  final StoreView store;
  private final JournalKind<R, S> kind;

  public JournalReader(JournalKind<R, S> kind, JournalStore store) {
    this(kind, StoreView.of(store));
  }

  public JournalReader(JournalKind<R, S> kind, StoreView store) {
    this.kind = kind;
    this.store = store;
  }

  /**
   * What was read of a journal.
   *
   * @param state the state that its records lead to
   * @param problems the records that could not be read
   * @param bytes the length of its records; 0 if there is no journal
   * @param torn what is left of failed writes
   */
  public record Reading<S>(S state, List<Problem> problems, long bytes, List<Problem> torn) {
    public Reading(S state, List<Problem> problems, long bytes) {
      this(state, problems, bytes, List.of());
    }
  }

  /**
   * Reads the current journal of a name.
   *
   * @return empty if there is none, or if it is being removed permanently
   */
  public Optional<Reading<S>> read(JournalName name) {
    return read(name, closed -> {});
  }

  /** Reads as {@link #read} does, and passes on a journal that is closed but not yet archived. */
  Optional<Reading<S>> read(JournalName name, Consumer<Reading<S>> closed) {
    return read(name, () -> kind.expectedHead(store, name), closed);
  }

  /**
   * Reads as {@link #read} does, without looking for a tombstone. The caller checks afterward
   * whether there is one, and then reads the journal again.
   */
  Optional<Reading<S>> readWithoutTombstone(JournalName name, Consumer<Reading<S>> closed) {
    return read(name, kind::firstHead, closed);
  }

  /**
   * Reads the current journal of a name and all archived ones. A journal that is being archived may
   * be passed on twice; one that cannot be read is passed on empty, with the problem.
   *
   * @return empty if there is no current one, or if it is being removed permanently
   */
  public Optional<Reading<S>> readAll(JournalName name, Consumer<Reading<S>> past) {
    List<Reading<S>> closed = new ArrayList<>();
    Optional<Reading<S>> present = read(name, closed::add);
    store.history(name, journal -> past.accept(removed(journal)));
    closed.forEach(past);
    return present;
  }

  private Optional<Reading<S>> read(
      JournalName name, Supplier<R> head, Consumer<Reading<S>> closed) {
    Optional<Journal> found = store.open(name);
    if (found.isEmpty()) {
      return betweenJournals(head.get(), List.of());
    }
    try (Journal journal = found.get()) {
      FoldedJournal<R, S> folded = store.derive(name, kind, () -> folded(journal));
      List<Problem> damage = damage(folded);
      R expected = head.get();
      if (folded.closed() && !folded.state().sealed()) {
        closed.accept(reading(folded));
        return betweenJournals(folded.state().successor(), folded.problems());
      }
      if (folded.blank()) {
        return betweenJournals(expected, damage);
      }
      return kind.stale(folded.state(), expected)
          ? betweenJournals(expected, folded.problems())
          : Optional.of(reading(folded));
    }
  }

  /** Returns why a journal has no valid record; nothing if it is only being created. */
  private static List<Problem> damage(FoldedJournal<?, ?> folded) {
    if (!folded.blank() || !folded.problems().isEmpty()) {
      return folded.problems();
    }
    Optional<String> damage = folded.journal().damage();
    if (damage.isPresent()) {
      // Its first record may have been written since it was read.
      folded.readOn();
    }
    return damage.stream().map(what -> new Problem(folded.journal().place(), what)).toList();
  }

  /** Returns the state of the current journal, also if it is closed already. */
  public Optional<S> current(JournalName name) {
    Optional<Journal> found = store.open(name);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    try (Journal journal = found.get()) {
      return Optional.of(folded(journal).state());
    }
  }

  /**
   * Passes on the states of the newest archived journals, the oldest of them first. Leaves out
   * journals that were not closed: their records are ignored.
   *
   * @param newest how many to read at least
   * @throws StoreException if one cannot be read
   */
  public void history(JournalName name, int newest, Consumer<S> reader) {
    archived(
        name,
        newest,
        reading -> {
          if (reading.state().closed()) {
            reader.accept(reading.state());
          }
        });
  }

  /** Reads as {@link #history} does, but includes the journals that were not closed. */
  void archived(JournalName name, int newest, Consumer<Reading<S>> reader) {
    store.history(name, newest, journal -> reader.accept(reading(folded(journal))));
  }

  /** The records of an archived journal that was not closed are ignored. */
  private Reading<S> removed(Journal journal) {
    try {
      FoldedJournal<R, S> folded = folded(journal);
      return folded.closed()
          ? reading(folded)
          : new Reading<>(kind.empty(), folded.problems(), folded.bytes());
    } catch (StoreException e) {
      return new Reading<>(kind.empty(), List.of(new Problem(e.place(), e.reason())), 0);
    }
  }

  private Reading<S> reading(FoldedJournal<R, S> folded) {
    return new Reading<>(folded.state(), folded.problems(), folded.bytes(), folded.torn());
  }

  private FoldedJournal<R, S> folded(Journal journal) {
    FoldedJournal<R, S> folded = new FoldedJournal<>(kind, journal);
    folded.readOn();
    return folded;
  }

  private Optional<Reading<S>> betweenJournals(R next, List<Problem> problems) {
    S state = kind.startingAt(next);
    return state.known() || !problems.isEmpty()
        ? Optional.of(new Reading<>(state, problems, 0))
        : Optional.empty();
  }
}
