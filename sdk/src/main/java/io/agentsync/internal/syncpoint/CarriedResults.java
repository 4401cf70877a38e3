package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Workers.Fate;
import io.agentsync.model.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The successes with which the attempts of a gather begin (JOB-4). Each is held once, with the
 * range of attempts that have it.
 */
final class CarriedResults {

  /** One success of a worker. */
  static final class Result {
    final String worker;
    final FirstResult first;

    /** Whether a trim has kept it because no run of a program has collected it (JOB-15). */
    final boolean pinned;

    Fate fate;

    /** When the worker last started or delivered. */
    Moment seen;

    private final long from;
    private final int position;
    private final @Nullable Result earlier;
    private long until = Long.MAX_VALUE;

    private Result(
        CarriedResults owner,
        String worker,
        Fate fate,
        FirstResult first,
        Moment seen,
        long from,
        boolean pinned) {
      this.worker = worker;
      this.fate = fate;
      this.first = first.inNextAttempt();
      this.seen = seen;
      this.from = from;
      this.pinned = pinned;
      this.position = owner.inOrder.size();
      this.earlier = owner.newest.get(worker);
    }

    private boolean isIn(long attempt) {
      return from <= attempt && attempt < until;
    }
  }

  private final List<Result> inOrder = new ArrayList<>();
  private final Map<String, Result> newest = new HashMap<>();

  /** Adds a success that an attempt and all later ones begin with. */
  void add(long attempt, String worker, Fate fate, FirstResult first, Moment seen, boolean pinned) {
    Result result = new Result(this, worker, fate, first, seen, attempt, pinned);
    inOrder.add(result);
    newest.put(worker, result);
  }

  /** Takes a worker's success away from an attempt and all later ones. */
  void drop(long attempt, String worker) {
    Result result = in(attempt, worker);
    if (result != null) {
      result.until = attempt;
    }
  }

  @Nullable Result in(long attempt, String worker) {
    Result result = newest.get(worker);
    while (result != null && result.from > attempt) {
      result = result.earlier;
    }
    return result != null && result.isIn(attempt) ? result : null;
  }

  /** Returns the successes that an attempt begins with, in the order of their delivery. */
  Stream<Result> in(long attempt) {
    return inOrder.stream().filter(it -> it.isIn(attempt));
  }

  /** Returns the results of the given workers, without scanning the other results. */
  Stream<Result> in(long attempt, Set<String> workers) {
    return workers.stream()
        .map(worker -> in(attempt, worker))
        .filter(Objects::nonNull)
        .sorted(Comparator.comparingInt(it -> it.position));
  }

  /** Returns the successes of all attempts, including those that have been dropped. */
  Stream<Result> all() {
    return inOrder.stream();
  }

  void forget() {
    inOrder.forEach(it -> it.fate = it.fate.withoutResult());
  }
}
