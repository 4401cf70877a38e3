package io.agentsync.internal.view;

import static io.agentsync.internal.view.SyncSpaces.GATHERS;
import static io.agentsync.internal.view.SyncSpaces.JOB_GATHERS;
import static io.agentsync.internal.view.SyncSpaces.JOB_POINTS;
import static io.agentsync.internal.view.SyncSpaces.SYNC_POINTS;
import static io.agentsync.internal.view.SyncSpaces.gather;
import static io.agentsync.internal.view.SyncSpaces.gathers;
import static io.agentsync.internal.view.SyncSpaces.syncPoint;

import io.agentsync.journal.Contents;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Listing;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A read-only view in which gathers appear among the sync points of their run. Everything that
 * lists, explains or counts waits reads through it, and so covers gathers without knowing where
 * they are kept. The records tell the two kinds apart. If both kinds use an ID, the view shows the
 * sync point (G-1). Other spaces are passed through.
 *
 * <p>This class is thread-safe.
 */
public final class CombinedStore extends ReadOnlyStore {

  /** Which names were gathers in the last {@link #listAll}, which saves asking for both kinds. */
  private volatile Map<JournalName, Boolean> listedAsGather = new ConcurrentHashMap<>();

  public CombinedStore(JournalStore store) {
    super(store);
  }

  private static boolean combines(Space space) {
    return combines(space.kind());
  }

  private static boolean combines(String kind) {
    return kind.equals(SYNC_POINTS) || kind.equals(JOB_POINTS);
  }

  private static String gathersOf(String kind) {
    return kind.equals(JOB_POINTS) ? JOB_GATHERS : GATHERS;
  }

  @Override
  public JournalStore withShortTimeout() {
    return new CombinedStore(store.withShortTimeout());
  }

  @Override
  public Optional<Journal> open(JournalName name) {
    Optional<Journal> own = store.open(name);
    if (own.isPresent() || !combines(name.space())) {
      return own;
    }
    return store.tombstone(name).isPresent() ? Optional.empty() : store.open(gather(name));
  }

  @Override
  public Optional<byte[]> tombstone(JournalName name) {
    Optional<byte[]> own = store.tombstone(name);
    return own.isPresent() || !combines(name.space())
        ? own
        : store.tombstone(gather(name)).filter(any -> !SyncSpaces.isUsed(store, name));
  }

  @Override
  public Map<JournalName, byte[]> readTombstones(Space space, List<JournalName> names) {
    Map<JournalName, byte[]> found = new HashMap<>(store.readTombstones(space, names));
    List<JournalName> rest =
        names.stream().filter(it -> !found.containsKey(it)).map(SyncSpaces::gather).toList();
    if (combines(space) && !rest.isEmpty()) {
      store
          .readTombstones(gathers(space), rest)
          .forEach((name, tombstone) -> found.put(syncPoint(name), tombstone));
    }
    return found;
  }

  @Override
  public void history(JournalName name, Consumer<Journal> reader) {
    store.history(locate(name), reader);
  }

  @Override
  public void history(JournalName name, int newest, Consumer<Journal> reader) {
    store.history(locate(name), newest, reader);
  }

  private JournalName locate(JournalName name) {
    List<JournalName> places = places(name).toList();
    return places.size() == 1 ? places.get(0) : SyncSpaces.locate(store, name);
  }

  /** Returns where a name may be kept, the sync point first. */
  private Stream<JournalName> places(JournalName name) {
    Boolean isGather = combines(name.space()) ? listedAsGather.get(name) : Boolean.FALSE;
    return isGather == null
        ? Stream.of(name, gather(name))
        : Stream.of(isGather ? gather(name) : name);
  }

  /** Passes on the names that have vanished since the last listing after all others. */
  @Override
  public void readAll(List<JournalName> names, boolean withHistory, Consumer<Contents> reader) {
    List<JournalName> asked = names.stream().flatMap(this::places).toList();
    Set<JournalName> all = new HashSet<>(asked);
    Set<JournalName> answered = new HashSet<>();
    List<JournalName> gone = new ArrayList<>();
    store.readAll(
        asked,
        withHistory,
        it -> {
          JournalName name = syncPoint(it.name());
          boolean hasOtherPlace = combines(it.name().space()) && all.contains(gather(name));
          boolean used = it.journal().isPresent() || it.tombstone().isPresent();
          if (!used && listedAsGather.remove(name) != null) {
            gone.add(name);
          } else if ((used || !hasOtherPlace) && answered.add(name)) {
            reader.accept(new Contents(name, it.journal(), it.tombstone(), it.history()));
          }
        });
    // Since the listing, the ID may have been freed and taken by the other kind.
    gone.removeAll(answered);
    if (!gone.isEmpty()) {
      readAll(gone, withHistory, reader);
    }
  }

  @Override
  public Map<JournalName, Long> versionsOf(Collection<JournalName> names) {
    Map<JournalName, Long> versions = new HashMap<>();
    store
        .versionsOf(names.stream().flatMap(this::places).toList())
        .forEach((name, version) -> versions.merge(syncPoint(name), version, Long::sum));
    return versions;
  }

