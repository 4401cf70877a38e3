package io.agentsync.postgresql;

import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.NoteRules;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreUnreachableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the sessions of this process, and decides whether the sessions of other processes are
 * alive. This is how the engine proves that a process has died.
 *
 * <p>A session is ALIVE while its process's {@link ReconnectingLivenessConnection} is connected. A
 * lost connection alone proves nothing, because a server restart drops every connection, so the
 * session is UNKNOWN at first. It becomes DEAD when an observer on the same machine sees that the
 * process is gone, or when the process has sent no sign of life for the session timeout (see {@code
 * expire} in {@code schema.sql}).
 *
 * <p>DEAD is final. A process that reconnects after being declared dead continues in a new session.
 */
final class PostgresSessions {

  private static final String PROCESS = "process";
  private static final String READ =
      "SELECT id, description, dead, is_connected(process) FROM session";

  private static final String SIGN =
      """
      INSERT INTO sign_of_life VALUES (?) ON CONFLICT (process) DO UPDATE SET seen = now()
      RETURNING pg_sequence_last_value('notifications')
      """;

  private static final String NOTE =
      """
      INSERT INTO note SELECT id, unnest(?), unnest(?) FROM session WHERE id = ? AND NOT dead
      ON CONFLICT (session, slot) DO UPDATE SET bytes = excluded.bytes
      """;

  private record Found(String id, SessionDescription description, Life life) {}

  final ReconnectingLivenessConnection liveness;
  private final Database database;
  private final Duration timeout;
  private final Set<Own> own = ConcurrentHashMap.newKeySet();

  /** Work that an outage has delayed. It is retried with each sign of life. */
  private final Set<Database.Work<?>> unfinished = ConcurrentHashMap.newKeySet();

  private volatile @Nullable DatabaseConnection signedOn;
  private @Nullable DatabaseConnection renewedOn;

  /** Until this time, no observer can declare a session of this process dead. */
  private volatile long safeUntil = System.nanoTime();

  PostgresSessions(Database database) {
    this.database = database;
    this.timeout = database.location.sessionTimeout();
    this.liveness = new ReconnectingLivenessConnection(database, this::keepAlive);
  }

  private long keepAlive(DatabaseConnection connection) throws SQLException {
    long start = System.nanoTime();
    long notifications = connection.query(SIGN, row -> row.getLong(1), liveness.process).get(0);
    if (connection == signedOn && start - safeUntil < 0) {
      safeUntil = start + timeout.toNanos();
    } else {
      signedOn = connection;
      safeUntil = start;
      database.send(this::renew);
    }
    unfinished.forEach(
        work ->
            database.send(
                open -> {
                  work.run(open);
                  return unfinished.remove(work);
                }));
    return notifications;
  }

  /**
   * Replaces any sessions that have expired. Returns false if none can have expired, in which case
   * the server is not asked.
   */
  boolean renew(DatabaseConnection connection) throws SQLException {
    long start = System.nanoTime();
    if (own.isEmpty() || (start - safeUntil < 0 && connection == renewedOn)) {
      return false;
    }
    // Send the sign of life first. It blocks while an observer is about to declare this process
    // dead.
    connection.run(SIGN, liveness.process);
    for (Own session : own) {
      if (!connection.is("SELECT NOT dead FROM session WHERE id = ?", session.id)) {
        session.begin(connection);
      }
    }
    safeUntil = start + timeout.toNanos();
    renewedOn = connection;
    return true;
  }

  Session open(PostgresStore store, Moment began) {
    Own session =
        new Own(SessionDescription.ofThisProcess(began).with(PROCESS, ProcessTable.identity()));
    try {
      store.write(session::begin);
    } catch (StoreUnreachableException e) {
      unfinished.add(session::delete);
      throw e;
    }
    own.add(session);
    return session;
  }

