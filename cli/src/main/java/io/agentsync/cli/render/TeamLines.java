package io.agentsync.cli.render;

import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.QuietTeam;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;

/** Says where each team is, above the sync points that are its phases. */
public final class TeamLines {

  /** What every output says of a team that is not {@linkplain Team#running running}. */
  public static final String NOT_RUNNING = "no member is running";

  private static final int MOST_TEAMS = 3;
  private static final int MOST_NAMES = 4;

  private final List<WaitStatus> points;
  private final List<Team> cleanedUp;
  private final List<QuietTeam> quiet;
  private final List<Explanation> causes;
  private final Instant now;

  /**
   * Takes the teams of some sync points, and the teams whose phases a cleanup has removed.
   *
   * @param quiet the teams that get a second line if members are down
   */
  public TeamLines(
      List<WaitStatus> points,
      List<Team> cleanedUp,
      List<QuietTeam> quiet,
      List<Explanation> causes,
      Instant now) {
    this.points = points;
    this.cleanedUp = cleanedUp;
    this.quiet = quiet;
    this.causes = causes;
    this.now = now;
  }

  /** Returns the lines of each team, wrapped, with the longest wait first. */
  public List<String> lines(TextStyle style) {
    return lines(MOST_TEAMS, style);
  }

  /** Returns the same for a few teams, and counts the others. */
  public List<String> lines(int most, TextStyle style) {
    List<Team> teams = new ArrayList<>(Team.among(points));
    teams.addAll(cleanedUp);
    // Each finished job leaves a team behind, which is news only in a report on that job.
    if (teams.stream().map(Team::scope).distinct().count() > 1) {
      teams.removeIf(it -> it.scope().isJob() && !it.isActive() && !it.hasCrashed());
    }
    if (teams.isEmpty()) {
      return List.of();
    }
    teams.sort(
        Comparator.comparing((Team it) -> !it.isActive())
            .thenComparing(it -> it.waitingSince().orElse(Instant.MAX))
            .thenComparing(it -> advice(it).isEmpty()));
    WaitingFor waits = new WaitingFor(points, causes);
    ShortScopes scopes = ShortScopes.of(points, style);
    List<String> lines = new ArrayList<>();
    for (Team team : teams.subList(0, Math.min(most, teams.size()))) {
      lines.addAll(
          style.wrap(
              style.paint(Tone.STRONG, "Team " + name(team, scopes::name))
                  + style.plain(
                      guests(team)
                          + ": "
                          + position(team)
                          + ", "
                          + state(team, waits)
                          + takeover(team)),
              2));
      advice(team).ifPresent(it -> lines.addAll(style.wrap(style.plain("  " + it), 2)));
    }
    if (teams.size() > most) {
      lines.add(style.paint(Tone.MUTED, "and " + Phrases.count(teams.size() - most, "more team")));
    }
    return lines;
  }

  /** Returns words such as {@code ann, bob in job 7}. */
  public static String name(Team team, Function<Scope, String> scopeName) {
    Scope scope = team.scope();
    return Phrases.first(team.members(), MOST_NAMES)
        + (scope.run().isEmpty() ? "" : " in " + scope.noun() + " " + scopeName.apply(scope));
  }

  /** Returns the {@link #lines}, followed by an empty line if there are any. */
  public List<String> paragraph(TextStyle style) {
    List<String> lines = new ArrayList<>(lines(style));
    if (!lines.isEmpty()) {
      lines.add("");
    }
    return lines;
  }

  private Optional<String> advice(Team team) {
    return quiet.stream()
        .filter(it -> it.team().scope().equals(team.scope()))
        .filter(it -> it.team().phases().equals(team.phases()))
        .findFirst()
        .flatMap(QuietTeam::advice);
  }

  /** Returns the guests and applicants in parentheses, or nothing if there are none. */
  private static String guests(Team team) {
    StringJoiner groups = new StringJoiner("; ", " (", ")").setEmptyValue("");
    addGroup("guest", team.guests(), groups);
    if (!team.leaving().isEmpty()) {
      groups.add(Phrases.first(NameOrder.sorted(team.leaving()), MOST_NAMES) + " leaving");
    }
    addGroup("applicant", team.applicants(), groups);
    return groups.toString();
  }

  private static void addGroup(String noun, Set<String> names, StringJoiner groups) {
    if (!names.isEmpty()) {
      groups.add(
          noun
              + (names.size() == 1 ? " " : "s ")
              + Phrases.first(NameOrder.sorted(names), MOST_NAMES));
    }
  }

  /** A team that has stopped between two rounds may have finished, and never begin the next. */
  private static String position(Team team) {
    return !team.isActive()
            && !team.hasCrashed()
            && team.position().index() == 0
            && team.round() > 1
        ? "has completed round " + (team.round() - 1)
        : team.toString();
  }

  private String state(Team team, WaitingFor waits) {
    if (team.hasCrashed()) {
      return "where %s %s crashed%s"
          .formatted(
              Phrases.some(team.failed()),
              team.failed().size() == 1 ? "has" : "have",
              team.running() ? "" : "; " + NOT_RUNNING);
    }
    if (!team.running()) {
      return NOT_RUNNING;
    }
    if (team.waitingSince().isPresent() && !team.missing().isEmpty()) {
      Sleeps sleeps =
          points.stream()
              .filter(it -> it.team().equals(Optional.of(team)))
              .map(WaitStatus::sleeps)
              .reduce(Sleeps.NONE, Sleeps::and);
      return "waiting %s for %s%s"
          .formatted(
              TimeText.since(sleeps.skipSince(team.waitingSince().get()), now),
              waits.withReasons(team.scope(), team.missing()),
              waits
                  .untilGuestsAreDropped(team, now)
                  .map(it -> "; it continues within " + TimeText.length(it))
                  .orElse(""));
    }
    return team.phaseBegan()
        .map(began -> "which began " + TimeText.ago(began, now))
        .orElse("which no member has finished");
  }

  private static String takeover(Team team) {
    return team.tookOverFrom().isEmpty()
        ? ""
        : "; it has taken over this position from the team of " + Phrases.some(team.tookOverFrom());
  }

  /** Moves the phases of each team together and into their order, where the first of them is. */
  public static List<WaitStatus> inTeamOrder(List<WaitStatus> sorted) {
    Map<ScopedName, WaitStatus> phases = new HashMap<>();
    sorted.stream().filter(it -> it.team().isPresent()).forEach(it -> phases.put(it.name(), it));
    if (phases.isEmpty()) {
      return sorted;
    }
    List<WaitStatus> ordered = new ArrayList<>();
    Set<ScopedName> placed = new HashSet<>();
    for (WaitStatus point : sorted) {
      for (String id : point.team().map(Team::phases).orElse(List.of(point.name().id()))) {
        ScopedName name = new ScopedName(id, point.scope());
        WaitStatus next = name.equals(point.name()) ? point : phases.get(name);
        if (next != null && placed.add(name)) {
          ordered.add(next);
        }
      }
    }
    return ordered;
  }
}
