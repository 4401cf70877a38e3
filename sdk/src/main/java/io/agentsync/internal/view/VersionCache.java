package io.agentsync.internal.view;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps what was read from journals for as long as their {@linkplain JournalStore#versionsOf
 * versions} stay the same, and reads the changed ones together. This class is thread-safe, and
 * holds no lock while it reads.
 *
 * @param <T> what a journal is reduced to. Threads share it, so it must not be modified.
 */
public final class VersionCache<T> {

  private record Cached<T>(long version, T value) {}

  private final Function<List<JournalName>, StoreView> view;
  private final BiFunction<StoreView, JournalName, T> reader;
  private final Map<JournalName, Cached<T>> cached = RecentlyUsed.map();

  /**
   * Creates an empty cache.
   *
   * @param view returns a fresh view for the given names
   * @param reader reads one name from that view
   */
  public VersionCache(
      Function<List<JournalName>, StoreView> view, BiFunction<StoreView, JournalName, T> reader) {
    this.view = view;
    this.reader = reader;
  }

  /**
   * Returns a result for each name. The result of an unreadable name throws a {@link
   * StoreException}.
   *
   * @param versions were found before this call. A name without a version is always read.
   * @throws StoreUnreachableException if the store does not respond
   */
  public Map<JournalName, Supplier<T>> read(
      Collection<JournalName> names, Map<JournalName, Long> versions) {
    Map<JournalName, Supplier<T>> results = new HashMap<>();
    List<JournalName> changed = new ArrayList<>();
    for (JournalName name : names) {
      Cached<T> known = cached.get(name);
      Long version = versions.get(name);
      if (known != null && version != null && known.version() == version) {
        results.put(name, known::value);
      } else {
        changed.add(name);
      }
    }
    StoreView batch = view.apply(changed);
    for (JournalName name : changed) {
      try {
        T value = reader.apply(batch, name);
        results.put(name, () -> value);
        Long version = versions.get(name);
        if (version != null) {
          cached.put(name, new Cached<>(version, value));
        }
      } catch (StoreUnreachableException e) {
        throw e;
      } catch (StoreException e) {
        results.put(name, failing(e));
      }
    }
    return results;
  }

  /** Returns the result of a name that could not be read. */
  public static <T> Supplier<T> failing(StoreException reason) {
    return () -> {
      throw reason;
    };
  }
}
