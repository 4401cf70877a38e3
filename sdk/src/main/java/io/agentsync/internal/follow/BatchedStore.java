package io.agentsync.internal.follow;

import io.agentsync.internal.follow.FetchedJournals.Fetched;
import io.agentsync.internal.follow.ReadAhead.Interest;
import io.agentsync.journal.Contents;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Listing;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a remote store for one pass of reading. Readers ask it for one name at a
 * time, and it fetches many names with each request. An unreadable name fails only its own read.
 *
 * <p>Every answer was true at some time after the view was created or {@linkplain #refresh
 * refreshed}. A read that has to confirm an earlier one (SP-22) therefore needs a {@linkplain
 * #fresh fresh} view.
 *
 * <p>A store on one machine gains nothing from batches, so the factory methods return it unchanged.
 * This class is not thread-safe.
 */
public final class BatchedStore extends ReadOnlyView {

  private final boolean listsAll;
  private final boolean withHistory;
  private ReadAhead ahead;
  private @Nullable Map<String, SessionInfo> sessions;

  private BatchedStore(JournalStore store, boolean listsAll, boolean withHistory) {
    super(source(store));
    this.listsAll = listsAll;
    this.withHistory = withHistory;
    this.ahead = new ReadAhead(this.store, listsAll, withHistory);
  }

  /** Returns whether reading a store in batches saves time. */
  public static boolean paysOff(JournalStore store) {
    return !store.onOneMachine();
  }

  /**
   * Returns a view that fetches the given names together when the first of them is read. If the
   * store is such a view already, announces the names to it and returns it.
   */
  public static JournalStore of(JournalStore store, Collection<JournalName> names) {
    return store instanceof BatchedStore view ? view.expecting(names) : fresh(store, names);
  }

  /** Like {@link #of}, but never answers from what an existing view has fetched. */
  public static JournalStore fresh(JournalStore store, Collection<JournalName> names) {
    return paysOff(store) ? new BatchedStore(store, false, false).expecting(names) : store;
  }

  /** Like {@link #fresh}, for a caller that also reads all archived journals of the names. */
  public static JournalStore withHistory(JournalStore store, Collection<JournalName> names) {
    return paysOff(store) ? new BatchedStore(store, false, true).expecting(names) : store;
  }

  /**
   * Returns a view for reading much of a store. It lists all runs and all sessions with one request
   * each, and fetches names that were not announced together with their neighbors. If the store is
   * such a view already, returns it.
   */
  public static JournalStore ofAll(JournalStore store) {
    return !paysOff(store) || (store instanceof BatchedStore view && view.listsAll)
        ? store
        : new BatchedStore(store, true, false);
  }

  /** Like {@link #ofAll}, but always a new view, which also fetches the archived journals. */
  public static JournalStore ofAllWithHistory(JournalStore store) {
    return paysOff(store) ? new BatchedStore(store, true, true) : store;
  }

  /** Makes a view forget what it has fetched. Does nothing to any other store. */
  public static void refresh(JournalStore store) {
    if (store instanceof BatchedStore view) {
      view.ahead = new ReadAhead(view.store, view.listsAll, view.withHistory);
      view.sessions = null;
    }
  }

  /** Returns the store behind a view, or the given store if it is not a view. */
  public static JournalStore source(JournalStore store) {
    return store instanceof BatchedStore view ? view.store : store;
  }

  private BatchedStore expecting(Collection<JournalName> names) {
    ahead.expect(names);
    return this;
  }

  @Override
  public Optional<Journal> open(JournalName name) {
    Optional<Fetched> found = ahead.find(name, Interest.JOURNAL);
    return found.isEmpty() ? store.open(name) : found.get().journal().map(it -> it.open(true));
  }

  @Override
  public Optional<byte[]> tombstone(JournalName name) {
    Optional<Fetched> found = ahead.find(name, Interest.TOMBSTONE);
    return found.isEmpty() ? store.tombstone(name) : found.get().tombstone();
  }

  @Override
  public Map<JournalName, byte[]> readTombstones(Space space, List<JournalName> names) {
    Catalog catalog = ahead.catalog(space.kind()).orElse(null);
    // One request reads the tombstones of one space, without the journals beside them.
    return catalog == null || catalog.hasOneSpace()
        ? store.readTombstones(space, names)
        : super.readTombstones(space, names);
  }

  @Override
  public void history(JournalName name, Consumer<Journal> reader) {
    ahead
        .history(name)
        .ifPresentOrElse(all -> passOn(all, reader), () -> store.history(name, reader));
  }

  /** Fetches nothing ahead: rotated journals are long, and only the newest ones are wanted. */
  @Override
  public void history(JournalName name, int newest, Consumer<Journal> reader) {
    ahead
        .fetchedHistory(name)
        .map(all -> all.subList(Math.max(0, all.size() - newest), all.size()))
        .ifPresentOrElse(last -> passOn(last, reader), () -> store.history(name, newest, reader));
  }

  private static void passOn(List<JournalCopy> history, Consumer<Journal> reader) {
    history.forEach(journal -> reader.accept(journal.open(false)));
  }

  @Override
  public void readAll(List<JournalName> names, boolean history, Consumer<Contents> reader) {
    ahead.expect(names);
    super.readAll(names, history, reader);
  }

  @Override
  public Optional<List<Listing>> listAll(String kind) {
    return listsAll ? ahead.catalog(kind).map(Catalog::all) : store.listAll(kind);
  }

  @Override
  public List<Space> spaces(String kind) {
    return ahead.catalog(kind).map(Catalog::spaces).orElseGet(() -> store.spaces(kind));
  }

  @Override
  public List<JournalName> list(Space space) {
    return listed(space, Listing::hasJournal, () -> store.list(space));
  }

  @Override
  public List<JournalName> list(Space space, Consumer<Problem> strays) {
    return listed(space, Listing::hasJournal, () -> store.list(space, strays));
  }

  @Override
  public List<JournalName> archived(Space space) {
    return listed(space, Listing::hasHistory, () -> store.archived(space));
  }

  @Override
  public List<JournalName> tombstones(Space space) {
    return listed(space, Listing::hasTombstone, () -> store.tombstones(space));
  }

  private List<JournalName> listed(
      Space space, Predicate<Listing> wanted, Supplier<List<JournalName>> otherwise) {
    return ahead
        .catalog(space.kind())
        .map(catalog -> catalog.in(space, wanted).sorted().toList())
        .orElseGet(otherwise);
  }

  @Override
  public List<JournalName> newestFirst(Space space, List<JournalName> names) {
    Set<JournalName> wanted = Set.copyOf(names);
    return ahead
        .catalog(space.kind())
        .map(catalog -> catalog.in(space, it -> wanted.contains(it.name())).toList())
        .orElseGet(() -> store.newestFirst(space, names));
  }

  @Override
  public long[] versions(Space space, List<JournalName> names) {
    return ahead
        .catalog(space.kind())
        .map(catalog -> names.stream().mapToLong(catalog::version).toArray())
        .orElseGet(() -> store.versions(space, names));
  }

  @Override
  public Map<JournalName, Long> versionsOf(Collection<JournalName> names) {
    Map<JournalName, Long> versions = new HashMap<>();
    for (JournalName name : names) {
      Optional<Catalog> catalog = ahead.catalog(name.space().kind());
      if (catalog.isEmpty()) {
        return store.versionsOf(names);
      }
      versions.put(name, catalog.get().version(name));
    }
    return versions;
  }

  @Override
  public OptionalLong version(String kind) {
    return store.version(kind);
  }

  @Override
  public List<SessionInfo> sessions() {
    return listsAll ? List.copyOf(sessionsById().values()) : store.sessions();
  }

  @Override
  public Life probe(String session) {
    return listsAll
        ? Optional.ofNullable(sessionsById().get(session))
            .map(SessionInfo::life)
            .orElse(Life.UNKNOWN)
        : store.probe(session);
  }

  private Map<String, SessionInfo> sessionsById() {
    if (sessions == null) {
      Map<String, SessionInfo> all = new LinkedHashMap<>();
      store.sessions().forEach(session -> all.put(session.id(), session));
      sessions = all;
    }
    return sessions;
  }
}
