package io.agentsync.internal.inspect;

import io.agentsync.internal.follow.BatchedStore;
import io.agentsync.journal.JournalStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Divides work into groups that share their requests to a remote store. */
final class Groups {

  private Groups() {}

  /** Returns groups of the given size, or groups of one if the store is on this machine. */
  static <T> List<List<T>> of(JournalStore store, Collection<T> items, int size) {
    List<T> all = List.copyOf(items);
    int step = BatchedStore.paysOff(store) ? size : 1;
    List<List<T>> groups = new ArrayList<>();
    for (int from = 0; from < all.size(); from += step) {
      groups.add(all.subList(from, Math.min(all.size(), from + step)));
    }
    return groups;
  }
}
