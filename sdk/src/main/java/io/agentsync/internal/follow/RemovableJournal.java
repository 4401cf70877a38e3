package io.agentsync.internal.follow;

import io.agentsync.internal.state.JournalState;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A journal that an earlier read has found valid, opened again in order to remove it (J-7). It
 * covers only the usual case, in fewer requests than a {@link JournalFollower}, which handles all
 * others.
 *
 * @param <R> the records
 * @param <S> the state that they lead to
 */
public final class RemovableJournal<R, S extends JournalState<R>> implements AutoCloseable {

  private final JournalKind<R, S> kind;
  private final JournalStore store;
  private final FoldedJournal<R, S> folded;

  private RemovableJournal(JournalKind<R, S> kind, JournalStore store, FoldedJournal<R, S> folded) {
    this.kind = kind;
    this.store = store;
    this.folded = folded;
  }

  /**
   * Opens and reads the current journal of a name.
   *
   * @param same recognizes the journal of the earlier read by a unique record. That read has
   *     checked the tombstone, and a journal that was not stale then never becomes stale.
   * @return empty if there is no journal, or if it is closed, is not the same, or has something to
   *     save first
   */
  public static <R, S extends JournalState<R>> Optional<RemovableJournal<R, S>> open(
      JournalKind<R, S> kind, JournalStore store, JournalName name, Predicate<S> same) {
    Journal journal = store.open(name).orElse(null);
    if (journal == null) {
      return Optional.empty();
    }
    boolean kept = false;
    try {
      FoldedJournal<R, S> folded = new FoldedJournal<>(kind, journal);
      folded.readOn();
      kept =
          !folded.blank()
              && !folded.closed()
              && !kind.needsSaving(folded.state())
              && same.test(folded.state());
      return kept ? Optional.of(new RemovableJournal<>(kind, store, folded)) : Optional.empty();
    } finally {
      if (!kept) {
        journal.close();
      }
    }
  }

  public S state() {
    return folded.state();
  }

  /**
   * Appends a closing record, and archives the journal if that record counts. The caller must hold
   * the {@linkplain JournalFollower#REMOVAL removal lock}.
   *
   * @param op the operation ID of the record
   */
  public void remove(R closing, String op) {
    folded.appendAndRead(List.of(closing));
    if (state().closedBy(op)) {
      store.remove(folded.journal(), kind.encode(state().successor()));
    }
  }

  @Override
  public void close() {
    folded.journal().close();
  }
}
