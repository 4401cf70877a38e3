package io.agentsync.internal.view;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The view of a store on a server, which starts a {@link BatchedView} for each pass of reading. */
sealed class ServerView extends StoreView permits BatchedView {

  /** The jobs that a whole view lists together; empty for all. */
  final Optional<Set<String>> focus;

  ServerView(JournalStore store, Optional<Set<String>> focus) {
    super(store);
    this.focus = focus;
  }

  @Override
  public StoreView focusedOn(Set<String> jobs) {
    return new ServerView(store, Optional.of(Set.copyOf(jobs)));
  }

  @Override
  public StoreView prefetch(Collection<JournalName> names) {
    return new BatchedView(store, focus, /* listsAll= */ false, /* withHistory= */ false)
        .prefetch(names);
  }

  @Override
  public StoreView prefetchWithHistory(Collection<JournalName> names) {
    return new BatchedView(store, focus, /* listsAll= */ false, /* withHistory= */ true)
        .prefetch(names);
  }

  @Override
  public StoreView whole() {
    return new BatchedView(store, focus, /* listsAll= */ true, /* withHistory= */ false);
  }

  @Override
  public StoreView wholeWithHistory() {
    return new BatchedView(store, focus, /* listsAll= */ true, /* withHistory= */ true);
  }

  @Override
  public <T> Optional<T> readAhead(Supplier<T> read) {
    return Optional.of(read.get());
  }

  @Override
  public int groupSize(int most) {
    return most;
  }

  @Override
  public Map<JournalName, Long> freshVersions(List<JournalName> names) {
    return store.versionsOf(names);
  }
}
