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

/** The view of a store on this machine, which gains nothing from batches. */
sealed class DirectView extends StoreView permits CopyView {

  DirectView(JournalStore store) {
    super(store);
  }

  @Override
  public StoreView prefetch(Collection<JournalName> names) {
    return this;
  }

  @Override
  public StoreView prefetchWithHistory(Collection<JournalName> names) {
    return this;
  }

  @Override
  public StoreView focusedOn(Set<String> jobs) {
    return this;
  }

  @Override
  public StoreView around(Collection<Space> spaces) {
    return this;
  }

  @Override
  public StoreView whole() {
    return this;
  }

  @Override
  public StoreView wholeWithHistory() {
    return this;
  }

  @Override
  public <T> Optional<T> readAhead(Supplier<T> read) {
    return Optional.empty();
  }

  @Override
  public int groupSize(int most) {
    return 1;
  }

  @Override
  public Map<JournalName, Long> freshVersions(List<JournalName> names) {
    return listedVersions(names);
  }
}
