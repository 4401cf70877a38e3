package io.agentsync.admin;

import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ScopedName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Counts each failure once, and reports each reason at most once in 12 hours. A job that fails
 * every night is reported every night, but one that fails every minute only twice a day.
 *
 * <p>An instance serves one check, and is not thread-safe.
 */
public final class ReportedReasons {
  /** The time between two reports of one reason. */
  public static final Duration QUIET = Duration.ofHours(12);

  /**
   * How long a failure is remembered after it was last seen, if part of the store is unreadable.
   */
  public static final Duration LONGEST_DOUBT = Duration.ofDays(30);

  /** Keeps the state small if a reason never ends, and its agents always have new names. */
  private static final int MOST_DETAILS = 1_000;

  /**
   * What one check passes on to the next. The component names are part of a file format.
   *
   * @param checked when the whole store was last read
   * @param counted the marks of the failures that have been counted, each with the time when it was
   *     last seen
   */
  public record State(
      Instant checked, Map<String, Instant> counted, Map<String, Reported> reasons) {
    public static State startingAt(Instant time) {
      return new State(time, Map.of(), Map.of());
    }
  }

  /**
   * A reason that has been reported.
   *
   * @param repeats how often it has occurred since
   * @param latest describes the latest of these repeats
   */
  public record Reported(Instant at, Set<String> details, long repeats, Example latest) {}

  /** The words for one incident, and the command that explains it. */
  public record Example(String text, String command) {}

  /** An incident to report, which stands for {@code times} that have not been reported. */
  public record News(Incident incident, long times) {}

  private final State before;
  private final Instant now;
  private final Map<String, Instant> counted = new TreeMap<>();
  private final Map<String, Reported> reasons;

  public ReportedReasons(State before, Instant now) {
    this.before = before;
    this.now = now;
    this.reasons = new TreeMap<>(before.reasons());
  }

  /** Notes an incident, and returns whether it is a failure that no earlier check has counted. */
  public boolean isNewFailure(Incident incident) {
    if (incident.endedAt().isEmpty()) {
      incident.marks().stream()
          .flatMap(it -> announcements(it, incident))
          .forEach(it -> counted.put(it, now));
      return false;
    }
    incident.marks().forEach(it -> counted.put(it, now));
    return incident.marks().stream()
        .anyMatch(it -> !before.counted().containsKey(it) && !isAnnounced(it, incident));
  }

  /**
   * A team's wait is still open after it has failed, so this very check may have announced that.
   */
  private boolean isAnnounced(String mark, Incident incident) {
    return announcements(mark, incident)
        .anyMatch(it -> before.counted().containsKey(it) || counted.containsKey(it));
  }

  private static Stream<String> announcements(String mark, Incident incident) {
    return incident.signs().stream().map(sign -> mark + " " + sign);
  }

  /** Notes the agents that have ended, so that none becomes news when its wait is cleaned up. */
  public void noteEnded(List<AgentTrouble> agents) {
    agents.stream()
        .filter(it -> it.endedAt().isPresent() && it.worksIn().run().isPresent())
        .forEach(
            it -> {
              counted.put(it.mark(), now);
              it.leftBehind()
                  .forEach(
                      (id, generation) ->
                          counted.put(
                              Incidents.mark(new ScopedName(id, it.worksIn()), generation), now));
            });
  }

  /** Counts new incidents, and returns those to report, each the latest of its kind. */
  public List<News> add(List<Incident> incidents, Function<Incident, Example> words) {
    Map<String, List<Incident>> groups = new LinkedHashMap<>();
    incidents.forEach(it -> groups.computeIfAbsent(it.reason(), any -> new ArrayList<>()).add(it));
    List<News> news = new ArrayList<>();
    groups.forEach(
        (reason, same) -> {
          same.sort(Comparator.comparing((Incident it) -> it.endedAt().orElse(now)).reversed());
          news.addAll(add(reason, same, words.apply(same.get(0))));
        });
    return news;
  }

  private List<News> add(String reason, List<Incident> same, Example latest) {
    Optional<Reported> earlier = Optional.ofNullable(reasons.get(reason));
    Optional<Reported> recent = earlier.filter(it -> !isDue(it));
    Set<String> details = new TreeSet<>(recent.map(Reported::details).orElse(Set.of()));
    long repeats = earlier.map(Reported::repeats).orElse(0L);
    List<News> news = new ArrayList<>();
    for (Incident each : same) {
      if (details.addAll(each.details()) || (recent.isEmpty() && news.isEmpty())) {
        news.add(new News(each, 1));
      } else {
        repeats++;
      }
    }
    news.forEach(it -> details.add(place(it.incident())));
    if (recent.isEmpty()) {
      news.set(0, new News(same.get(0), 1 + repeats));
      repeats = 0;
    }
    reasons.put(
        reason, new Reported(recent.map(Reported::at).orElse(now), details, repeats, latest));
    return news;
  }

  /** Returns whether the reason of an incident has been reported for this very job or run. */
  public boolean wasReportedHere(Incident incident) {
    Reported earlier = reasons.get(incident.reason());
    return earlier != null && earlier.details().contains(place(incident));
  }

  private static String place(Incident incident) {
    return "in " + incident.run().arguments();
  }

  /** Returns the repeats that have been held back long enough. Call this after {@link #add}. */
  public List<Reported> takeRepeats() {
    reasons.values().removeIf(it -> isDue(it) && it.repeats() == 0);
    List<Reported> due = reasons.values().stream().filter(this::isDue).toList();
    reasons.replaceAll(
        (reason, it) ->
            isDue(it)
                ? new Reported(
                    now,
                    it.details().size() > MOST_DETAILS ? Set.of() : it.details(),
                    0,
                    it.latest())
                : it);
    return due;
  }

  /** A clock that was set back must not silence a reason for long. */
  private boolean isDue(Reported reason) {
    return Duration.between(reason.at(), now).abs().compareTo(QUIET) >= 0;
  }

  /** Returns the state for the next check, given whether this one could read everything. */
  public State finish(boolean complete) {
    if (!complete) {
      before
          .counted()
          .forEach(
              (mark, seen) -> {
                if (seen.plus(LONGEST_DOUBT).isAfter(now)) {
                  counted.putIfAbsent(mark, seen);
                }
              });
    }
    // What could not be read may hold a failure, so the next check covers this period again.
    boolean again = !complete && before.checked().plus(LONGEST_DOUBT).isAfter(now);
    return new State(again ? before.checked() : now, counted, reasons);
  }
}
