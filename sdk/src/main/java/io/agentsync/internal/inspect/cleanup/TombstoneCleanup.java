package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.engine.SharedDirectory;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalKind;
import io.agentsync.internal.follow.KeptRounds;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.inspect.cleanup.TombstoneNeeds.Pass;
import io.agentsync.internal.state.JournalState;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.CleanupReport.Kind;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Deletes the tombstones outside jobs that neither a running process nor the history needs (J-7).
 * The tombstone of a phase stays, because it has the number of rounds (SP-23).
 *
 * @param spaces the spaces of the sync points and gathers
 */
record TombstoneCleanup(JournalStore store, Set<Space> spaces, CleanupLog log) {
  void run(TombstoneNeeds needs) {
    try {
      needs.delete(Duration.ZERO, this::delete);
    } catch (StoreBusyException e) {
      log.skipped(
          Kind.LEFTOVER,
          "tombstones",
          "another process holds the removal lock; the next cleanup will remove them");
    }
  }

  /** Lists what a cleanup may delete once it has deleted the given history. */
  void preview(Set<String> pruned) {
    StoreView view = StoreView.of(store).whole();
    Function<Space, List<JournalName>> history =
        store instanceof SharedDirectory directory
            ? space -> directory.archivedAfter(space, pruned)
            : view::archived;
    for (JournalName name : unneeded(view, Pass.asIfNoneRan(), history)) {
      log.removed(Kind.LEFTOVER, "tombstone " + name.id(), "unless a running process needs it");
    }
  }

  private void delete(Pass pass) {
    StoreView view = StoreView.of(store).whole();
    for (List<JournalName> group :
        StoreView.of(store)
            .groups(unneeded(view, pass, view::archived), StoreCleanup.DELETED_AT_ONCE)) {
      KeptRounds.save(store, view, group);
      store.deleteTombstones(group);
      for (JournalName name : group) {
        log.removed(Kind.LEFTOVER, "tombstone " + name.id(), "no running process needs it");
      }
    }
  }

  private List<JournalName> unneeded(
      StoreView view, Pass pass, Function<Space, List<JournalName>> history) {
    List<JournalName> all = new ArrayList<>();
    spaces.forEach(
        space -> all.addAll(unneeded(view, SyncPointJournals.KIND, space, pass, history)));
    all.addAll(unneeded(view, AgentJournals.KIND, AgentJournals.SPACE, pass, history));
    return all;
  }

  private <R, S extends JournalState<R>> List<JournalName> unneeded(
      StoreView view,
      JournalKind<R, S> kind,
      Space space,
      Pass pass,
      Function<Space, List<JournalName>> history) {
    Set<JournalName> listed = Set.copyOf(view.list(space));
    Set<JournalName> archived = Set.copyOf(history.apply(space));
    List<JournalName> tombstones = view.tombstones(space);
    Set<String> phases = tombstones.isEmpty() ? Set.of() : PhaseMarks.in(view, space);
    List<JournalName> unneeded = new ArrayList<>();
    for (JournalName name : tombstones) {
      try {
        R head = kind.expectedHead(view, name);
        // After a rotation, and until the next record, only the tombstone has the state.
        boolean hasState = kind.startingAt(head).known() && !listed.contains(name);
        // Without a tombstone, the next generation would get a number that is in the history.
        boolean hasNumbers = archived.contains(name) && !space.equals(AgentJournals.SPACE);
        if (hasState || hasNumbers || phases.contains(name.id())) {
          continue;
        }
        boolean kept =
            (listed.contains(name) || archived.contains(name))
                ? pass.isWitnessed(kind.head(head))
                : pass.keeps(name, kind.head(head));
        if (!kept) {
          unneeded.add(name);
        }
      } catch (StoreException e) {
        log.problem(e);
      }
    }
    return unneeded;
  }
}