  @Override
  public long[] versions(Space space, List<JournalName> names) {
    long[] versions = store.versions(space, names);
    if (versions.length > 0 && combines(space) && !store.list(gathers(space)).isEmpty()) {
      long[] more = store.versions(gathers(space), names.stream().map(SyncSpaces::gather).toList());
      for (int i = 0; i < more.length; i++) {
        versions[i] += more[i];
      }
    }
    return versions;
  }

  @Override
  public OptionalLong version(String kind) {
    OptionalLong own = store.version(kind);
    OptionalLong more =
        own.isPresent() && combines(kind) ? store.version(gathersOf(kind)) : OptionalLong.of(0);
    return own.isEmpty() || more.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(own.getAsLong() + more.getAsLong());
  }

  @Override
  public Optional<List<Listing>> listAll(String kind) {
    return listBoth(kind, store::listAll);
  }

  @Override
  public Optional<List<Listing>> listAll(String kind, Set<String> runs) {
    return listBoth(kind, each -> store.listAll(each, runs));
  }

  @Override
  public Optional<List<Listing>> listInUse(String kind, Set<String> runs) {
    return listBoth(kind, each -> store.listInUse(each, runs));
  }

  private Optional<List<Listing>> listBoth(
      String kind, Function<String, Optional<List<Listing>>> list) {
    Optional<List<Listing>> own = list.apply(kind);
    if (own.isEmpty() || !combines(kind)) {
      return own;
    }
    Map<JournalName, Boolean> kinds = new ConcurrentHashMap<>(listedAsGather);
    kinds.keySet().removeIf(name -> name.space().kind().equals(kind));
    own.get().forEach(it -> kinds.put(it.name(), false));
    List<Listing> more = new ArrayList<>();
    for (Listing it : list.apply(gathersOf(kind)).orElse(List.of())) {
      JournalName name = syncPoint(it.name());
      if (kinds.putIfAbsent(name, true) == null) {
        more.add(
            new Listing(name, it.hasJournal(), it.hasTombstone(), it.hasHistory(), it.version()));
      }
    }
    listedAsGather = kinds;
    return Optional.of(inTurns(own.get(), more));
  }

  @Override
  public List<JournalName> newestFirst(Space space, List<JournalName> names) {
    Set<JournalName> gathers = combines(space) ? Set.copyOf(store.list(gathers(space))) : Set.of();
    if (gathers.isEmpty()) {
      return store.newestFirst(space, names);
    }
    List<JournalName> own = names.stream().filter(it -> !gathers.contains(gather(it))).toList();
    List<JournalName> more =
        names.stream().map(SyncSpaces::gather).filter(gathers::contains).toList();
    return inTurns(
        store.newestFirst(space, own),
        store.newestFirst(gathers(space), more).stream().map(SyncSpaces::syncPoint).toList());
  }

  /** Engines do not reveal when a journal changed, so the newest of both kinds take turns. */
  private static <T> List<T> inTurns(List<T> one, List<T> other) {
    List<T> all = new ArrayList<>();
    for (int i = 0; i < Math.max(one.size(), other.size()); i++) {
      for (List<T> list : List.of(one, other)) {
        if (i < list.size()) {
          all.add(list.get(i));
        }
      }
    }
    return all;
  }

  @Override
  public List<Space> spaces(String kind) {
    return spaces(kind, Set.of());
  }

  @Override
  public List<Space> spaces(String kind, Set<String> skipped) {
    return spacesOfBoth(kind, each -> store.spaces(each, skipped));
  }

  @Override
  public List<Space> spacesInUse(String kind) {
    return spacesOfBoth(kind, store::spacesInUse);
  }

  private static List<Space> spacesOfBoth(String kind, Function<String, List<Space>> spaces) {
    List<Space> own = spaces.apply(kind);
    return combines(kind)
        ? union(own, spaces.apply(gathersOf(kind)).stream().map(SyncSpaces::syncPoints).toList())
        : own;
  }

  @Override
  public List<String> lastIds(Space space, int most) {
    return combines(space) ? super.lastIds(space, most) : store.lastIds(space, most);
  }

  @Override
  public List<JournalName> list(Space space) {
    return both(space, store::list);
  }

  @Override
  public List<JournalName> list(Space space, Consumer<Problem> strays) {
    return both(space, each -> store.list(each, strays));
  }

  @Override
  public List<JournalName> archived(Space space) {
    return both(space, store::archived);
  }

  @Override
  public List<JournalName> tombstones(Space space) {
    return both(space, store::tombstones);
  }

  private static List<JournalName> both(Space space, Function<Space, List<JournalName>> list) {
    List<JournalName> own = list.apply(space);
    return combines(space)
        ? union(own, list.apply(gathers(space)).stream().map(SyncSpaces::syncPoint).toList())
        : own;
  }

  private static <T extends Comparable<T>> List<T> union(List<T> sorted, List<T> more) {
    return more.isEmpty()
        ? sorted
        : Stream.concat(sorted.stream(), more.stream()).distinct().sorted().toList();
  }
}
