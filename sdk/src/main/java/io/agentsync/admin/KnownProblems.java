package io.agentsync.admin;

import io.agentsync.model.Names;
import io.agentsync.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Remembers problems, so that each one is reported once when it starts and once when it ends. A
 * problem is identified by its place, because its wording, times and counts can change while it
 * lasts.
 *
 * <p>On each poll of the store, call {@link #add} for every problem and then call {@link #finish}.
 * This class is not thread-safe.
 */
public final class KnownProblems {

  /**
   * The delays that keep a repeating or intermittent problem from being reported too often.
   *
   * @param failure how much later another failure at the same place must occur to count as a new
   *     problem
   * @param pause how long a problem must be gone to count as ended
   * @param relapse replaces {@code pause} for a problem that has already come back once within this
   *     time
   */
  public record Patience(Duration failure, Duration pause, Duration relapse) {}

  /**
   * A problem found by the current poll.
   *
   * @param place the place to check first
   * @param places all places that the problem affects
   * @param severity how serious the problem is
   * @param agents the agents that are causing it
   * @param causes what is wrong with each of them, as keys that stay the same while it lasts
   * @param failedAt when the wait failed, or empty if agents are still waiting
   * @param message the description to use when reporting that the problem has ended
   */
  public record Current(
      String place,
      Set<String> places,
      Severity severity,
      Set<String> agents,
      Set<String> causes,
      Optional<Instant> failedAt,
      String message) {}

  /**
   * What is remembered about the problem at one place. {@code stats --changes} saves this record,
   * so the component names are part of a file format.
   *
   * @param severity how serious the problem was when it was reported
   * @param agents the agents that have caused it
   * @param causes the keys that it has had; empty if an older version has not saved them
   * @param told when it was reported or, for a failure, when the reported failure occurred
   * @param seen when it was last seen
   * @param ended whether its end has been reported
   * @param relapsed whether it has come back after ending
   * @param message its description when it was reported
   */
  public record Known(
      Severity severity,
      Set<String> agents,
      Set<String> causes,
      Instant told,
      Instant seen,
      boolean ended,
      boolean relapsed,
      String message) {

    public Known {
      agents = Names.sorted(agents);
      causes = Names.sorted(causes);
    }

    private Known at(Instant now) {
      return new Known(severity, agents, causes, told, now, ended, relapsed, message);
    }

    private Known withCausesOf(Current problem) {
      return causes.isEmpty()
          ? new Known(severity, agents, problem.causes(), told, seen, ended, relapsed, message)
          : this;
    }

    private Known noMilderThan(Known other) {
      return severity.compareTo(other.severity) >= 0
          ? this
          : new Known(other.severity, agents, causes, told, seen, ended, relapsed, other.message);
    }

    private Known end() {
      return new Known(severity, agents, causes, told, seen, true, relapsed, message);
    }
  }

  private final Patience delays;
  private final Map<String, Known> known;
  private final Set<String> present = new HashSet<>();

  /**
   * Creates an instance that continues from an earlier state.
   *
   * @param known the value of {@link #all} from an earlier instance, or an empty map
   */
  public KnownProblems(Patience delays, Map<String, Known> known) {
    this.delays = delays;
    this.known = new HashMap<>(known);
  }

  /**
   * Records a problem, and returns whether it should be reported because it is new, has become
   * worse, involves another agent or has another reason. An ongoing problem that spreads to more
   * places is not new, but a failure at another place is.
   */
  public boolean add(Current problem, Instant now) {
    boolean failed = problem.failedAt().isPresent();
    Predicate<String> news = place -> isNew(known.get(place), problem);
    boolean isNew =
        failed
            ? problem.places().stream().anyMatch(news)
            : problem.places().stream().allMatch(news);
    for (String place : problem.places()) {
      // Report the end of a problem once, no matter how many places it affects.
      String message = failed || place.equals(problem.place()) ? problem.message() : "";
      Known before = known.get(place);
      Known next = next(before, problem, isNew, message, now);
      boolean first = present.add(place);
      // A milder problem at the same place must not make the worse one seem new in the next poll.
      known.put(place, first || before == null ? next : next.noMilderThan(before));
    }
    return isNew;
  }

  private boolean isNew(@Nullable Known before, Current problem) {
    return before == null
        || before.ended()
        || problem.severity().compareTo(before.severity()) > 0
        || !before.agents().containsAll(problem.agents())
        || (!before.causes().isEmpty() && !before.causes().containsAll(problem.causes()))
        || problem
            .failedAt()
            .filter(failed -> failed.isAfter(before.told().plus(delays.failure())))
            .isPresent();
  }

  private static Known next(
      @Nullable Known before, Current problem, boolean isNew, String message, Instant now) {
    if (before != null && !isNew) {
      return before.at(now).withCausesOf(problem);
    }
    Set<String> agents = new HashSet<>(problem.agents());
    Set<String> causes = new HashSet<>(problem.causes());
    boolean relapsed = before != null;
    if (before != null && !before.ended()) {
      agents.addAll(before.agents());
      causes.addAll(before.causes());
      relapsed = before.relapsed();
    }
    return new Known(
        problem.severity(),
        agents,
        causes,
        problem.failedAt().orElse(now),
        now,
        false,
        relapsed,
        message);
  }

  /**
   * Treats the problems at the matching places as still present, for places that could not be
   * checked.
   */
  public void keep(Predicate<String> places, Instant now) {
    known.replaceAll(
        (place, its) -> {
          if (its.ended() || !places.test(place)) {
            return its;
          }
          present.add(place);
          return its.at(now);
        });
  }

  /**
   * Finishes a poll, and returns the problems that have ended since the previous poll, by place.
   */
  public Map<String, Known> finish(Instant now) {
    Map<String, Known> ended = new TreeMap<>();
    known.forEach(
        (place, its) -> {
          Duration pause = its.relapsed() ? delays.relapse() : delays.pause();
          if (!present.contains(place) && !its.ended() && !its.seen().plus(pause).isAfter(now)) {
            ended.put(place, its);
          }
        });
    ended.forEach((place, its) -> known.put(place, its.end()));
    known.values().removeIf(its -> its.ended() && !its.seen().plus(delays.relapse()).isAfter(now));
    present.clear();
    return ended;
  }

  /** Returns everything that is remembered, by place. */
  public Map<String, Known> all() {
    return Map.copyOf(known);
  }
}
