package io.agentsync.admin;

import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.model.Severity;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.ScopedName;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The keys by which problems are recognized. They are part of the format of a state file. */
public final class ProblemPlaces {

  /** Separates the place of a sync point from its topic; no name contains it. */
  public static final String TOPIC = ": ";

  private ProblemPlaces() {}

  public static Current current(HealthProblem problem) {
    String topic = problem.topic().isEmpty() ? "" : TOPIC + problem.topic();
    Function<String, String> key =
        id -> place(problem.kind(), new ScopedName(id, problem.scope()).label()) + topic;
    return new Current(
        key.apply(problem.id()),
        problem.ids().stream().map(key).collect(Collectors.toSet()),
        problem.severity(),
        problem.agents(),
        problem.failedAt(),
        problem.message());
  }

  /** Returns the problem of a store, or a part of it, that cannot be read. */
  public static Current unreadable(String place, String reason) {
    return new Current(place, Set.of(place), Severity.ERROR, Set.of(), Optional.empty(), reason);
  }

  /** Returns the key of a sync point or agent. */
  public static String place(Kind kind, String name) {
    return (kind == Kind.AGENT ? "agent " : "sync point ") + name;
  }
}
