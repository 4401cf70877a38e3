package io.agentsync.internal.session.watch;

import io.agentsync.journal.JournalName;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The listeners for the causes of a session's waits, and how those causes describe the store. This
 * class is thread-safe.
 */
public final class CauseListeners {

  private final CopyOnWriteArrayList<ToldCauses> listeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable Supplier<String> storeDescription;

  /** Adds the listeners that are not here yet. */
  public void addAll(List<ToldCauses> more) {
    listeners.addAllAbsent(more);
  }

  public void remove(ToldCauses listener) {
    listeners.remove(listener);
  }

  List<ToldCauses> at(JournalName point) {
    return listeners.stream().filter(each -> each.isAt(point)).toList();
  }

  public void describeStoreAs(Supplier<String> description) {
    storeDescription = description;
  }

  @Nullable Supplier<String> storeDescription() {
    return storeDescription;
  }
}
