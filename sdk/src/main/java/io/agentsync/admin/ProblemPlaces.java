package io.agentsync.admin;

import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The keys by which problems are recognized. They are part of the format of a state file. */
public final class ProblemPlaces {

  /** Separates the place of a sync point from its topic; no name contains it. */
  public static final String TOPIC = ": ";

  /** An agent that is merely late goes through these kinds as time passes. They are one reason. */
  private static final Set<CauseKind> LATE =
      Set.of(
          CauseKind.BUSY,
          CauseKind.DEADLINE_NEAR,
          CauseKind.DEADLINE_PASSED,
          CauseKind.TIMEOUT_TOO_SHORT,
          CauseKind.FAILS_REPEATEDLY);

  private ProblemPlaces() {}

  public static Current current(HealthProblem problem, ShownNames names) {
    String topic = problem.topic().isEmpty() ? "" : TOPIC + problem.topic();
    Function<String, String> key =
        id -> place(problem.kind(), new ScopedName(id, problem.scope()).label()) + topic;
    return new Current(
        key.apply(problem.id()),
        problem.ids().stream().map(key).collect(Collectors.toSet()),
        problem.severity(),
        problem.agents(),
        reasons(problem),
        problem.failedAt(),
        names.show(problem.message()).toString());
  }

  /** Pairs the reason with each agent, so that one agent's death does not hide another's. */
  private static Set<String> reasons(HealthProblem problem) {
    boolean late = problem.cause().filter(it -> LATE.contains(it.kind())).isPresent();
    String reason = late ? "LATE" : problem.reason().strip();
    return problem.agents().isEmpty()
        ? Set.of(reason)
        : problem.agents().stream().map(it -> it + TOPIC + reason).collect(Collectors.toSet());
  }

  /** Returns the problem of a store, or a part of it, that cannot be read. */
  public static Current unreadable(String place, String reason) {
    return new Current(
        place, Set.of(place), Severity.ERROR, Set.of(), Set.of(), Optional.empty(), reason);
  }

  /** Returns the key of a sync point or agent. */
  public static String place(Kind kind, String name) {
    return (kind == Kind.AGENT ? "agent " : "sync point ") + name;
  }
}
