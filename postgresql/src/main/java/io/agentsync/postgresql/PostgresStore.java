package io.agentsync.postgresql;

import io.agentsync.internal.engine.OldJournal;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.PrunedHistory;
import io.agentsync.journal.Retention;
import io.agentsync.journal.Space;
import io.agentsync.journal.StoreCheckup;
import io.agentsync.model.Check;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.postgresql.Database.Work;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A store in one PostgreSQL schema. All stores that a process opens at the same location share two
 * connections.
 */
final class PostgresStore implements JournalStore, StoreCheckup {

  private static final Map<DatabaseLocation, Shared> OPEN = new HashMap<>();
  private static final String IN_SPACE = " WHERE kind = ? AND run = ?";
  private static final String NAMED = IN_SPACE + " AND name = ?";
  private static final String CURRENT = " AND archived IS NULL";
  private static final String ARCHIVED = " AND archived IS NOT NULL";

  private static final DatabaseConnection.Row<Long> NUMBER = row -> row.getLong(1);

  private static final String CREATE =
      """
      INSERT INTO journal (id, kind, run, name) VALUES (?, ?, ?, ?)
      ON CONFLICT (kind, run, name) WHERE archived IS NULL DO UPDATE SET changed = now() RETURNING id
      """;

  /** A number for each name, which changes with its current journal or its tombstone. */
  private static final String VERSIONS =
      """
      SELECT coalesce((SELECT id # length FROM journal%1$s AND archived IS NULL), 0)
        # coalesce((SELECT hashtextextended(encode(bytes, 'hex'), 0) FROM tombstone%1$s), 0)
      FROM unnest(?) WITH ORDINALITY AS asked (wanted, place) ORDER BY place
      """
          .formatted(IN_SPACE + " AND name = wanted");

  private static final String REMOVE =
      """
      WITH removed AS (
        UPDATE journal SET archived = now() WHERE id = ? AND archived IS NULL RETURNING *)
      INSERT INTO tombstone SELECT kind, run, name, ? FROM removed
      ON CONFLICT (kind, run, name) DO UPDATE SET bytes = excluded.bytes
      """;

  /**
   * Selects the archived journals of a name that exceed the 64 MiB limit, but never the newest one.
   */
  private static final String TOO_MANY =
      "SELECT id FROM (SELECT id, length, sum(length) OVER (ORDER BY number DESC) FROM journal"
          + NAMED
          + ARCHIVED
          + ") newer WHERE sum > greatest(length, 64 << 20)";

  private static final class Shared {
    final Database database;
    final Schema schema;
    final PostgresSessions sessions;
    final PostgresLocks locks;
    final Set<PostgresStore> users = new HashSet<>();

    Shared(DatabaseLocation location) {
      database = new Database(location);
      schema = new Schema(location);
      sessions = new PostgresSessions(database);
      locks = new PostgresLocks(database);
    }
  }

  private final Shared shared;
  private final Duration maxWait;

  private PostgresStore(Shared shared, Duration maxWait) {
    this.shared = shared;
    this.maxWait = maxWait;
  }

  static PostgresStore open(DatabaseLocation location) {
    synchronized (OPEN) {
      PostgresStore store =
          new PostgresStore(OPEN.computeIfAbsent(location, Shared::new), location.connectTimeout());
      store.shared.users.add(store);
      return store;
    }
  }

  @Override
  public Optional<Journal> open(JournalName name) {
    return query("SELECT id FROM journal" + NAMED + CURRENT, NUMBER, key(name)).stream()
        .findFirst()
        .map(id -> new PostgresJournal(this, name, id));
  }

  <T> T call(Work<T> work) {
    return shared.database.call(maxWait, work);
  }

  void send(Work<?> work) {
    shared.database.send(work);
  }

  /** Runs a write, after creating the tables and replacing expired sessions if necessary. */
  <T> T write(Work<T> work) {
    return call(
        connection -> {
          shared.schema.create(connection);
          shared.sessions.renew(connection);
          return work.run(connection);
        });
  }

  /** Runs a query, or returns an empty list if the store has not been created. */
  private <T> List<T> find(Work<List<T>> work) {
    return call(connection -> shared.schema.exists(connection) ? work.run(connection) : List.of());
  }

  private <T> List<T> query(String sql, DatabaseConnection.Row<T> reader, Object... values) {
    return find(connection -> connection.query(sql, reader, values));
  }

