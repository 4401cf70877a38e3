package io.agentsync.admin;

import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whose errors and actions stay out of an alarm. A job's worker may quote its input, which
 * no mask can find, and whoever runs that worker may repeat its error.
 *
 * @param waits the waits of each job
 */
record PrivateErrors(Map<Scope, List<WaitStatus>> waits) {

  /** A program that fails because of a stage does so soon after that stage has ended. */
  private static final Duration TO_EXIT = Duration.ofMinutes(1);

  /** Returns whether a problem's quote from an agent has to give way to its summary. */
  boolean includes(HealthProblem problem, String agent, String quote) {
    Scope job = problem.scope();
    if (WorkerNames.isOfStop(agent) && job.isJob()) {
      return false;
    }
    if (passesOnFailure(quote)) {
      return true;
    }
    if (isMember(problem, agent) && !isAtGather(problem)) {
      return false;
    }
    if (problem.trouble().filter(this::mayHaveRunJob).isPresent()) {
      return true;
    }
    Instant began = problem.trouble().map(AgentTrouble::since).orElse(Instant.MIN);
    return of(job).anyMatch(it -> isWorker(it, agent) || hasFailureSince(it, began));
  }

  /** Returns the reason that a gather has for an agent's ending, and its own records lack. */
  Optional<String> ownReason(HealthProblem problem) {
    List<WaitStatus> own = of(problem.scope()).filter(it -> isWorker(it, problem.id())).toList();
    return own.isEmpty()
        ? of(problem.scope()).flatMap(it -> it.workers().stop().stream()).findFirst()
        : own.stream()
            .flatMap(it -> Stream.ofNullable(it.workers().ownReasons().get(problem.id())))
            .findFirst();
  }

  private Stream<WaitStatus> of(Scope job) {
    return waits.getOrDefault(job, List.of()).stream();
  }

  private boolean isMember(HealthProblem problem, String agent) {
    return problem.trouble().filter(it -> !it.teams().joined().isEmpty()).isPresent()
        || of(problem.scope())
            .filter(it -> it.phase().isPresent())
            .anyMatch(it -> it.status().required().contains(agent));
  }

  private boolean isAtGather(HealthProblem problem) {
    return problem.kind() == HealthProblem.Kind.SYNC_POINT
        && of(problem.scope())
            .anyMatch(it -> it.gather().isPresent() && problem.ids().contains(it.name().id()));
  }

  /** The exception of a job's gather repeats the errors of its workers, whoever throws it. */
  private boolean passesOnFailure(String quote) {
    return quote.contains(GatherFailedException.class.getName())
        && all().anyMatch(it -> hasFailureSince(it, Instant.MIN));
  }

  /** Nothing but the times connects an agent to a stage that it has started in another job. */
  private boolean mayHaveRunJob(AgentTrouble agent) {
    Instant end = agent.endedAt().orElse(Instant.MIN);
    return all()
        .flatMap(it -> it.workers().failures().stream())
        .anyMatch(
            it -> it.isAfter(agent.since()) && !it.isAfter(end) && it.plus(TO_EXIT).isAfter(end));
  }

  private Stream<WaitStatus> all() {
    return waits.values().stream().flatMap(Collection::stream);
  }

  private static boolean isWorker(WaitStatus wait, String agent) {
    return wait.workers().names().contains(agent)
        || wait.stage()
            .filter(it -> it.workers().contains(agent) || it.former().contains(agent))
            .isPresent();
  }

  /** A failure that still counts may be replayed, or read by a later program. */
  private static boolean hasFailureSince(WaitStatus wait, Instant time) {
    return wait.workers().failures().stream().anyMatch(it -> !it.isBefore(time))
        || wait.gather().stream()
            .flatMap(it -> it.failures().values().stream())
            .anyMatch(it -> it.kind() == WorkerFailure.Kind.FAILED);
  }
}
