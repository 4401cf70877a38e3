package io.agentsync.zookeeper;

import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.PrunedHistory;
import io.agentsync.journal.Space;
import io.agentsync.journal.StoreCheckup;
import io.agentsync.model.Check;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.zookeeper.ZnodeRequest.Znode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A store in one namespace of a ZooKeeper ensemble. It delegates each call to the class responsible
 * for it.
 */
final class ZooKeeperStore implements JournalStore, StoreCheckup {

  private final EnsembleLocation location;
  private final ClientSettings settings;
  private final ZnodePaths paths;
  private final EnsembleClient client;
  private final Znodes znodes;
  private final StoreFormat format;
  private final CurrentJournals journals;
  private final ArchivedJournals archive;
  private final ZnodePruning pruning;
  private final ZooKeeperLocks locks;
  private final ZooKeeperSessions sessions;

  private ZooKeeperStore(
      EnsembleLocation location,
      ClientSettings settings,
      EnsembleClient client,
      ZooKeeperSessions sessions) {
    this.location = location;
    this.settings = settings;
    this.paths = new ZnodePaths(location.root());
    this.client = client;
    this.znodes = new Znodes(client);
    this.format = new StoreFormat(znodes, paths);
    this.journals = new CurrentJournals(znodes, paths, this::renewExpiredSessions);
    this.archive = new ArchivedJournals(znodes, paths, journals);
    this.pruning = new ZnodePruning(znodes, paths, archive);
    this.locks = new ZooKeeperLocks(znodes, paths);
    this.sessions = sessions;
    client.addConnectionListener(locks::releaseLeftovers);
  }

  static ZooKeeperStore open(EnsembleLocation location, ClientSettings settings) {
    EnsembleClient client = new EnsembleClient(location, settings);
    ZooKeeperSessions sessions =
        new ZooKeeperSessions(new Znodes(client), new ZnodePaths(location.root()));
    ZooKeeperStore store = new ZooKeeperStore(location, settings, client, sessions);
    client.addConnectionListener(store::renewExpiredSessions);
    return store;
  }

  /** Asks the client of this store first, which may have the short timeout. */
  private void renewExpiredSessions() {
    sessions.renewExpired(client.sessionId());
  }

  /** Shares connection and sessions with this store. */
  @Override
  public JournalStore withShortTimeout() {
    return new ZooKeeperStore(location, settings, client.withShortTimeout(), sessions);
  }

  @Override
  public String location() {
    return location.toString();
  }

  @Override
  public boolean exists() {
    return format.exists();
  }

  @Override
  public boolean locationExists() {
    return znodes.read(paths.root()).isPresent();
  }

  /** An ensemble confirms a record when it is on the disks of its majority. */
  @Override
  public Durability durability() {
    return Durability.POWER;
  }

  @Override
  public Optional<Journal> open(JournalName name) {
    return journals.open(name).map(Journal.class::cast);
  }

  @Override
  public Journal create(JournalName name) {
    format.create();
    return journals.create(name);
  }

  @Override
  public List<JournalName> list(Space space) {
    return names(space, paths.currentJournals(space));
  }

  @Override
  public List<Space> spaces(String kind) {
    List<Space> all = new ArrayList<>(List.of(Space.of(kind)));
    for (String run : znodes.children(paths.runs())) {
      ZnodePaths.decode(run).ifPresent(id -> all.add(new Space(kind, Optional.of(id))));
    }
    Map<String, List<String>> found =
        znodes.childrenOfAll(all.stream().flatMap(this::contentsOf).toList());
    return all.stream()
        .filter(
            space ->
                contentsOf(space).anyMatch(path -> !found.getOrDefault(path, List.of()).isEmpty()))
        .sorted()
        .toList();
  }

  private Stream<String> contentsOf(Space space) {
    return Stream.of(paths.currentJournals(space), paths.histories(space), paths.tombstones(space));
  }

  @Override
  public void remove(Journal journal, byte[] tombstone) {
    archive.remove(journal, tombstone);
  }

  @Override
  public void history(JournalName name, Consumer<Journal> reader) {
    history(name, Integer.MAX_VALUE, reader);
  }

  @Override
  public void history(JournalName name, int newest, Consumer<Journal> reader) {
    archive.history(name, newest, reader);
  }

  @Override
  public List<JournalName> archived(Space space) {
    return archive.names(space);
  }

  @Override
  public Optional<byte[]> tombstone(JournalName name) {
    return znodes.read(paths.tombstone(name)).map(Znode::data);
  }

  @Override
  public List<JournalName> tombstones(Space space) {
    return names(space, paths.tombstones(space));
  }

  @Override
  public Map<JournalName, byte[]> readTombstones(Space space, List<JournalName> names) {
    Map<String, Znode> read = znodes.readAll(names.stream().map(paths::tombstone).toList());
    Map<JournalName, byte[]> found = new HashMap<>();
    for (JournalName name : names) {
      Znode tombstone = read.get(paths.tombstone(name));
      if (tombstone != null) {
        found.put(name, tombstone.data());
      }
    }
    return found;
  }

  @Override
  public void deleteTombstone(JournalName name) {
    znodes.delete(paths.tombstone(name));
  }

  private List<JournalName> names(Space space, String path) {
    return znodes.children(path).stream()
        .flatMap(name -> ZnodePaths.decode(name).stream())
        .map(space::journal)
        .sorted()
        .toList();
  }

  @Override
  public StoreLock lock(String purpose, Duration maxWait) {
    format.create();
    return locks.take(purpose, maxWait);
  }

  @Override
  public Session openSession(Moment began) {
    format.create();
    return sessions.open(began);
  }

  @Override
  public List<SessionInfo> sessions() {
    return sessions.list();
  }

  @Override
  public Life probe(String session) {
    return sessions.probe(session);
  }

  @Override
  public List<byte[]> notes(String session) {
    return sessions.notes(session);
  }

  @Override
  public void deleteSession(String session) {
    sessions.delete(session);
  }

  @Override
  public Notifier notifier(Session session) {
    return new ZooKeeperNotifier(client.withShortTimeout(), paths, session);
  }

  @Override
  public PrunedHistory prune(Duration age, Predicate<Space> where, boolean dryRun) {
    return format.exists()
        ? pruning.pruneHistory(age, where, dryRun)
        : new PrunedHistory(List.of(), List.of());
  }

  /** Deletes empty runs only: what dead processes left is ephemeral. */
  @Override
  public List<String> deleteLeftovers(Duration age) {
    pruning.deleteEmptyRuns();
    return List.of();
  }

  @Override
  public List<Check> checkUp() {
    return new EnsembleCheckup(location, settings, znodes, paths).run();
  }

  @Override
  public void close() {
    client.close();
  }
}
