package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.JournalHistory;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads the waits of runs that are in the history. Unlike a job, a run goes there wait by wait. */
public final class ArchivedWaits {

  private ArchivedWaits() {}

  /** Returns the names of a run's waits that are only in the history. */
  public static Set<JournalName> besides(List<Subject> current, Scope run, StoreView view) {
    Set<JournalName> names = new TreeSet<>(view.archived(SyncSpaces.syncPoints(run)));
    current.forEach(it -> names.remove(it.name()));
    return names;
  }

  public static List<Subject> read(
      Set<JournalName> names, StoreView view, Moment now, Consumer<Problem> problems) {
    List<Subject> waits = new ArrayList<>();
    for (JournalName name : names) {
      JournalHistory.Found history = new JournalHistory(view).read(name);
      history.unreadable().forEach(problems);
      history.newest().flatMap(it -> Subject.of(name, it, now)).ifPresent(waits::add);
    }
    return waits;
  }
}
