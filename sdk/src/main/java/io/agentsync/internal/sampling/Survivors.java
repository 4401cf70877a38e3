package io.agentsync.internal.sampling;

import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.internal.machine.ProcessUsage.Role;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.model.Moment;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ProcessEvidence.Blocked;
import io.agentsync.model.ProcessEvidence.Wait;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the process that continues the work of a command that has exited. Such a process has a new
 * parent by then, so it is recognized from an earlier reading, or by the variables it inherited.
 */
public final class Survivors {

  private Survivors() {}

  /**
   * Returns the oldest process that the command left running. Well-known daemons do not count, nor
   * does a {@code sync-diag} that is not arriving.
   *
   * @param seen the descendants of the command at some earlier time
   * @param marks variables, as {@code NAME=VALUE}, that only the agent's processes have
   * @param started when the command started, as in {@link ProcessUsage#started}
   */
  public static Optional<ProcessUsage> find(
      ProcessProbe probe, Collection<ProcessUsage> seen, Set<String> marks, long started) {
    Map<Long, ProcessUsage> running = new HashMap<>();
    for (ProcessUsage earlier : seen) {
      probe
          .usage(earlier.pid())
          .filter(earlier::isSameProcess)
          .ifPresent(process -> running.put(process.pid(), process));
    }
    if (!marks.isEmpty()) {
      probe.inheritors(marks, started).forEach(process -> running.put(process.pid(), process));
    }
    return running.values().stream()
        .filter(process -> !running.containsKey(process.parent()))
        .filter(process -> process.role() == Role.WORKER || process.role().isAtSyncPoint())
        .min(Comparator.comparingLong(ProcessUsage::started).thenComparingLong(ProcessUsage::pid));
  }

  /** Returns the sample that says that a command has left a process running. */
  public static ActivitySample sample(ProcessUsage survivor, Moment now) {
    String program = survivor.role().isTool() ? "sync-diag" : survivor.program();
    List<Blocked> named =
        List.of(new Blocked(program, survivor.pid(), Wait.OTHER, "still running"));
    int unknown = ProcessEvidence.UNKNOWN;
    ProcessEvidence evidence =
        new ProcessEvidence(false, Duration.ZERO, unknown, unknown, unknown, named, true);
    return new ActivitySample(
        now, false, 0, Duration.ZERO, Optional.empty(), Optional.of(evidence), false, false);
  }
}
