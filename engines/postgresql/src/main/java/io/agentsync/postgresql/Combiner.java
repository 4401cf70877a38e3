package io.agentsync.postgresql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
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

  private final class Turn implements Database.Work<Optional<R>> {
    private final Q request;
    private volatile @Nullable R result;

    /** Once the caller has moved on, its request must not run: it could overtake the next one. */
    private volatile boolean abandoned;

    Turn(Q request) {
      this.request = request;
    }

    @Override
    public Optional<R> run(DatabaseConnection connection) throws SQLException {
      while (result == null && queued.contains(this)) {
        runQueued(connection, this);
      }
      if (result == null && !abandoned) {
        result = batch.run(connection, List.of(request)).get(0);
      }
      return Optional.ofNullable(result);
    }

    /** Takes the turn, unless an earlier one has run the request. */
    R resultFor(Tables caller) {
      R known = result;
      return known != null ? known : caller.call(this).orElseThrow();
    }

    void abandon() {
      abandoned = true;
      queued.remove(this);
    }
  }

  private final Database database;
  private final Batch<Q, R> batch;
  private final Deque<Turn> queued = new ConcurrentLinkedDeque<>();

  Combiner(Database database, Batch<Q, R> batch) {
    this.database = database;
    this.batch = batch;
  }

  /** Runs a request with the caller's timeout, and returns its result. */
  R call(Tables caller, Q request) {
    Turn turn = new Turn(request);
    queued.add(turn);
    try {
      return caller.call(turn).orElseThrow();
    } finally {
      turn.abandon();
    }
  }

  /** Like {@link #call}, for requests that share their round trips. */
  List<R> callAll(Tables caller, List<Q> requests) {
    List<Turn> turns = requests.stream().map(Turn::new).toList();
    queued.addAll(turns);
    try {
      return turns.stream().map(turn -> turn.resultFor(caller)).toList();
    } finally {
      turns.forEach(Turn::abandon);
    }
  }

  /** Runs a request without waiting for it. */
  void send(Q request) {
    Turn turn = new Turn(request);
    queued.add(turn);
    database.send(turn, turn::abandon);
  }

  private void runQueued(DatabaseConnection connection, Turn running) throws SQLException {
    List<Turn> turns = new ArrayList<>();
    List<Q> requests = new ArrayList<>();
    while (turns.size() < MOST_REQUESTS && batch.hasRoom(requests)) {
      Turn next = queued.poll();
      if (next == null) {
        break;
      }
      if (!next.abandoned) {
        turns.add(next);
        requests.add(next.request);
      }
    }
    try {
      List<R> results = turns.isEmpty() ? List.of() : batch.run(connection, requests);
      for (int i = 0; i < results.size(); i++) {
        turns.get(i).result = results.get(i);
      }
    } catch (SQLException e) {
      if (database.isConnectionLoss(e)) {
        // Keep the batch together and in order for the next connection.
        for (int i = turns.size() - 1; i >= 0; i--) {
          queued.addFirst(turns.get(i));
        }
        throw e;
      }
      // After a rejection, each request runs alone in its turn, so only the culprit fails.
      if (turns.equals(List.of(running))) {
        throw e;
      }
    }
  }
}
