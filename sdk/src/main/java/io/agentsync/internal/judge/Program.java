package io.agentsync.internal.judge;

import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.text.Programs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The run under {@code resume} that decides about a job (JOB-9).
 *
 * @param agent the program's agent, up to that run
 */
public record Program(Biography agent, Ending ending) {

  /** Returns a job's program, unless the job's latest work did not run under {@code resume}. */
  static Optional<Program> of(JobFacts job) {
    Program program = latest(job).orElse(null);
    if (program == null) {
      return Optional.empty();
    }
    List<Arrive> waits =
        job.waits().stream()
            .flatMap(it -> it.generation().stream())
            .flatMap(it -> it.waits().stream())
            .toList();
    if (program.endedBeforeOneOf(waits)) {
      return Optional.empty();
    }
    while (program.hasOnlyReplayed(waits)) {
      program = program.previous();
    }
    return Optional.of(program);
  }

  /** Returns the latest run of a job's program, whatever has happened since. */
  static Optional<Program> latest(JobFacts job) {
    return job.agents().stream()
        .filter(it -> it.scope().isJob() && it.name().equals(Programs.AGENT))
        .findFirst()
        .map(Program::of);
  }

  /** Returns false for a program that is running or has returned, and for any other agent. */
  public static boolean mayHaveFailed(Biography agent) {
    if (!agent.name().equals(Programs.AGENT)) {
      return false;
    }
    Program latest = of(agent);
    return latest.hasFailed() || latest.wasStopped();
  }

  private static Program of(Biography agent) {
    return new Program(agent, agent.latest().endingOfProgram());
  }

  private Program previous() {
    return of(agent.only(agent.starts().subList(0, agent.starts().size() - 1)));
  }

  /** The time of a death is unknown. */
  private boolean endedBeforeOneOf(List<Arrive> waits) {
    return !(ending instanceof Ending.Died || ending instanceof Ending.Running)
        && waits.stream().anyMatch(it -> it.at().wall().isAfter(agent.lastSign()));
  }

  private boolean hasOnlyReplayed(List<Arrive> waits) {
    if (!(ending instanceof Ending.Stopped) || agent.starts().size() == 1) {
      return false;
    }
    Instant previousEnd = previous().agent.lastSign();
    return waits.stream()
        .map(it -> it.at().wall())
        .noneMatch(it -> !it.isBefore(began()) && it.isAfter(previousEnd));
  }

  private Instant began() {
    return agent.latest().from();
  }

  /** Returns whether it has thrown, exited with an error or died. */
  public boolean hasFailed() {
    return ending.isFailure() || ending instanceof Ending.PassedOn;
  }

  public boolean wasStopped() {
    return ending instanceof Ending.Stopped;
  }

  /**
   * Returns whether a wait is a barrier that was declared before the program ended, and has never
   * had an arrival. The program must have ended.
   */
  boolean hasLeftUnused(JobWait wait) {
    Instant declared = wait.onlyDeclaredAt().orElse(null);
    // Ignoring the declaration of a retry would turn the failure before it into a success.
    if (declared == null
        || (ending instanceof Ending.Finished && wait.followsWaitThatFailedSince(began()))) {
      return false;
    }
    // A death has no time, but it comes before the next heartbeat would have been late.
    Duration unseen = ending instanceof Ending.Died ? AgentLiveness.LATE : Duration.ZERO;
    return !declared.isAfter(agent.lastSign().plus(unseen));
  }

  /** Returns whether an agent is this program, unless it runs, or has failed in an earlier run. */
  boolean answersFor(Biography other) {
    if (other.name().equals(agent.name())) {
      return !(ending instanceof Ending.Running);
    }
    Instant start = other.latest().from();
    return other.ending().isFailure()
        && start.isBefore(began())
        && !start.isBefore(agent.starts().get(0).from());
  }

  /** Returns whether an agent has died together with this program, or is a part of it. */
  public boolean includes(Biography other) {
    return (ending instanceof Ending.Died && other.ending() instanceof Ending.Died)
        || Programs.isNested(other.name());
  }

  /** Returns whether it has ended only because one of these waits has failed. */
  boolean hasPassedOn(List<JobWait> waits) {
    List<JobWait> seen = waits.stream().filter(it -> !hasLeftBehind(it)).toList();
    if (ending instanceof Ending.PassedOn passed) {
      return seen.stream()
          .anyMatch(
              it -> it.hasFailed() && passed.thrown().passedOn().orElseThrow().equals(it.id()));
    }
    // A script's exit code does not say why, but the failure of its last wait is the likely reason.
    return ending instanceof Ending.Failed failed
        && !failed.isException()
        && seen.stream().max(JobWait.BY_END).filter(JobWait::hasFailed).isPresent();
  }

  /** Returns whether it has failed without receiving the outcome of a wait. */
  boolean hasLeftBehind(JobWait wait) {
    Instant end = ending instanceof Ending.Died ? Instant.MAX : agent.lastSign();
    if (wait.awaitsRerun()) {
      // The failure is from an earlier run, unless an operator has reopened the gather since.
      return !wait.gather().orElseThrow().queries().reopenedAt().orElseThrow().wall().isAfter(end);
    }
    if (wait.gather().isPresent()) {
      return !wait.gather().get().queries().collected();
    }
    return wait.status().status().open() || wait.wasDeserted();
  }
}
