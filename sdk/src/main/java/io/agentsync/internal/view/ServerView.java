package io.agentsync.internal.view;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The view of a store on a server, which starts a {@link BatchedView} for each pass of reading. */
sealed class ServerView extends StoreView permits BatchedView {

  ServerView(JournalStore store) {
    super(store);
  }

  @Override
  public StoreView prefetch(Collection<JournalName> names) {
    return new BatchedView(store, /* listsAll= */ false, /* withHistory= */ false).prefetch(names);
  }

  @Override
  public StoreView prefetchWithHistory(Collection<JournalName> names) {
    return new BatchedView(store, /* listsAll= */ false, /* withHistory= */ true).prefetch(names);
  }

  @Override
  public StoreView whole() {
    return new BatchedView(store, /* listsAll= */ true, /* withHistory= */ false);
  }

  @Override
  public StoreView wholeWithHistory() {
    return new BatchedView(store, /* listsAll= */ true, /* withHistory= */ true);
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
