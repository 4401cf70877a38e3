package io.agentsync.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.internal.engine.NotificationText;
import io.agentsync.internal.engine.QueuedNotifier;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Notifier;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The link by which a process is alive and can be notified. It holds the advisory lock of the
 * process, gives signs of life, listens, and comes back after an outage.
 *
 * <p>PostgreSQL may wake all listeners of a database for each notification. So while others notify
 * very often, a process that has been idle all the while does not listen. Its agents then notice an
 * outcome within a second.
 */
final class ReconnectingLivenessConnection implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ReconnectingLivenessConnection.class);
  private static final long RETRY_NANOS = Duration.ofMillis(500).toNanos();

  private static final long OFTEN_NANOS = Duration.ofMillis(50).toNanos();
  private static final Pattern SESSION = Pattern.compile("([0-9a-z]{1,13})-[0-9]{1,19}");

  final long process = Database.newKey();
  private final String name = Long.toString(process, 36);
  private final AtomicLong sessions = new AtomicLong();
  private final Database database;
  private final Duration interval;
  private final Database.Work<Long> sign;
  private final Thread thread = Threads.daemon("agent-sync-liveness", this);
  private final Set<QueuedNotifier> notifiers = ConcurrentHashMap.newKeySet();
  private volatile @Nullable DatabaseConnection connection;
  private volatile long activeAt = System.nanoTime();
  private volatile @Nullable JournalName written;
  private volatile boolean closed;

  /**
   * Creates a lifeline that is not connected.
   *
   * @param sign gives a sign of life, and returns how many notifications the store has had
   */
  ReconnectingLivenessConnection(Database database, Database.Work<Long> sign) {
    this.database = database;
    this.sign = sign;
    this.interval = database.location.sessionTimeout().dividedBy(3);
  }

  /** Returns an id that names the channel of this process. Connects at the first call. */
  String newSession() throws SQLException {
    if (connection == null) {
      connect();
      thread.start();
    }
    return name + "-" + sessions.incrementAndGet();
  }

  static boolean isSession(String id) {
    return SESSION.matcher(id).matches();
  }

  private DatabaseConnection connect() throws SQLException {
    DatabaseConnection open = DatabaseConnection.open(database.location, process, interval);
    connection = open;
    return open;
  }

  @Override
  public void run() {
    String failure = "";
    do {
      try (DatabaseConnection open =
          failure.isEmpty() ? Objects.requireNonNull(connection) : connect()) {
        failure = "";
        serve(open);
      } catch (SQLException | RuntimeException | OutOfMemoryError e) {
        if (!closed && !failure.equals(e.toString())) {
          LOG.info("has no lifeline to {}; tries again: {}", database.location, e.toString());
        }
        failure = e.toString();
        database.noteFailure();
        // The other link may work, as when the server allows no further one.
        database.sendIfIdle(sign);
        Threads.pause(closed ? 0 : RETRY_NANOS);
      }
    } while (!closed);
  }

  private void serve(DatabaseConnection open) throws SQLException {
    boolean listening = false;
    long count = Long.MAX_VALUE;
    long counted = System.nanoTime();
    while (!closed) {
      long before = count;
      count = sign.run(open);
      database.reconnect();
      boolean noisy = count - before > interval.toNanos() / OFTEN_NANOS;
      long noisySince = counted;
      counted = System.nanoTime();
      long next = counted + interval.toNanos();
      for (long now = System.nanoTime(); !closed && next - now > 0; now = System.nanoTime()) {
        if (listening != (!noisy || activeAt - noisySince >= 0)) {
          listening = !listening;
          open.run((listening ? "LISTEN" : "UNLISTEN") + " agent_sync_" + name);
          // Its notification may have come too early.
          Optional.ofNullable(written).ifPresent(this::deliver);
        }
        if (listening) {
          Set<JournalName> changed = new HashSet<>();
          new NotificationText().read(UTF_8.encode(open.notifications(next - now)), changed);
          changed.forEach(this::deliver);
        } else {
          LockSupport.parkNanos(next - now);
        }
      }
    }
  }

  private void deliver(JournalName journal) {
    notifiers.forEach(notifier -> notifier.changed(journal));
  }

  /** Notes that this process appends to a journal, and so may be notified soon. */
  void expect(JournalName journal) {
    written = journal;
    activeAt = System.nanoTime();
    LockSupport.unpark(thread);
  }

  Notifier notifier() {
    QueuedNotifier notifier =
        new QueuedNotifier() {
          @Override
          public void notifySessions(Set<String> others, JournalName journal) {
            send(others, journal);
          }

          @Override
          public void close() {
            notifiers.remove(this);
          }
        };
    notifiers.add(notifier);
    return notifier;
  }

  private void send(Set<String> others, JournalName journal) {
    String text = UTF_8.decode(NotificationText.of(journal)).toString();
    String[] channels =
        others.stream()
            .map(SESSION::matcher)
            .filter(Matcher::matches)
            .map(id -> "agent_sync_" + id.group(1))
            .toArray(String[]::new);
    database.send(
        open ->
            open.run(
                "SELECT pg_notify(unnest(?), ?), (SELECT nextval('notifications'))",
                channels,
                text));
  }

  void close() {
    closed = true;
    Optional.ofNullable(connection).ifPresent(DatabaseConnection::abort);
    LockSupport.unpark(thread);
  }
}
