package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Remembers sync points until their journals change, so that a store that is read repeatedly costs
 * little. Gives them up if memory is short. This class is not thread-safe.
 */
final class KnownSyncPoints {

  /** The number of sync points that are worth a file. */
  private static final int MANY = 1_000;

  private final JournalStore store;
  private final Map<Space, SoftReference<List<Known>>> memory = new HashMap<>();
  @Nullable SavedSyncPoints saved;

  /** A sync point, and the version of its journal. */
  record Known(long version, Subject subject) {}

  KnownSyncPoints(JournalStore store) {
    this.store = store;
  }

  /**
   * Returns the sync points of a space, in the order of their names.
   *
   * @param whole whether to read those again of which a file keeps only the status
   * @param strays receives what looks like a journal but is not one
   * @param read reads those that are not known, or have changed
   */
  List<Subject> read(
      Space space,
      boolean whole,
      Moment now,
      Consumer<Problem> strays,
      Function<List<JournalName>, List<Subject>> read) {
    List<JournalName> names =
        new SyncPointReader(store).withRotated(space, store.list(space, strays));
    SavedSyncPoints file = names.size() < MANY ? null : saved;
    SoftReference<List<Known>> last = memory.putIfAbsent(space, new SoftReference<>(null));
    // Most callers never ask again.
    long[] versions = last == null && file == null ? new long[0] : store.versions(space, names);
    if (versions.length == 0) {
      return read.apply(names);
    }
    List<Known> before = last == null ? null : last.get();
    if (before == null) {
      before = file == null ? List.of() : file.read(space);
    }
    List<Known> current = new ArrayList<>(names.size());
    Map<JournalName, Long> changed = new LinkedHashMap<>();
    int next = 0;
    for (int i = 0; i < versions.length; i++) {
      JournalName name = names.get(i);
      while (next < before.size() && before.get(next).subject().name().compareTo(name) < 0) {
        next++;
      }
      Known point = next < before.size() ? before.get(next) : null;
      if (point != null
          && point.version() == versions[i]
          && point.subject().name().equals(name)
          && !(whole && point.subject().newest().isEmpty())) {
        current.add(point);
      } else {
        changed.put(name, versions[i]);
      }
    }
    int worthSaving = 0;
    for (Subject subject : read.apply(List.copyOf(changed.keySet()))) {
      current.add(new Known(Objects.requireNonNull(changed.get(subject.name())), subject));
      worthSaving += file != null && SavedSyncPoints.fits(subject) ? 1 : 0;
    }
    current.sort(Comparator.comparing(point -> point.subject().name()));
    memory.put(space, new SoftReference<>(current));
    if (file != null && worthSaving >= MANY) {
      file.replace(space, current);
    }
    return current.stream().map(point -> point.subject().at(now)).toList();
  }
}
