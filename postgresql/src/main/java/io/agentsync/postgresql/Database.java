package io.agentsync.postgresql;

import io.agentsync.internal.thread.Threads;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the statements of a process in their order, on one link and a thread of its own. So callers
 * can give up in time, interrupts close no socket, and a read comes after each earlier append, also
 * one that was never answered.
 */
final class Database {

  /** The maximum wait of callers that retry by themselves. They share it during an outage. */
  static final Duration SHORT = Duration.ofMillis(900);

  private static final Logger LOG = LoggerFactory.getLogger(Database.class);
  private static final long STEP = Duration.ofMillis(100).toNanos();
  private static final long LONGEST_START = Duration.ofMinutes(1).toNanos();
  private static final SecureRandom KEYS = new SecureRandom();

  /** Statements that may run again after a lost connection, and after their caller has given up. */
  interface Work<T> {
    T run(DatabaseConnection connection) throws SQLException;
  }

  private record Outage(long since, StoreUnreachableException reason) {}

  final DatabaseLocation location;
  private final long key = newKey();
  private final ScheduledThreadPoolExecutor thread = Threads.scheduler("agent-sync-database");
  private volatile @Nullable Thread working;
  private volatile @Nullable DatabaseConnection connection;
  private volatile @Nullable Outage outage;
  private volatile long failedAt;
  private boolean closed;

  Database(DatabaseLocation location) {
    this.location = location;
    this.failedAt = System.nanoTime() - location.sessionTimeout().toNanos();
  }

  static long newKey() {
    return KEYS.nextLong() >>> 1;
  }

  <T> T call(Work<T> work) {
    return call(location.connectTimeout(), work);
  }

  /** Runs work, again and again while the server cannot be reached and the maximum wait lasts. */
  <T> T call(Duration maxWait, Work<T> work) {
    long start = System.nanoTime();
    Outage known = maxWait.equals(SHORT) ? outage : null;
    long left = maxWait.toNanos() - (known == null ? 0 : start - known.since());
    if (known != null && left <= 0) {
      reconnect();
      throw known.reason();
    }
    StoreUnreachableException reason = null;
    CompletableFuture<T> answer = submit(work);
    long forItself = maxWait.equals(SHORT) ? 0 : LONGEST_START;
    // Counts steps: the time in which this process is suspended or busy is no fault of the server.
    while (left > 0) {
      try {
        if (Threads.await(STEP, answer)) {
          return answer.join();
        }
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof StoreUnreachableException lost)) {
          throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
        }
        Threads.pause(reason == null ? 0 : STEP);
        reason = lost;
        answer = submit(work);
      }
      if (reason == null && forItself > 0 && isBusy()) {
        forItself -= STEP;
      } else {
        left -= STEP;
      }
    }
    answer.cancel(false);
    if (reason == null) {
      reason =
          new StoreUnreachableException(
              location.text(), "does not answer. Check the server, and the way to it", null);
    }
    noteFailure();
    outage = new Outage(known == null ? start : known.since(), reason);
    throw reason;
  }

  /** Returns whether work runs and is not waiting for the network, as while the driver loads. */
  private boolean isBusy() {
    Thread now = working;
    return now != null
        && Stream.of(now.getStackTrace())
            .noneMatch(at -> at.getClassName().matches("java\\.net\\.(Socket|InetAddress)\\b.*"));
  }

  /** Runs work once, without waiting for it. */
  void send(Work<?> work) {
    thread.execute(
        () -> {
          try {
            run(work);
          } catch (StoreException e) {
            LOG.debug("a statement that no caller waits for has failed", e);
          }
        });
  }

  /** Finds out in the background whether an outage is over. */
  void reconnect() {
    if (outage != null && System.nanoTime() - failedAt > STEP) {
      Optional.ofNullable(connection).ifPresent(open -> open.abortAfter(location.connectTimeout()));
      sendIfIdle(open -> open.run("SELECT"));
    }
  }

  void sendIfIdle(Work<?> work) {
    if (thread.getQueue().isEmpty()) {
      send(work);
    }
  }

  void noteFailure() {
    failedAt = System.nanoTime();
  }

  /** Returns whether the server was out of reach so recently that others may not be back yet. */
  boolean hasJustFailed() {
    return System.nanoTime() - failedAt < location.sessionTimeout().toNanos();
  }

  private <T> CompletableFuture<T> submit(Work<T> work) {
    if (thread.isShutdown()) {
      throw closed();
    }
    return CompletableFuture.supplyAsync(() -> run(work), thread);
  }

  private StoreException closed() {
    return new StoreException(location.text(), "has been closed; open it again", null);
  }

  private <T> T run(Work<T> work) {
    if (closed) {
      throw closed();
    }
    DatabaseConnection open = connection;
    working = Thread.currentThread();
    try {
      if (open == null) {
        open = DatabaseConnection.open(location, key, location.connectTimeout());
        connection = open;
      }
      T result = work.run(open);
      outage = null;
      return result;
    } catch (SQLException e) {
      StoreException failure = DatabaseConnection.explain(location, e);
      if (failure instanceof StoreUnreachableException) {
        noteFailure();
        disconnect();
      } else {
        outage = null;
      }
      throw failure;
    } finally {
      working = null;
    }
  }

  private void disconnect() {
    DatabaseConnection open = connection;
    connection = null;
    if (open != null) {
      open.close();
    }
  }

  /** Runs a task after all earlier work, whatever happens to that, and waits a moment for it. */
  void finish(Runnable task) {
    Threads.await(outage == null ? SHORT.toNanos() : 0, thread.submit(task));
  }

  void close() {
    finish(
        () -> {
          closed = true;
          disconnect();
        });
    thread.shutdown();
  }
}
