package io.agentsync.postgresql;

import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreUnreachableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The locks of a store, as advisory locks on the link that also does the guarded writes. So a
 * process that has lost a lock with its connection cannot write under it.
 */
final class PostgresLocks {

  private static final long PAUSE_NANOS = Duration.ofMillis(20).toNanos();

  private record Held(Object owner, DatabaseConnection connection) {}

  private final Database database;
  private final int store;

  /** Belongs to the thread of the database. */
  private final Map<String, Held> held = new HashMap<>();

  PostgresLocks(Database database) {
    this.database = database;
    this.store = ("agent-sync " + database.location.schema()).hashCode();
  }

  StoreLock take(PostgresStore caller, String purpose, Duration maxWait) {
    long start = System.nanoTime();
    Object owner = new Object();
    try {
      while (!caller.write(connection -> tryLock(connection, purpose, owner))) {
        if (Duration.ofNanos(System.nanoTime() - start).compareTo(maxWait) >= 0) {
          throw new StoreBusyException(
              database.location.text(),
              "is locked for a %s by another process or thread. Try again.".formatted(purpose));
        }
        Threads.pause(PAUSE_NANOS);
      }
    } catch (StoreUnreachableException e) {
      // The attempt may succeed after all.
      unlock(purpose, owner);
      throw e;
    }
    return () -> unlock(purpose, owner);
  }

  private boolean tryLock(DatabaseConnection connection, String purpose, Object owner)
      throws SQLException {
    return !held.containsKey(purpose)
        && connection.is("SELECT pg_try_advisory_lock(?, ?)", store, purpose.hashCode())
        && held.put(purpose, new Held(owner, connection)) == null;
  }

  private void unlock(String purpose, Object owner) {
    database.finish(
        () -> {
          Held lock = held.get(purpose);
          if (lock != null && lock.owner() == owner) {
            held.remove(purpose);
            try {
              lock.connection().run("SELECT pg_advisory_unlock(?, ?)", store, purpose.hashCode());
            } catch (SQLException e) {
              lock.connection().close();
            }
          }
        });
  }

  /** Returns whether a lock was taken on an earlier link, and so is no longer held. */
  boolean anyLost(DatabaseConnection connection) {
    return held.values().stream().anyMatch(lock -> lock.connection() != connection);
  }
}
