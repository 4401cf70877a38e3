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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the statements of a process in their order, on one link and a thread of its own. So callers
 * can give up in time, interrupts close no socket, and a read comes after each earlier append, also
 * one that was never answered.
 */
final class Database {

  /** The patience of callers that retry by themselves. They share it during an outage. */
  static final Duration SHORT = Duration.ofMillis(900);

  private static final Logger LOG = LoggerFactory.getLogger(Database.class);
  private static final long STEP = Duration.ofMillis(100).toNanos();
  private static final SecureRandom KEYS = new SecureRandom();

  /** Statements that may run again after a lost connection, and after their caller has given up. */
  interface Work<T> {
    T run(Link link) throws SQLException;
  }

  private record Outage(long since, StoreUnreachableException reason) {}

  final DatabaseLocation location;
  private final long key = newKey();
  private final ScheduledThreadPoolExecutor thread = Threads.scheduler("agent-sync-database");
  private volatile @Nullable Link link;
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

  /** Runs work, again and again while the server cannot be reached and the patience lasts. */
  <T> T call(Duration patience, Work<T> work) {
    long start = System.nanoTime();
    Outage known = patience.equals(SHORT) ? outage : null;
    long left = patience.toNanos() - (known == null ? 0 : start - known.since());
    if (known != null && left <= 0) {
      reconnect();
      throw known.reason();
    }
    StoreUnreachableException reason = null;
    CompletableFuture<T> answer = submit(work);
    // Counts steps, since the time in which this process is suspended is no fault of the server.
    for (; left > 0; left -= STEP) {
      try {
        if (Threads.await(STEP, answer)) {
          return answer.join();
        }
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof StoreUnreachableException lost)) {
          throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
        }
        if (reason != null) {
          Threads.pause(STEP);
        } else if (!patience.equals(SHORT)) {
          // The start of a JVM on a busy machine may have used up the time for a restart.
          left = Math.max(left, patience.toNanos() / 2);
        }
        reason = lost;
        answer = submit(work);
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
      Optional.ofNullable(link).ifPresent(open -> open.abortAfter(location.connectTimeout()));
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
    Link open = link;
    try {
      if (open == null) {
        open = Link.open(location, key, location.connectTimeout());
        link = open;
      }
      T result = work.run(open);
      outage = null;
      return result;
    } catch (SQLException e) {
      StoreException failure = Link.explain(location, e);
      if (failure instanceof StoreUnreachableException) {
        noteFailure();
        disconnect();
      } else {
        outage = null;
      }
      throw failure;
    }
  }

  private void disconnect() {
    Link open = link;
    link = null;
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