  private void change(String sql, Object... values) {
    Work<List<Boolean>> guarded =
        connection ->
            shared.locks.anyLost(connection)
                ? List.of(false)
                : connection.query(sql, row -> true, values);
    if (find(guarded).contains(false)) {
      throw new StoreUnreachableException(
          location(),
          "the connection was lost, which released a lock that this operation needs. Try again",
          null);
    }
  }

  ReconnectingLivenessConnection liveness() {
    return shared.sessions.liveness;
  }

  private static Object[] key(JournalName name) {
    return new Object[] {name.space().kind(), name.space().run().orElse(""), name.id()};
  }

  private static Space space(String kind, String run) {
    return new Space(kind, run.isEmpty() ? Optional.empty() : Optional.of(run));
  }

  private Stream<JournalName> names(String sql, Space space) {
    return query(sql, row -> space.journal(row.getString(1)), space.kind(), space.run().orElse(""))
        .stream();
  }

  @Override
  public String location() {
    return shared.database.location.text();
  }

  @Override
  public boolean exists() {
    return call(shared.schema::exists);
  }

  @Override
  public boolean locationExists() {
    return call(connection -> true);
  }

  @Override
  public Durability durability() {
    return Durability.POWER;
  }

  @Override
  public Journal create(JournalName name) {
    Object[] key = key(name);
    Object[] values = {Database.newKey(), key[0], key[1], key[2]};
    long id = write(connection -> connection.query(CREATE, NUMBER, values)).get(0);
    return new PostgresJournal(this, name, id);
  }

  @Override
  public long[] versions(Space space, List<JournalName> names) {
    String run = space.run().orElse("");
    String[] ids = names.stream().map(JournalName::id).toArray(String[]::new);
    return query(VERSIONS, NUMBER, space.kind(), run, space.kind(), run, ids).stream()
        .mapToLong(it -> it)
        .toArray();
  }

  @Override
  public OptionalLong version(String kind) {
    String sql = "SELECT sum(hashint8(id # length)) FROM journal WHERE kind = ?" + CURRENT;
    return query(sql, NUMBER, kind).stream().mapToLong(it -> it).findFirst();
  }

  @Override
  public List<JournalName> newestFirst(Space space, List<JournalName> names) {
    return names("SELECT name FROM journal" + IN_SPACE + CURRENT + " ORDER BY changed DESC", space)
        .filter(Set.copyOf(names)::contains)
        .toList();
  }

  @Override
  public List<JournalName> list(Space space) {
    return names("SELECT name FROM journal" + IN_SPACE + CURRENT, space).sorted().toList();
  }

  @Override
  public List<JournalName> archived(Space space) {
    return names("SELECT DISTINCT name FROM journal" + IN_SPACE + ARCHIVED, space)
        .sorted()
        .toList();
  }

  @Override
  public List<JournalName> tombstones(Space space) {
    return names("SELECT name FROM tombstone" + IN_SPACE, space).sorted().toList();
  }

  @Override
  public List<Space> spaces(String kind) {
    String sql =
        "SELECT run FROM journal WHERE kind = ? UNION SELECT run FROM tombstone WHERE kind = ?";
    return query(sql, row -> space(kind, row.getString(1)), kind, kind).stream().sorted().toList();
  }

  @Override
  public Optional<byte[]> tombstone(JournalName name) {
    return query("SELECT bytes FROM tombstone" + NAMED, row -> row.getBytes(1), key(name)).stream()
        .findFirst();
  }

  @Override
  public Map<JournalName, byte[]> readTombstones(Space space, List<JournalName> names) {
    Map<JournalName, byte[]> found = new HashMap<>();
    query(
            "SELECT name, bytes FROM tombstone" + IN_SPACE,
            row -> Map.entry(space.journal(row.getString(1)), row.getBytes(2)),
            space.kind(),
            space.run().orElse(""))
        .forEach(row -> found.put(row.getKey(), row.getValue()));
    found.keySet().retainAll(new HashSet<>(names));
    return found;
  }

  @Override
  public void deleteTombstone(JournalName name) {
    change("DELETE FROM tombstone" + NAMED, key(name));
  }

  @Override
  public void remove(Journal journal, byte[] tombstone) {
    change(REMOVE, ((PostgresJournal) journal).id, tombstone);
    query(TOO_MANY, NUMBER, key(journal.name())).forEach(this::delete);
  }