  /**
   * Returns the given session, or all sessions. Any death that can be proven is recorded
   * permanently.
   */
  List<SessionInfo> read(DatabaseConnection connection, Optional<String> only) throws SQLException {
    List<SessionInfo> all = new ArrayList<>();
    for (Found found : find(connection, only)) {
      boolean judged = found.life() == Life.UNKNOWN && judge(connection, found);
      for (Found now : judged ? find(connection, Optional.of(found.id())) : List.of(found)) {
        all.add(now.description().info(now.id(), now.life()));
      }
    }
    return all;
  }

  private static List<Found> find(DatabaseConnection connection, Optional<String> only)
      throws SQLException {
    return connection.query(
        READ + (only.isPresent() ? " WHERE id = ?" : " ORDER BY id"),
        row ->
            new Found(
                row.getString(1),
                SessionDescription.read(row.getBytes(2)),
                row.getBoolean(3) ? Life.DEAD : row.getBoolean(4) ? Life.ALIVE : Life.UNKNOWN),
        only.stream().toArray());
  }

  private boolean judge(DatabaseConnection connection, Found found) throws SQLException {
    if (!connection.is("SELECT has_table_privilege('session', 'UPDATE')")) {
      return false;
    }
    if (found.description().get(PROCESS).filter(ProcessTable::isGone).isPresent()) {
      return connection.run("UPDATE session SET dead = true WHERE id = ? RETURNING id", found.id());
    }
    return !database.hasJustFailed() && connection.run("SELECT expire(?)", found.id());
  }

  /** A session of this process. Only the database thread changes its ID. */
  private final class Own implements Session {
    private final SessionDescription description;
    private final SortedMap<Integer, byte[]> notes = new ConcurrentSkipListMap<>();
    private final Database.Work<?> writeAll =
        connection -> write(connection, id(), new TreeMap<>(notes));
    private volatile String id = "";

    /** The next session ID. It stays the same while an insert is being retried. */
    private String next = "";

    Own(SessionDescription description) {
      this.description = description;
    }

    String begin(DatabaseConnection connection) throws SQLException {
      next = next.equals(id) ? liveness.newSession() : next;
      connection.run(
          "INSERT INTO session VALUES (?, ?, ? * interval '1 ms', ?) ON CONFLICT DO NOTHING",
          next,
          liveness.process,
          timeout.toMillis(),
          description.bytes());
      write(connection, next, new TreeMap<>(notes));
      id = next;
      return id;
    }

    @Override
    public String id() {
      return id;
    }

    @Override
    public void note(SortedMap<Integer, byte[]> changed) {
      NoteRules.require(changed);
      SortedMap<Integer, byte[]> copy = new TreeMap<>(changed);
      copy.replaceAll((slot, note) -> note.clone());
      if (own.contains(this)) {
        notes.putAll(copy);
        nowOrLater(
            connection -> {
              renew(connection);
              return write(connection, id, copy);
            },
            writeAll);
      }
    }

    private static boolean write(
        DatabaseConnection connection, String session, SortedMap<Integer, byte[]> some)
        throws SQLException {
      return !some.isEmpty()
          && connection.run(
              NOTE,
              some.keySet().toArray(Integer[]::new),
              some.values().toArray(byte[][]::new),
              session);
    }

    @Override
    public void end(Moment at) {
      byte[] ended = description.endedAt(at).bytes();
      leave(
          connection ->
              connection.run(
                  "UPDATE session SET dead = true, description = ? WHERE id = ?", ended, id));
    }

    @Override
    public void close() {
      leave(this::delete);
    }

    boolean delete(DatabaseConnection connection) throws SQLException {
      return connection.run("DELETE FROM session WHERE id = ?", next);
    }

    private void leave(Database.Work<?> work) {
      if (own.remove(this)) {
        nowOrLater(work, work);
      }
    }

    /**
     * Tries briefly and otherwise defers the work, so that an outage cannot block a heartbeat or an
     * exit.
     */
    private void nowOrLater(Database.Work<?> now, Database.Work<?> later) {
      try {
        database.call(Database.SHORT, now);
      } catch (StoreUnreachableException e) {
        unfinished.add(later);
        database.sendIfIdle(later);
      }
    }
  }
}
