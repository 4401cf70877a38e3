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
 * Remembers problems, to tell each once when it begins and once when it has ended. A problem is
 * known by its place: its words, times and counts may change. Not safe for several threads.
 *
 * <p>One look at a store calls {@link #add} for each problem, and then {@link #finish}.
 */
public final class KnownProblems {

  /**
   * How long changes have to last.
   *
   * @param failure another failure at the same place is a new problem if it comes this much later
   * @param pause a problem that is gone for less than this has not ended
   * @param relapse the same for a problem that has come back within this time
   */
  public record Patience(Duration failure, Duration pause, Duration relapse) {}

  /**
   * A problem as it is now.
   *
   * @param place where to look first
   * @param places all places where it is
   * @param agents the agents that cause it
   * @param failedAt the time of the failure; empty if agents still wait
   * @param message what it is, for when it has ended
   */
  public record Current(
      String place,
      Set<String> places,
      Severity severity,
      Set<String> agents,
      Optional<Instant> failedAt,
      String message) {}

  /**
   * What is known of the problem at one place.
   *
   * @param told when it was new, or when it had failed then
   * @param seen when it was there for the last time
   * @param ended whether its end was told
   * @param relapsed whether it has come back
   * @param message its words when it was new
   */
  public record Known(
      Severity severity,
      Set<String> agents,
      Instant told,
      Instant seen,
      boolean ended,
      boolean relapsed,
      String message) {

    public Known {
      agents = Names.sorted(agents);
    }

    private Known at(Instant now) {
      return new Known(severity, agents, told, now, ended, relapsed, message);
    }

    private Known end() {
      return new Known(severity, agents, told, seen, true, relapsed, message);
    }
  }

  private final Patience delays;
  private final Map<String, Known> known;
  private final Set<String> present = new HashSet<>();

  /**
   * Creates a memory.
   *
   * @param known what another memory has returned by {@link #all}
   */
  public KnownProblems(Patience delays, Map<String, Known> known) {
    this.delays = delays;
    this.known = new HashMap<>(known);
  }

  /**
   * Remembers a problem, and returns whether it is new, worse, or caused by another agent. While
   * agents wait, more of them may wait at more places because of the same problem; but each failure
   * counts.
   */
  public boolean add(Current problem, Instant now) {
    boolean failed = problem.failedAt().isPresent();
    Predicate<String> news = place -> isNew(known.get(place), problem);
    boolean isNew =
        failed
            ? problem.places().stream().anyMatch(news)
            : problem.places().stream().allMatch(news);
    for (String place : problem.places()) {
      // The end of one problem is told once, however many agents wait because of it.
      String message = failed || place.equals(problem.place()) ? problem.message() : "";
      known.put(place, next(known.get(place), problem, isNew, message, now));
      present.add(place);
    }
    return isNew;
  }

  private boolean isNew(@Nullable Known before, Current problem) {
    return before == null
        || before.ended()
        || problem.severity().compareTo(before.severity()) > 0
        || !before.agents().containsAll(problem.agents())
        || problem
            .failedAt()
            .filter(failed -> failed.isAfter(before.told().plus(delays.failure())))
            .isPresent();
  }

  private static Known next(
      @Nullable Known before, Current problem, boolean isNew, String message, Instant now) {
    if (before != null && !isNew) {
      return before.at(now);
    }
    Set<String> agents = new HashSet<>(problem.agents());
    boolean relapsed = before != null;
    if (before != null && !before.ended()) {
      agents.addAll(before.agents());
      relapsed = before.relapsed();
    }
    return new Known(
        problem.severity(), agents, problem.failedAt().orElse(now), now, false, relapsed, message);
  }

  /** Keeps the problems at some places, because it is not known whether they have ended. */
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

  /** Ends a look, and returns the problems that have ended since the last one, by their places. */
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

  /** Returns all that is remembered. */
  public Map<String, Known> all() {
    return Map.copyOf(known);
  }
}
