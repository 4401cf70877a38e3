package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.QuietCommand;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says where an agent was waiting when it was stopped. An agent that ends by itself has moved on
 * since its last sample, so that sample says nothing about its end.
 */
public final class LastStall {

  /** The exit codes of {@code timeout}, SIGHUP, SIGINT, SIGQUIT, SIGKILL, SIGALRM and SIGTERM. */
  private static final Set<Long> STOPPED = Set.of(124L, 129L, 130L, 131L, 137L, 142L, 143L);

  private LastStall() {}

  /** Returns whether an exit code says that the command was stopped from outside. */
  public static boolean isStop(long exitCode) {
    return STOPPED.contains(exitCode);
  }

  /**
   * Returns whether a worker that has left a gather without delivering was stopped. The library
   * delivers for the workers that it runs, whether they return or throw.
   */
  public static boolean isStop(Start left, String gatherId) {
    return left.thrown().isEmpty() && left.gather().equals(Optional.of(gatherId));
  }

  static Optional<String> ofExit(MissingAgent agent, long code) {
    return isStop(code) ? ofDeath(agent) : Optional.empty();
  }

  static Optional<String> ofDeath(MissingAgent agent) {
    return sample(agent).flatMap(LastStall::describe);
  }

  static Optional<String> ofDeparture(MissingAgent agent) {
    return sample(agent).flatMap(LastStall::ofStoppedAgent);
  }

  /** Says where a Java agent was, if it has written this sample because it was stopped. */
  public static Optional<String> ofStoppedAgent(Sampled last) {
    return last.sample().stopped() ? describe(last) : Optional.empty();
  }

  /** Returns a worker's command, if its last sample before a stop shows no progress. */
  public static Optional<QuietCommand> quietCommand(
      String worker, ActivitySample last, Instant stoppedAt) {
    if (last.progressing()) {
      return Optional.empty();
    }
    return last.processes()
        .map(it -> new QuietCommand(worker, last.lastProgress(), stoppedAt, first(it.blocked())));
  }

  private static Optional<Sampled> sample(MissingAgent agent) {
    return agent
        .at()
        .registry()
        .sampleAtEnd(agent.id())
        .filter(it -> agent.lastSeen().filter(seen -> seen.at().isAfter(it.at())).isEmpty());
  }

  /** Describes a sample, unless it shows progress. */
  public static Optional<String> describe(Sampled last) {
    ActivitySample sample = last.sample();
    return sample.progressing()
        ? Optional.empty()
        : sample
            .thread()
            .map(ThreadEvidence::describe)
            .or(() -> sample.processes().map(LastStall::describe));
  }

  /** Leaves out the process ID, so that workers that hung in the same way share one cause. */
  private static String describe(ProcessEvidence processes) {
    return describe(processes.blocked()).orElseGet(processes::describe);
  }

  /** Says what the first of some blocked processes is waiting for, if that is known. */
  public static Optional<String> describe(List<Blocked> processes) {
    return first(processes).map(it -> it.program() + " is " + it.detail());
  }

  private static Optional<Blocked> first(List<Blocked> processes) {
    return processes.stream().findFirst().filter(it -> !it.detail().isEmpty());
  }
}
