package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.ThreadEvidence;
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

  static Optional<String> ofExit(MissingAgent agent, long code) {
    return isStop(code) ? ofDeath(agent) : Optional.empty();
  }

  static Optional<String> ofDeath(MissingAgent agent) {
    return sample(agent).flatMap(LastStall::describe);
  }

  static Optional<String> ofDeparture(MissingAgent agent) {
    return sample(agent).filter(it -> it.sample().stopped()).flatMap(LastStall::describe);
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
    return processes.stream()
        .findFirst()
        .filter(it -> !it.detail().isEmpty())
        .map(it -> it.program() + " is " + it.detail());
  }
}
