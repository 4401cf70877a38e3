package io.agentsync.model.report;

import io.agentsync.model.CauseKind;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Severity;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Culprit.Condition;
import io.agentsync.model.text.ErrorSummary;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the problems that the causes and findings of waits amount to. */
public final class WaitProblems {
  private WaitProblems() {}

  /** Returns one problem for each cause, harmless or not, and for each further warning. */
  public static List<HealthProblem> in(StoreReport report) {
    Map<ScopedName, WaitStatus> waits = new HashMap<>();
    report.points().forEach(it -> waits.put(it.name(), it));
    Stream<HealthProblem> ofCauses =
        Explanation.stillRelevant(report.causes(), report.points()).stream()
            // Only a wait that is still open can become a problem.
            .filter(it -> it.urgent() || !it.over())
            .map(it -> ofCause(it, it.severity(), waits.get(it.place())));
    Stream<HealthProblem> ofFindings =
        report.diagnoses().stream()
            .filter(WaitDiagnosis::hasFurtherWarning)
            .flatMap(it -> Grouping.events(it).unexplained().stream())
            .filter(HealthProblem::counts);
    return Stream.concat(ofCauses, ofFindings).map(it -> identified(it, waits)).toList();
  }

  /** Describes a failure whose wait has been repeated or cleaned up since. */
  public static HealthProblem ofVanished(
      Explanation cause, WaitStatus wait, Optional<WaitStatus> retry) {
    HealthProblem found =
        identified(ofCause(cause, Severity.ERROR, wait), Map.of(wait.name(), wait));
    // A failed attempt at a phase keeps its culprits, which may have been reported elsewhere.
    return found.toBuilder()
        .culprits(wait.phase().isPresent() ? found.culprits() : List.of())
        .vanished(List.of(wait), retry)
        .build();
  }

  private static HealthProblem ofCause(
      Explanation cause, Severity severity, @Nullable WaitStatus wait) {
    boolean isDamage = cause.kind() == CauseKind.DAMAGED;
    // In a job, only the members of a team are expected to restart after a clean stop.
    boolean mayRestart = !cause.scope().isJob() || (wait != null && wait.phase().isPresent());
    return new ProblemBuilder(
            isDamage ? HealthProblem.Type.DAMAGE : HealthProblem.Type.CAUSE,
            cause.place(),
            severity,
            cause.message())
        .cause(cause)
        .code(SameReason.of(cause))
        .agents(cause.agents())
        .since(cause.over() ? Optional.empty() : cause.countsFrom())
        .stoppedAt(cause.stoppedAt().filter(any -> mayRestart))
        .culprits(isDamage ? List.of() : culprits(cause))
        .build();
  }

  private static List<Culprit> culprits(Explanation cause) {
    Condition condition =
        switch (cause.kind()) {
          case DIED, FAILED, DIED_WAITING -> Condition.CRASHED;
          case SILENT, STOPPED, DEADLOCK -> Condition.STUCK;
          default -> Condition.MISSING;
        };
    String error = SameReason.ofError(cause.gist(), cause.scope()).strip();
    return cause.agents().stream()
        .map(it ->
            new Culprit(
                ScopedName.ofAgent(it, cause.scope()), condition, error, false, cause.stoppedAt()))
        .toList();
  }

  /** Adds what identifies a problem in the next check. */
  private static HealthProblem identified(HealthProblem problem, Map<ScopedName, WaitStatus> all) {
    List<WaitStatus> waits =
        problem.ids().stream()
            .map(id -> all.get(new ScopedName(id, problem.scope())))
            .filter(Objects::nonNull)
            .toList();
    Map<String, Text.Quote> errors = new TreeMap<>();
    if (problem.failedAt().isPresent()) {
      waits.forEach(it -> errors.putAll(otherErrors(it, problem)));
    }
    // Between two attempts, the wait of a team has failed only for a moment.
    Optional<Instant> endedAt =
        problem.failedAt().filter(any -> waits.stream().noneMatch(WaitProblems::isRetried));
    Set<String> blamed = new HashSet<>(problem.agents());
    // A wait whose agents have all died stays open until a cleanup notices its deadline.
    waits.stream()
        .filter(it -> endedAt.isEmpty() && isDeserted(it, problem))
        .forEach(it -> blamed.addAll(it.status().missing()));
    return problem.toBuilder()
        .marks(
            waits.stream()
                .map(it -> HealthProblem.mark(it.name(), it.firstGeneration()))
                .collect(Collectors.toSet()))
        .blamed(blamed)
        .endedAt(endedAt)
        .errors(errors)
        .withdrawn(
            problem.cause().filter(it -> waits.stream().allMatch(it::hasWithdrawnFrom)).isPresent())
        .build();
  }

  private static Map<String, Text.Quote> otherErrors(WaitStatus wait, HealthProblem problem) {
    Map<String, Text.Quote> errors = new HashMap<>();
    wait.gather()
        .map(GatherStatus::failures)
        .orElse(Map.of())
        .forEach((worker, failure) -> {
          if (failure.kind() == WorkerFailure.Kind.FAILED && !problem.agents().contains(worker)) {
            String own = wait.workers().ownReasons().get(worker);
            String summary = own == null ? ErrorSummary.of(failure.message()) : own;
            errors.put(
                worker, new Text.Quote(failure.message(), summary.isEmpty() ? "failed" : summary));
          }
        });
    return errors;
  }

  private static boolean isRetried(WaitStatus wait) {
    return wait.team().filter(Team::running).isPresent()
        && wait.phase().flatMap(PhaseStatus::waitingSince).isPresent();
  }

  private static boolean isDeserted(WaitStatus wait, HealthProblem problem) {
    return problem.cause().filter(it -> it.kind() == CauseKind.DIED_WAITING).isPresent()
        && problem.agents().containsAll(wait.waiting());
  }
}