  private void delete(long journal) {
    change(
        "DELETE FROM journal WHERE id = ?; DELETE FROM records WHERE journal = ?",
        journal,
        journal);
  }

  @Override
  public void history(JournalName name, Consumer<Journal> reader) {
    history(name, Integer.MAX_VALUE, reader);
  }

  @Override
  public void history(JournalName name, int newest, Consumer<Journal> reader) {
    String sql = "SELECT id FROM journal" + NAMED + ARCHIVED + " ORDER BY number";
    List<Long> all = query(sql, NUMBER, key(name));
    for (long id : OldJournal.newest(newest, all)) {
      PostgresJournal past = new PostgresJournal(this, name, id);
      if (past.fetchAll()) {
        reader.accept(past);
      }
    }
  }

  @Override
  public PrunedHistory prune(Duration age, Predicate<Space> where, boolean dryRun) {
    if (!exists()) {
      return new PrunedHistory(List.of(), List.of());
    }
    String sql = "SELECT id, kind, run, name, archived FROM journal WHERE archived IS NOT NULL";
    List<OldJournal> all = query(sql + " ORDER BY number", this::old);
    DatabaseConnection.Row<Retention> rule =
        row -> new Retention(age, time(row, "pruned"), OldJournal.dates(all), time(row, "now"));
    Retention retention = query("SELECT pruned, now() FROM store_format", rule).get(0);
    PrunedHistory pruned = OldJournal.prune(all, retention, where, dryRun);
    if (!dryRun) {
      change("UPDATE store_format SET pruned = now()");
    }
    return pruned;
  }

  private OldJournal old(ResultSet row) throws SQLException {
    long id = row.getLong("id");
    Space space = space(row.getString("kind"), row.getString("run"));
    String place = "history/" + space.journal(row.getString("name"));
    Runnable resetDate = () -> change("UPDATE journal SET archived = now() WHERE id = ?", id);
    return new OldJournal(space, place, time(row, "archived"), () -> delete(id), resetDate);
  }

  private static Instant time(ResultSet row, String column) throws SQLException {
    return row.getTimestamp(column).toInstant();
  }

  @Override
  public List<String> deleteLeftovers(Duration age) {
    change("DELETE FROM sign_of_life WHERE process NOT IN (SELECT process FROM session)");
    return List.of();
  }

  @Override
  public StoreLock lock(String purpose, Duration longest) {
    return shared.locks.take(this, purpose, longest);
  }

  @Override
  public Session openSession(Moment began) {
    return shared.sessions.open(this, began);
  }

  @Override
  public List<SessionInfo> sessions() {
    return find(connection -> shared.sessions.read(connection, Optional.empty()));
  }

  @Override
  public Life probe(String session) {
    List<SessionInfo> found =
        ReconnectingLivenessConnection.isSession(session)
            ? find(connection -> shared.sessions.read(connection, Optional.of(session)))
            : List.of();
    return found.isEmpty() ? Life.UNKNOWN : found.get(0).life();
  }

  @Override
  public List<byte[]> notes(String session) {
    String sql =
        "SELECT coalesce(bytes, '') FROM generate_series(0, (SELECT max(slot) FROM note WHERE session = ?)) place"
            + " LEFT JOIN note ON session = ? AND slot = place ORDER BY place";
    return ReconnectingLivenessConnection.isSession(session)
        ? query(sql, row -> row.getBytes(1), session, session)
        : List.of();
  }

  @Override
  public void deleteSession(String session) {
    if (probe(session) == Life.DEAD) {
      change("DELETE FROM session WHERE id = ?", session);
    }
  }

  @Override
  public Notifier notifier(Session session) {
    return liveness().notifier();
  }

  @Override
  public JournalStore withShortTimeout() {
    return new PostgresStore(shared, Database.SHORT);
  }

  @Override
  public List<Check> checkUp() {
    return new PostgresCheckup(shared.database, shared.schema).run();
  }

  @Override
  public Optional<String> setupScript() {
    return Optional.of(shared.schema.script());
  }

  @Override
  public void close() {
    synchronized (OPEN) {
      if (!shared.users.remove(this) || !shared.users.isEmpty()) {
        return;
      }
      OPEN.remove(shared.database.location);
    }
    shared.database.close();
    liveness().close();
  }
}
