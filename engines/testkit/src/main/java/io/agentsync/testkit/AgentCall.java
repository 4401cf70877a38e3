package io.agentsync.testkit;

import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One call at a sync point, as the calling agent saw it. A test records these and passes them to
 * {@link HistoryChecker}.
 *
 * @param process the name of the calling process, which may have been started several times
 * @param agent the agent that made the call
 * @param begunNanos when the call started, on a clock that all calls share
 * @param result what the call returned, or empty if its process was killed first
 */
public record AgentCall(String process, String agent, long begunNanos, Optional<Result> result) {

  /**
   * The result of a call.
   *
   * @param atNanos when the call returned
   * @param generation the number of the generation
   * @param outcome its outcome
   * @param arrived the agents that arrived
   * @param missing the agents that did not
   */
  public record Result(
      long atNanos,
      long generation,
      SyncOutcome outcome,
      Set<String> arrived,
      Set<String> missing) {

    /**
     * Converts a result, using the current time as the time of return. Call it as soon as the call
     * returns.
     */
    public static Result of(SyncResult result) {
      return new Result(
          System.nanoTime(),
          result.generation(),
          result.outcome(),
          result.arrived(),
          result.missing());
    }

    boolean success() {
      return outcome.success();
    }

    /** Returns whether the outcome belongs to a generation, and not only to this call. */
    boolean aboutGeneration() {
      // A generation cannot time out without arrivals, but a call that is held back can (SP-26).
      return outcome.ofGeneration() && !(outcome == SyncOutcome.TIMED_OUT && arrived.isEmpty());
    }

    boolean sameEnd(Result other) {
      return outcome == other.outcome
          && arrived.equals(other.arrived)
          && missing.equals(other.missing);
    }

    String line() {
      return "result %d %d %s %s %s"
          .formatted(
              atNanos,
              generation,
              outcome,
              String.join(",", arrived) + ";",
              String.join(",", missing) + ";");
    }

    static Result parse(String line) {
      String[] words = line.split(" ", -1);
      return new Result(
          Long.parseLong(words[1]),
          Long.parseLong(words[2]),
          SyncOutcome.valueOf(words[3]),
          ids(words[4]),
          ids(words[5]));
    }

    private static Set<String> ids(String word) {
      String list = word.substring(0, word.length() - 1);
      return list.isEmpty() ? Set.of() : new TreeSet<>(Set.of(list.split(",", -1)));
    }
  }

  /** Returns a copy of this call with the given result. */
  public AgentCall withResult(Result returned) {
    return new AgentCall(process, agent, begunNanos, Optional.of(returned));
  }
}
