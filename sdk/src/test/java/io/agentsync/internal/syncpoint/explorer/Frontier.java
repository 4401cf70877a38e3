package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.testing.TestSize;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;

/**
 * The states that an exploration has reached, but not yet expanded.
 *
 * <p>A complete exploration is breadth first, which finds the shortest way to a violation. A sample
 * follows random paths to their ends instead, because most faults show only after many steps. It is
 * complete too if the scenario has no more states than its limit.
 */
abstract class Frontier<T> {

  abstract void add(T state);

  abstract boolean hasNext();

  abstract T next();

  /** Returns a sample with a limit, unless the tests run at their full size. */
  static <T> Frontier<T> sized(int limit) {
    return TestSize.FULL ? complete() : new Sample<>(limit);
  }

  static <T> Frontier<T> complete() {
    return new Complete<>();
  }

  private static final class Complete<T> extends Frontier<T> {
    private final Queue<T> ahead = new ArrayDeque<>();

    @Override
    void add(T state) {
      ahead.add(state);
    }

    @Override
    boolean hasNext() {
      return !ahead.isEmpty();
    }

    @Override
    T next() {
      return ahead.remove();
    }
  }

  private static final class Sample<T> extends Frontier<T> {
    private final Random random = new Random(TestSize.SEED);

    /**
     * The states by the length of their paths, so that the many deep ones do not get every turn.
     */
    private final NavigableMap<Integer, List<T>> ahead = new TreeMap<>();

    private int left;
    private int depth;

    /** How many states have been added since the last one was taken. */
    private int successors;

    Sample(int limit) {
      this.left = limit;
    }

    @Override
    void add(T state) {
      ahead.computeIfAbsent(depth + 1, any -> new ArrayList<>()).add(state);
      successors++;
    }

    @Override
    boolean hasNext() {
      return left > 0 && !ahead.isEmpty();
    }

    @Override
    T next() {
      depth =
          successors > 0
              ? depth + 1
              : List.copyOf(ahead.keySet()).get(random.nextInt(ahead.size()));
      List<T> level = ahead.get(depth);
      T state =
          level.remove(
              level.size() - 1 - random.nextInt(successors > 0 ? successors : level.size()));
      if (level.isEmpty()) {
        ahead.remove(depth);
      }
      successors = 0;
      left--;
      return state;
    }
  }
}
