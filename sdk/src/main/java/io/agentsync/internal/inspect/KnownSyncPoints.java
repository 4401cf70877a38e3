package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Remembers sync points until their journals change, so that a store that is read repeatedly costs
 * little. Gives them up if memory is short. This class is not thread-safe.
 */
final class KnownSyncPoints {

  /** The number of sync points that are worth a file. */
  private static final int MANY = 1_000;

  private final Map<Space, SoftReference<List<Known>>> memory = RecentlyUsed.map();
  @Nullable SavedSyncPoints saved;

  /** A sync point, and the version of its journal. */
  record Known(long version, Subject subject) {}

  /**
   * What has to be read of a space.
   *
   * @param unread the sync points that are not known, or have changed
   * @param strays what looks like a journal but is not one
   * @param finish takes those sync points and the time, and returns all in the order of their names
   */
  record Update(
      Space space,
      List<JournalName> unread,
      List<Problem> strays,
      BiFunction<List<Subject>, Moment, List<Subject>> finish) {}

  /** Makes even the first read of a space worth remembering. */
  void expectRereads(Space space) {
    memory.putIfAbsent(space, new SoftReference<>(null));
  }

  /**
   * Lists a space, and finds out which of its sync points have to be read.
   *
   * @param whole whether to read those again of which a file keeps only the status
   */
  Update update(StoreView store, Space space, boolean whole) {
    List<Problem> strays = new ArrayList<>();
    List<JournalName> names =
        new SyncPointReader(store).withRotated(space, store.list(space, strays::add));
    SavedSyncPoints file = names.size() < MANY ? null : saved;
    SoftReference<List<Known>> last = memory.putIfAbsent(space, new SoftReference<>(null));
    // Most callers never ask again, but the listing of a remote store includes the versions.
    long[] versions =
        last == null && file == null
            ? store.readAhead(() -> store.versions(space, names)).orElse(new long[0])
            : store.versions(space, names);
    if (versions.length == 0) {
      return new Update(space, names, strays, (read, now) -> read);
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
    return new Update(
        space,
        List.copyOf(changed.keySet()),
        strays,
        (read, now) -> {
          read.forEach(
              it -> current.add(new Known(Objects.requireNonNull(changed.get(it.name())), it)));
          remember(space, current, read, file);
          return current.stream().map(point -> point.subject().at(now)).toList();
        });
  }

  private void remember(
      Space space, List<Known> current, List<Subject> read, @Nullable SavedSyncPoints file) {
    current.sort(Comparator.comparing(point -> point.subject().name()));
    memory.put(space, new SoftReference<>(current));
    if (file != null && read.stream().filter(SavedSyncPoints::fits).count() >= MANY) {
      file.replace(space, current);
    }
  }
}
