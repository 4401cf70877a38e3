package io.agentsync.internal.judge;

import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.text.Programs;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A job that had completed when one of its running agents was started (JOB-17).
 *
 * @param then the job without that start, and without the starts that have accompanied it or a
 *     refused one
 */
public record CompletedJob(JobFacts then) {

  /** Returns the job as an agent has found it; empty if it had not completed, or has moved on. */
  public static Optional<CompletedJob> foundBy(String agent, JobFacts now) {
    Biography own = find(now, agent).filter(CompletedJob::isRunning).orElse(null);
    if (own == null) {
      return Optional.empty();
    }
    Instant began = own.latest().from();
    Instant lastWork =
        now.waits().stream()
            .flatMap(it -> it.lastChange().stream())
            .max(Instant::compareTo)
            .orElse(Instant.MIN);
    if (lastWork.isAfter(began)) {
      return Optional.empty();
    }
    List<Instant> refusals =
        now.agents().stream()
            .flatMap(it -> it.starts().stream())
            .flatMap(it -> it.refusedAt().stream())
            .toList();
    IdleStarts idle = new IdleStarts(lastWork, began, refusals);
    JobFacts then =
        new JobFacts(
            now.canceled(),
            now.cleanedUp(),
            now.waits(),
            now.agents().stream().flatMap(it -> idle.removedFrom(it).stream()).toList());
    JobOutcome outcome = JobJudge.judge(then).outcome();
    return outcome == JobOutcome.GOOD || outcome == JobOutcome.PARTIAL
        ? Optional.of(new CompletedJob(then))
        : Optional.empty();
  }

  /**
   * The starts that say nothing about the job. They have changed no wait, and either were not over
   * when the agent began, or may have failed because of a refusal.
   */
  private record IdleStarts(Instant lastWork, Instant began, List<Instant> refusals) {

    Optional<Biography> removedFrom(Biography agent) {
      List<Start> rest = agent.starts().stream().filter(it -> !includes(it)).toList();
      return rest.isEmpty() ? Optional.empty() : Optional.of(agent.only(rest));
    }

    private boolean includes(Start start) {
      Instant end = start.ending() instanceof Ending.Running ? Instant.MAX : start.lastSign();
      return start.refusedAt().isPresent()
          || (!start.from().isBefore(lastWork)
              && (end.isAfter(began)
                  || refusals.stream()
                      .anyMatch(it -> !it.isBefore(start.from()) && !it.isAfter(end))));
    }
  }

  private static boolean isRunning(Biography agent) {
    return agent.ending() instanceof Ending.Running;
  }

  private static Optional<Biography> find(JobFacts job, String agent) {
    return job.agents().stream().filter(it -> it.name().equals(agent)).findFirst();
  }

  /**
   * Returns whether an agent had finished, and none of its teammates was stopped. A job counts a
   * stopped agent as finished, but the team may be recovering from that stop.
   */
  public boolean hadFinished(String agent, Collection<String> team) {
    return find(then, agent).filter(it -> it.ending().isClean()).isPresent()
        && then.agents().stream()
            .noneMatch(it -> team.contains(it.name()) && it.latest().stop().isPresent());
  }

  /** Returns the directory of the latest Java program, if one has recorded it. */
  public Optional<String> directoryOfProgram() {
    return lastDirectory(
        then.agents().stream()
            .filter(it -> Programs.standsForProgram(it.name()))
            .flatMap(it -> it.starts().stream())
            .toList());
  }

  /**
   * Returns the directory in which an agent was last a member of a team, unless the team has done
   * no work in this job. An agent of several teams has recorded only the one that it joined last.
   */
  public Optional<String> directoryOfMember(String agent, List<String> phases) {
    if (then.waits().stream().noneMatch(it -> phases.contains(it.id()))) {
      return Optional.empty();
    }
    List<Start> asMember =
        find(then, agent).stream()
            .flatMap(it -> it.starts().stream())
            .filter(it -> !phasesOf(it).isEmpty())
            .toList();
    return lastDirectory(asMember.stream().filter(it -> phasesOf(it).equals(phases)).toList())
        .or(() -> lastDirectory(asMember));
  }

  private static List<String> phasesOf(Start start) {
    return start.last().reported().newTeam().map(it -> it.phases()).orElse(List.of());
  }

  private static Optional<String> lastDirectory(List<Start> starts) {
    return starts.stream()
        .filter(it -> it.directory().isPresent())
        .reduce((one, other) -> one.from().isAfter(other.from()) ? one : other)
        .flatMap(Start::directory);
  }
}
