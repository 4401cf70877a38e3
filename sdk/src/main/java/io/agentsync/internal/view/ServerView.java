package io.agentsync.internal.view;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The view of a store on a server, which starts a {@link BatchedView} for each pass of reading. */
sealed class ServerView extends StoreView permits BatchedView {

  final PassFocus focus;

  ServerView(JournalStore store, PassFocus focus) {
    super(store);
    this.focus = focus;
  }

  @Override
  public StoreView focusedOn(Set<String> jobs) {
    return new ServerView(store, new PassFocus(Optional.of(Set.copyOf(jobs)), Optional.empty()));
  }

  @Override
  public StoreView around(Collection<Space> spaces) {
    // The names of jobs count too, since an agent may confuse a job with a run.
    Set<String> runs = spaces.stream().flatMap(it -> it.run().stream()).collect(Collectors.toSet());
    return new ServerView(
        store, new PassFocus(Optional.of(SyncSpaces.jobsOf(spaces)), Optional.of(runs)));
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
