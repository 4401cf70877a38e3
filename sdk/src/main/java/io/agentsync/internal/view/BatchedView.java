package io.agentsync.internal.view;

import io.agentsync.internal.view.FetchedJournals.Fetched;
import io.agentsync.internal.view.ReadAhead.Interest;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.Listing;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One pass of reading from a server. Readers ask it for one name at a time, and it fetches many
 * names with each request. An unreadable name fails only its own read. Every answer was true at
 * some time after the view was created or {@linkplain #refresh refreshed}.
 *
 * <p>A {@linkplain #whole whole} view lists all runs and all sessions with one request each, and
 * fetches names that were not announced together with their neighbors.
 */
final class BatchedView extends ServerView {

  private final boolean listsAll;
  private final boolean withHistory;
  private ReadAhead ahead;
  private @Nullable Map<String, SessionInfo> sessions;

  BatchedView(JournalStore store, PassFocus focus, boolean listsAll, boolean withHistory) {
    super(store, focus);
    this.listsAll = listsAll;
    this.withHistory = withHistory;
    this.ahead = new ReadAhead(store, focus, listsAll, withHistory);
  }

  @Override
  public StoreView fresh() {
    return new ServerView(store, focus);
  }

  @Override
  public void refresh() {
    ahead = new ReadAhead(store, focus, listsAll, withHistory);
    sessions = null;
  }

  @Override
  public StoreView prefetch(Collection<JournalName> names) {
    ahead.expect(names);
    return this;
  }

  @Override
  public StoreView whole() {
    return listsAll ? this : super.whole();
  }

  @Override
  public StoreView whole(Collection<Space> spaces) {
    return listsAll ? this : super.whole(spaces);
  }

  @Override
  public StoreView around(Collection<Space> spaces) {
    return listsAll ? this : super.around(spaces);
  }

  @Override
  public boolean isThreadSafe() {
    return false;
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
    Catalog catalog = ahead.catalog(space).orElse(null);
    // One request reads the tombstones of one space, without the journals beside them.
    if (catalog == null || catalog.hasOneSpace()) {
      return store.readTombstones(space, names);
    }
    Map<JournalName, byte[]> found = new HashMap<>();
    names.forEach(name -> tombstone(name).ifPresent(bytes -> found.put(name, bytes)));
    return found;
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
  public List<Space> spaces(String kind) {
    return ahead.catalogOfAll(kind).map(Catalog::spaces).orElseGet(() -> store.spaces(kind));
  }

  @Override
  public List<Space> spaces(String kind, Set<String> skipped) {
    return spaces(kind);
  }

  @Override
  public List<Space> spacesInUse(String kind) {
    return ahead.catalogInUse(kind).map(Catalog::spaces).orElseGet(() -> store.spacesInUse(kind));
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
        .catalog(space)
        .map(catalog -> catalog.in(space, wanted).sorted().toList())
        .orElseGet(otherwise);
  }

  @Override
  public List<JournalName> newestFirst(Space space, List<JournalName> names) {
    Set<JournalName> wanted = Set.copyOf(names);
    return ahead
        .catalog(space)
        .map(catalog -> catalog.in(space, it -> wanted.contains(it.name())).toList())
        .orElseGet(() -> store.newestFirst(space, names));
  }

  @Override
  public long[] versions(Space space, List<JournalName> names) {
    return ahead
        .catalog(space)
        .map(catalog -> names.stream().mapToLong(catalog::version).toArray())
        .orElseGet(() -> store.versions(space, names));
  }

  @Override
  public Map<JournalName, Long> versionsOf(Collection<JournalName> names) {
    Map<JournalName, Long> versions = new HashMap<>();
    for (JournalName name : names) {
      Optional<Catalog> catalog = ahead.catalog(name.space());
      if (catalog.isEmpty()) {
        return store.versionsOf(names);
      }
      versions.put(name, catalog.get().version(name));
    }
    return versions;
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
