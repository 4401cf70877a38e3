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
 */
final class ProxyCheck {

  /** Both events that the test waits for are already under way, so this is generous. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  private static final String LOCK_NOT_AVAILABLE = "55P03";

  private ProxyCheck() {}

  /** Runs the test, which closes {@code other}. */
  static void run(DatabaseConnection kept, DatabaseConnection other) throws SQLException {
    long key = Database.newKey();
    requireOwnSessions(kept, other, "agent_sync_test_" + key);
    boolean stays =
        other.is("SELECT pg_try_advisory_lock(?) AND pg_backend_pid() = ?", key, other.backend())
            && kept.is(
                "SELECT NOT pg_try_advisory_xact_lock(?) AND pg_backend_pid() = ?",
                key,
                kept.backend());
    if (!stays) {
      throw sharesSessions();
    }
    // Leave as a killed process would.
    other.abort();
    requireRelease(kept, key);
  }

  private static void requireOwnSessions(
      DatabaseConnection kept, DatabaseConnection other, String channel) throws SQLException {
    if (kept.backend() == other.backend()) {
      throw sharesSessions();
    }
    kept.run("LISTEN " + channel);
    other.run("SELECT pg_notify(?, ?)", channel, channel);
    boolean arrived = false;
    long end = System.nanoTime() + WAIT.toNanos();
    for (long left = WAIT.toNanos(); !arrived && left > 0; left = end - System.nanoTime()) {
      arrived = kept.notifications(left).contains(channel);
    }
    kept.run("UNLISTEN " + channel);
    if (!arrived) {
      throw sharesSessions();
    }
  }

  private static void requireRelease(DatabaseConnection kept, long key) throws SQLException {
    try {
      kept.allowSilence(kept.silence().plus(WAIT));
      kept.run(
          "SELECT set_config('lock_timeout', ?, true), set_config('statement_timeout', '0', true); SELECT pg_advisory_xact_lock(?)",
          Long.toString(WAIT.toMillis()),
          key);
      kept.allowSilence(kept.silence().minus(WAIT));
    } catch (SQLException e) {
      if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
        throw e;
      }
      throw Failure.permanent(
          "this address belongs to a connection pooler that keeps the locks of a client that has disconnected, so dead processes would appear to be alive",
          "Make the pooler reset its sessions (in PgBouncer, set server_reset_query to DISCARD ALL), or connect directly to the PostgreSQL port");
    }
  }

  private static Failure sharesSessions() {
    return Failure.permanent(
        "this address belongs to a connection pooler such as PgBouncer in transaction or statement mode, which loses locks and notifications",
        "Use the pooler's session mode, or connect directly to the PostgreSQL port");
  }
}
