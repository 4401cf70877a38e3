package io.agentsync.admin;

import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.model.Severity;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The keys by which problems are recognized. They are part of the format of a state file. */
public final class ProblemPlaces {

  /** Separates the place of a sync point from its topic; no name contains it. */
  public static final String TOPIC = ": ";

  private static final String UNWRITABLE = "store: unwritable";

  /** Earlier versions have saved other keys for these errors, under the source {@code agent}. */
  private static final String OWN_ERROR = "ending";

  private ProblemPlaces() {}

  public static Current current(Incident incident, ShownNames names) {
    HealthProblem problem = incident.problem();
    String type =
        problem.type() == HealthProblem.Type.FINDING ? problem.reason() : problem.type().key();
    String topic = type.isEmpty() ? "" : TOPIC + type;
    Function<String, String> key =
        id ->
            problem.kind() == Kind.STORE
                ? UNWRITABLE
                : place(problem.kind(), new ScopedName(id, problem.scope()).label()) + topic;

    return new Current(
        key.apply(problem.id()),
        problem.ids().stream().map(key).collect(Collectors.toSet()),
        problem.severity(),
        problem.agents(),
        incident.culprits().stream()
            .map(
                it ->
                    new AgentFingerprint(
                        place(Kind.AGENT, it.name().label()),
                        it.condition(),
                        it.ownError() ? OWN_ERROR : Kind.SYNC_POINT.noun(),
                        it.error(),
                        it.downSince()))
            .toList(),
        problem.failedAt().filter(any -> incident.endedAt().isPresent()),
        names.show(problem.message()).toString(),
        problem.type() == HealthProblem.Type.FAILED_BLOCK);
  }

  /** Returns the problem of a store, or a part of it, that cannot be read. */
  public static Current unreadable(String place, String reason) {
    return new Current(
        place, Set.of(place), Severity.ERROR, Set.of(), List.of(), Optional.empty(), reason, false);
  }

  /** Returns the key of the silence of a program, or of the team at a phase. */
  public static String quiet(String place) {
    return place + TOPIC + HealthProblem.Type.QUIET.key();
  }

  public static boolean isQuiet(String place) {
    return place.endsWith(quiet(""));
  }

  /** Returns the key of a sync point or agent. */
  public static String place(Kind kind, String name) {
    return kind.noun() + " " + name;
  }

  /** Returns the key of the sync point or agent that has a problem. */
  public static String subject(String place) {
    int topic = place.indexOf(TOPIC);
    return topic < 0 ? place : place.substring(0, topic);
  }
}
