package io.agentsync.admin;

import io.agentsync.admin.KnownProblem.Hold;
import io.agentsync.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers problems, so that each one is reported once when it starts and once when it ends. A
 * problem is identified by its place and its agents, because its wording, times and counts can
 * change while it lasts.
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
   * @param lasting how long a problem that comes back before its end was reported must last to be
   *     reported again
   */
  public record Delays(Duration failure, Duration pause, Duration relapse, Duration lasting) {}

  /** How a problem compares with what has been reported. */
  public enum Change {
    NONE,
    WORSE,
    NEW
  }

  /**
   * A problem found by the current poll.
   *
   * @param place the place to check first
   * @param places all places that the problem affects
   * @param severity how serious the problem is
   * @param agents the agents that are causing it
   * @param culprits what is wrong with the agents that are causing it now
   * @param failedAt when the wait failed, or empty if agents are still waiting
   * @param message the description to use when reporting that the problem has ended
   * @param sharedByError whether other agents with the same error have the same problem
   */
  public record Current(
      String place,
      Set<String> places,
      Severity severity,
      Set<String> agents,
      List<AgentFingerprint> culprits,
      Optional<Instant> failedAt,
      String message,
      boolean sharedByError) {

    private Current asWarning() {
      return new Current(
          place, places, Severity.WARNING, agents, culprits, failedAt, message, sharedByError);
    }

    Set<String> keys() {
      return culprits.stream().flatMap(AgentFingerprint::keys).collect(Collectors.toSet());
    }
  }

  private final Delays delays;
  private final Map<String, KnownProblem> known;

  /** The places that were held back after the last poll. A store may have thousands of others. */
  private List<String> heldBack;

  private final Set<String> present = new HashSet<>();
  private final Set<String> presentAgents = new HashSet<>();

  /**
   * Creates an instance that continues from an earlier state.
   *
   * @param known the value of {@link #all} from an earlier instance, or an empty map
   */
  public KnownProblems(Delays delays, Map<String, KnownProblem> known) {
    this.delays = delays;
    this.known = new HashMap<>(known);
    this.heldBack = heldBackIn(known);
  }

  private static List<String> heldBackIn(Map<String, KnownProblem> known) {
    return known.entrySet().stream()
        .filter(it -> it.getValue().isHeldBack() && it.getValue().awaitsAllClear())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Records a problem, and returns whether it should be reported. It is new if it involves another
   * agent or has another error. An ongoing problem that spreads or moves to other places is not
   * new, but a failure at another place is.
   */
  public Change add(Current problem, Instant now) {
    if (isSharedWithAnother(problem, now) || isBriefRelapse(problem, now)) {
      return Change.NONE;
    }
    boolean failed = problem.failedAt().isPresent();
    Change change = compare(problem);
    boolean isNew = change != Change.NONE;
    Set<String> agents =
        problem.culprits().stream().map(AgentFingerprint::agent).collect(Collectors.toSet());
    presentAgents.addAll(agents);
    if (isNew && !agents.isEmpty()) {
      // This report takes the place of the earlier ones, so that there is only one all-clear.

      known.replaceAll(
          (place, its) ->
              !present.contains(place) && its.isAboutOnly(agents) ? its.withoutMessage() : its);
    }
    for (String place : problem.places()) {
      // Report the end of a problem once, no matter how many places it affects.
      boolean named = failed || (isNew && place.equals(problem.place()));
      KnownProblem before = known.get(place);
      if (before != null && before.isHeldBack()) {
        // Its all-clear is still owed, unless this report takes its place.
        if (!isNew && before.awaitsAllClear()) {
          continue;
        }
        before = before.end();
      }
      KnownProblem next = next(before, problem, isNew, named ? problem.message() : "", now);
      boolean first = present.add(place);
      // A milder problem at the same place must not make the worse one seem new in the next poll.
      known.put(place, first || before == null ? next : next.noMilderThan(before));
    }
    return change;
  }

  /** Compares a problem with the reported ones, without recording it. */
  public Change compare(Current problem) {
    if (!isNews(problem)) {
      return Change.NONE;
    }
    Current milder = problem.asWarning();
    boolean reportedHere =
        problem.places().stream().map(known::get).anyMatch(it -> it != null && it.awaitsAllClear());
    return areKnown(milder) || (reportedHere && !isNews(milder)) ? Change.WORSE : Change.NEW;
  }

  private boolean isNews(Current problem) {
    Predicate<String> news =
        place -> {
          KnownProblem before = known.get(place);
          return before == null || before.isHeldBack() || isNew(before, problem);
        };
    return problem.failedAt().isPresent()
        ? problem.places().stream().anyMatch(news)
        : problem.places().stream().allMatch(news) && !areKnown(problem);
  }

  /** Keeps the report about another agent with the same error open, if there is one. */
  private boolean isSharedWithAnother(Current problem, Instant now) {
    if (!problem.sharedByError()) {
      return false;
    }
    AgentFingerprint agent = problem.culprits().get(0);
    Predicate<KnownProblem> same =
        it ->
            it.awaitsAllClear()
                && !it.isHeldBack()
                && !it.causes().contains(agent.agent())
                && it.causes().stream().anyMatch(key -> key.endsWith(agent.errorOfAnyAgent()));
    keepIf((place, its) -> same.test(its), now);
    return known.values().stream().anyMatch(same);
  }

  /** Notes the return of a problem whose all-clear is being held back, unless it has lasted. */
  private boolean isBriefRelapse(Current problem, Instant now) {
    for (String place : heldBack) {
      KnownProblem its = Objects.requireNonNull(known.get(place));
      if (!its.isHeldBack() || !its.awaitsAllClear() || !isSame(problem, place, its)) {
        continue;
      }
      Instant back = its.is(Hold.RETURNED) ? its.told() : now;
      Instant since =
          problem.culprits().stream()
              .flatMap(it -> it.downSince().stream())
              .reduce(back, BinaryOperator.minBy(Comparator.naturalOrder()));
      if (since.plus(delays.lasting()).isAfter(now)) {
        known.put(place, its.heldBack(Hold.RETURNED, since).at(now));
        present.add(place);
        return true;
      }
    }
    return false;
  }

  private boolean isSame(Current problem, String place, KnownProblem earlier) {
    return problem.culprits().isEmpty()
        ? problem.places().contains(place) && !isNew(earlier, problem)
        : problem.culprits().stream().allMatch(it -> earlier.covers(it, problem.severity()));
  }

  /** Returns whether each agent of a problem has been reported for the same thing elsewhere. */
  public boolean areKnown(Current problem) {
    return !problem.culprits().isEmpty()
        && problem.culprits().stream().allMatch(it -> isKnown(it, problem.severity()));
  }

  private boolean isKnown(AgentFingerprint agent, Severity severity) {
    String key = agent.agent();
    return known.values().stream()
        .anyMatch(
            it -> it.causes().contains(key) && !it.isHeldBack() && it.covers(agent, severity));
  }

  private boolean isNew(KnownProblem before, Current problem) {
    return before.ended()
        || problem.severity().compareTo(before.severity()) > 0
        || !before.agents().containsAll(problem.agents())
        || problem.culprits().stream().anyMatch(it -> it.addsTo(before.causes()))
        || problem
            .failedAt()
            .filter(failed -> failed.isAfter(before.told().plus(delays.failure())))
            .isPresent();
  }

  private static KnownProblem next(
      @Nullable KnownProblem before, Current problem, boolean isNew, String message, Instant now) {
    if (before != null && !isNew && !before.ended()) {
      // A failure may be the first report about a place that was known only through its agent.
      return (before.message().isEmpty() ? before.withMessage(message) : before)
          .at(now)
          .with(problem);
    }
    Set<String> agents = new HashSet<>(problem.agents());
    Set<String> causes = new HashSet<>(problem.keys());
    boolean relapsed = before != null;
    if (before != null && !before.ended()) {
      agents.addAll(before.agents());
      causes.addAll(before.causes());
      relapsed = before.relapsed();
    }
    return new KnownProblem(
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
    keepIf((place, its) -> places.test(place), now);
  }

  private void keepIf(BiPredicate<String, KnownProblem> wanted, Instant now) {
    known.replaceAll(
        (place, its) -> {
          if (its.ended() || !wanted.test(place, its)) {
            return its;
          }
          present.add(place);
          return its.at(now);
        });
  }

  /**
   * Finishes a poll, and returns the problems that have ended since the previous poll, by place.
   */
  public Map<String, KnownProblem> finish(Instant now) {
    // A problem is not over while its agent is causing one elsewhere.
    present.forEach(place -> presentAgents.add(AgentFingerprint.AGENT + place));
    keepIf((place, its) -> its.causes().stream().anyMatch(presentAgents::contains), now);
    Map<String, KnownProblem> ended = new TreeMap<>();
    known.forEach(
        (place, its) -> {
          Duration pause = its.relapsed() ? delays.relapse() : delays.pause();
          if (!present.contains(place) && !its.ended() && !its.seen().plus(pause).isAfter(now)) {
            ended.put(place, its);
          }
        });
    ended.forEach((place, its) -> known.put(place, its.end()));
    // After an agent's all-clear, a wait that is still open must not stand in for its next problem.
    known.replaceAll(
        (place, its) ->
            its.ended()
                ? its
                : its.withoutAgents(
                    agent -> ended.containsKey(agent) && !ended.get(agent).message().isEmpty()));
    known.replaceAll(
        (place, its) ->
            its.ended() || present.contains(place) ? its : its.heldBack(Hold.PAUSED, its.told()));
    known.values().removeIf(its -> its.ended() && !its.seen().plus(delays.relapse()).isAfter(now));
    heldBack = heldBackIn(known);
    present.clear();
    presentAgents.clear();
    return ended;
  }

  /** Returns whether the poll at a time has found the problem at a place, or has kept it. */
  public boolean wasSeenAt(String place, Instant poll) {
    KnownProblem its = known.get(place);
    return its != null && its.seen().equals(poll);
  }

  /** Returns everything that is remembered, by place. */
  public Map<String, KnownProblem> all() {
    return Map.copyOf(known);
  }

  KnownProblems copy() {
    return new KnownProblems(delays, known);
  }
}
