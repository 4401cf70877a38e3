package io.agentsync.admin;

import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.QuietProgram;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Turns health problems into incidents. */
final class Incidents {
  private Incidents() {}

  static Incident ofWaits(HealthProblem problem, Map<ScopedName, WaitStatus> all) {
    List<WaitStatus> waits =
        problem.ids().stream()
            .map(id -> all.get(new ScopedName(id, problem.scope())))
            .filter(Objects::nonNull)
            .toList();
    Map<String, String> errors = new TreeMap<>();
    if (problem.failedAt().isPresent()) {
      waits.stream()
          .flatMap(it -> it.gather().stream())
          .flatMap(it -> it.failures().entrySet().stream())
          .filter(
              it ->
                  it.getValue().kind() == WorkerFailure.Kind.FAILED
                      && !problem.agents().contains(it.getKey()))
          .forEach(it -> errors.put(it.getKey(), it.getValue().message()));
    }
    Set<String> marks =
        waits.stream().map(it -> mark(it.name(), it.firstGeneration())).collect(Collectors.toSet());
    return new Incident(
        problem, problem.scope(), marks, signs(problem, waits), problem.failedAt(), errors);
  }

  /** Returns the key of a generation, which is part of the state file's format. */
  static String mark(ScopedName wait, long generation) {
    return wait.label() + " #" + generation;
  }

  /** These keys are part of the state file's format. */
  private static Set<String> signs(HealthProblem problem, List<WaitStatus> waits) {
    Set<String> signs = new HashSet<>();
    // An error at an open wait announces the failure, unless that has only other culprits.
    if (problem.severity() == Severity.ERROR) {
      signs.add(blaming(problem.agents()));
      problem.agents().forEach(it -> signs.add(blaming(Set.of(it))));
    }
    // A wait whose agents have all died stays open until a cleanup notices its deadline.
    if (waits.stream()
        .allMatch(
            it -> problem.failedAt().isPresent() ? endedAtDeadline(it) : isDeserted(it, problem))) {
      signs.add("deadline");
    }
    return signs;
  }

  private static String blaming(Set<String> agents) {
    return String.valueOf(agents.hashCode());
  }

  private static boolean endedAtDeadline(WaitStatus wait) {
    SyncOutcome outcome = wait.status().outcome().orElse(null);
    return outcome == SyncOutcome.TIMED_OUT
        || (outcome == SyncOutcome.FORCED && wait.status().actor().isEmpty());
  }

  private static boolean isDeserted(WaitStatus wait, HealthProblem problem) {
    return problem.cause().filter(it -> it.kind() == CauseKind.DIED_WAITING).isPresent()
        && problem.agents().containsAll(wait.waiting());
  }

  static Incident ofQuiet(QuietProgram program, Severity severity, Instant now) {
    Scope job = program.name().scope();
    HealthProblem problem =
        new HealthProblem(
            HealthProblem.Kind.AGENT,
            program.name().id(),
            job,
            severity,
            Text.of(program.message(now)),
            HealthProblem.QUIET,
            Set.of(),
            Optional.empty(),
            program.holdsUpNextRun(now) ? "holds up a run" : "quiet",
            Optional.empty());
    return new Incident(problem, job, Set.of(), Set.of(), Optional.empty(), Map.of());
  }

  static Incident ofAgent(AgentTrouble agent) {
    Optional<Scope> fails =
        Optional.of(agent.worksIn())
            .filter(any -> agent.concern() == AgentTrouble.Concern.FAILS_ITS_JOB);
    // Unlike the name of a job's agent, the name of a shared agent does not say where it failed.
    String run =
        fails
            .filter(it -> !it.isJob())
            .flatMap(Scope::run)
            .map(" (in run %s)"::formatted)
            .orElse("");
    HealthProblem problem =
        new HealthProblem(
            HealthProblem.Kind.AGENT,
            agent.id(),
            agent.name().scope(),
            agent.severity(),
            Text.of(Text.quote(agent.message()), run),
            "",
            Set.of(),
            Optional.empty(),
            agent.reason(),
            fails);
    return new Incident(
        problem,
        agent.worksIn(),
        Set.of(agent.mark()),
        agent.severity() == Severity.ERROR ? Set.of(blaming(Set.of())) : Set.of(),
        // An agent outside runs is a problem until it is restarted or removed.
        agent.endedAt().filter(any -> agent.worksIn().run().isPresent()),
        agent.errorLine().map(line -> Map.of(agent.id(), line)).orElse(Map.of()));
  }
}
