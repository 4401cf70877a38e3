package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whom the replay of a job's completed generation has to wait for (SP-28). A teammate that
 * has been started again may be redoing the work that the generation vouches for.
 *
 * <p>Each method takes the moment at which the agent has last been started.
 */
public record ReplayRule(SyncPoint point, Generation completed) {

  /** Returns whether an agent has been started again since it took part, and has not come back. */
  public boolean isAway(String agent, Moment start) {
    Arrive arrival = completed.arrivalOf(agent).orElse(null);
    if (arrival == null) {
      return false;
    }
    // An arrival without a session lets its agent end, and start other work, before the end.
    Moment part = arrival.session().isPresent() ? arrival.at() : completed.end().orElseThrow().at();
    return isBefore(part, start) && !hasReplayed(point, completed, agent, start);
  }

  /**
   * Returns whether such an agent has skipped this generation: it is waiting for the caller, or has
   * come back to a generation that it first reached after this one.
   *
   * @param job the sync points and gathers of the job
   */
  public boolean hasSkipped(String agent, Moment start, String caller, List<SyncPoint> job) {
    Moment first = completed.arrivalOf(agent).orElseThrow().at();
    for (SyncPoint other : job) {
      for (Generation generation : other.generations()) {
        if (hasReplayed(other, generation, agent, start)
            && generation.arrivalOf(agent).filter(it -> isBefore(first, it.at())).isPresent()) {
          return true;
        }
      }
    }
    return awaitedBy(agent, start, job).contains(caller);
  }

  /** Returns whom an agent is waiting for, itself or through other agents that are waiting. */
  private static Set<String> awaitedBy(String agent, Moment start, List<SyncPoint> job) {
    List<Generation> open = job.stream().flatMap(it -> it.open().stream()).toList();
    Set<String> awaited = new HashSet<>();
    Deque<String> next = new ArrayDeque<>(List.of(agent));
    while (!next.isEmpty()) {
      String waiter = next.remove();
      for (Generation wait : open) {
        Arrive arrival = wait.arrivalOf(waiter).orElse(null);
        if (arrival != null && !(waiter.equals(agent) && isBefore(arrival.at(), start))) {
          wait.missing().stream().filter(awaited::add).forEach(next::add);
        }
      }
    }
    return awaited;
  }

  private static boolean hasReplayed(
      SyncPoint point, Generation generation, String agent, Moment start) {
    return point
        .replays()
        .of(generation, agent)
        .filter(it -> !isBefore(it.at(), start))
        .isPresent();
  }

  /** Compares by the wall clocks if there is no better one, as after a reboot. */
  private static boolean isBefore(Moment one, Moment other) {
    return !one.elapsedUntil(other).isZero();
  }
}
