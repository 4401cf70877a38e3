package io.agentsync.postgresql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests that several threads have queued in one round trip. Each request has its own
 * turn on the {@link Database} thread. The first turn runs all queued requests, in order, and the
 * later turns only collect their results.
 *
 * @param <Q> the requests
 * @param <R> their results
 */
final class Combiner<Q, R> {

  /** Bounds the size of a statement, and the number of rows that it locks. */
  private static final int MOST_REQUESTS = 256;

  /** Runs requests together. */
  interface Batch<Q, R> {

    /** Returns the results in the order of the requests. */
    List<R> run(DatabaseConnection connection, List<Q> requests) throws SQLException;

    /** Returns whether another request may join these. */
    default boolean hasRoom(List<Q> requests) {
      return true;
    }
  }

  private final class Turn implements Database.Work<R> {
    private final Q request;
    private @Nullable R result;

    Turn(Q request) {
      this.request = request;
    }

    @Override
    public R run(DatabaseConnection connection) throws SQLException {
      while (result == null && queued.contains(this)) {
        runQueued(connection);
      }
      return result != null ? result : batch.run(connection, List.of(request)).get(0);
    }
  }

  private final Database database;
  private final Batch<Q, R> batch;
  private final Queue<Turn> queued = new ConcurrentLinkedQueue<>();

  Combiner(Database database, Batch<Q, R> batch) {
    this.database = database;
    this.batch = batch;
  }

  /** Runs a request with the caller's timeout, and returns its result. */
  R call(Tables caller, Q request) {
    Turn turn = new Turn(request);
    queued.add(turn);
    try {
      return caller.call(turn);
    } finally {
      queued.remove(turn);
    }
  }

  /** Runs a request without waiting for it. */
  void send(Q request) {
    Turn turn = new Turn(request);
    queued.add(turn);
    database.send(turn, () -> queued.remove(turn));
  }

  private void runQueued(DatabaseConnection connection) throws SQLException {
    List<Turn> turns = new ArrayList<>();
    List<Q> requests = new ArrayList<>();
    while (turns.size() < MOST_REQUESTS && batch.hasRoom(requests)) {
      Turn next = queued.poll();
      if (next == null) {
        break;
      }
      turns.add(next);
      requests.add(next.request);
    }
    try {
      List<R> results = turns.isEmpty() ? List.of() : batch.run(connection, requests);
      for (int i = 0; i < results.size(); i++) {
        turns.get(i).result = results.get(i);
      }
    } catch (SQLException e) {
      // After a rejection, each request runs alone in its turn, so only the culprit fails.
      if (turns.size() == 1 || database.isConnectionLoss(e)) {
        throw e;
      }
    }
  }
}
