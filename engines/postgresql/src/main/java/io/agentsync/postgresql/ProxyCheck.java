package io.agentsync.postgresql;

import java.sql.SQLException;
import java.time.Duration;

/**
 * Tests whether a proxy or pooler gives each client a session of its own, and ends that session
 * with the client.
 *
 * <p>One connection cannot tell, because an idle transaction pooler hands out the same backend
 * every time. But no such pooler delivers a notification to a client that is between transactions,
 * so the test sends one from a second connection. Nothing that could disturb the pooler's other
 * clients, such as a setting or a lock, is touched until that notification has arrived.
 *
 * <p>RDS Proxy shares backends until a LISTEN or a lock ties one to its client, so the backend that
 * answered at login says nothing.
 */
final class ProxyCheck {

  /** Both events that the test waits for are already under way, so this is generous. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  private static final String LOCK_NOT_AVAILABLE = "55P03";

  private ProxyCheck() {}

  /**
   * Runs the test, which closes {@code other}.
   *
   * @param passedBefore whether the proxy has passed before, so that a timeout more likely means
   *     that it is busy than that it has changed
   */
  static void run(DatabaseConnection kept, DatabaseConnection other, boolean passedBefore)
      throws SQLException {
    long key = Database.newKey();
    String channel = "agent_sync_test_" + key;
    int listener =
        kept.query("LISTEN " + channel + "; SELECT pg_backend_pid()", row -> row.getInt(1)).get(0);
    boolean shared =
        other.is("SELECT pg_backend_pid() = ?, pg_notify(?, ?)", listener, channel, channel);
    boolean notified = !shared && receivesNotification(kept, channel);
    kept.run("UNLISTEN " + channel);
    if (!notified) {
      throw passedBefore && !shared ? timedOut() : sharesSessions();
    }
    boolean stays =
        other.is("SELECT pg_try_advisory_lock(?)", key)
            && kept.is(
                "SELECT NOT pg_try_advisory_xact_lock(?) AND pg_backend_pid() = ?", key, listener);
    if (!stays) {
      throw sharesSessions();
    }
    // Leave as a killed process would.
    other.abort();
    if (!releasesLock(kept, key)) {
      throw passedBefore ? timedOut() : keepsLocks();
    }
  }

  private static boolean receivesNotification(DatabaseConnection kept, String channel)
      throws SQLException {
    boolean arrived = false;
    long end = System.nanoTime() + WAIT.toNanos();
    for (long left = WAIT.toNanos(); !arrived && left > 0; left = end - System.nanoTime()) {
      arrived = kept.notifications(left).contains(channel);
    }
    return arrived;
  }

  private static boolean releasesLock(DatabaseConnection kept, long key) throws SQLException {
    try {
      kept.allowSilence(kept.silence().plus(WAIT));
      kept.run(
          "SELECT set_config('lock_timeout', ?, true), set_config('statement_timeout', '0', true); SELECT pg_advisory_xact_lock(?)",
          Long.toString(WAIT.toMillis()),
          key);
      kept.allowSilence(kept.silence().minus(WAIT));
      return true;
    } catch (SQLException e) {
      if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
        throw e;
      }
      return false;
    }
  }

  private static Failure timedOut() {
    return Failure.unavailable(
        "the connection pooler did not pass its test in time after a reconnect",
        "If this continues, check that the pooler is still in session mode and resets its sessions");
  }

  private static Failure keepsLocks() {
    return Failure.permanent(
        "this address belongs to a connection pooler that keeps the locks of a client that has disconnected, so dead processes would appear to be alive",
        "Make the pooler reset its sessions (in PgBouncer, set server_reset_query to DISCARD ALL), or connect directly to the PostgreSQL port");
  }

  private static Failure sharesSessions() {
    return Failure.permanent(
        "this address belongs to a connection pooler such as PgBouncer in transaction or statement mode, which loses locks and notifications",
        "Use the pooler's session mode, or connect directly to the PostgreSQL port");
  }
}
