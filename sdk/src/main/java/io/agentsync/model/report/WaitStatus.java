package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.WaitKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a barrier or a gather, from one read of its journal.
 *
 * @param gather what only a gather has; empty for a barrier
 */
public record WaitStatus(SyncStatus status, Optional<GatherStatus> gather) {

  public static WaitStatus barrier(SyncStatus status) {
    return new WaitStatus(status, Optional.empty());
  }

  public WaitKind kind() {
    return gather.isPresent() ? WaitKind.GATHER : WaitKind.BARRIER;
  }

  /** Returns the agents that wait here. In a gather, those are the leads, not the workers. */
  public Set<String> waiting() {
    return gather.map(GatherStatus::leads).orElse(status.arrived());
  }

  /** Returns how many agents are missing whose names are not known. */
  public int unnamed() {
    return gather.map(GatherStatus::unnamed).orElse(0);
  }

  /** Returns the gathers among some waits. */
  public static List<GatherStatus> gathers(List<WaitStatus> points) {
    return points.stream().flatMap(point -> point.gather().stream()).toList();
  }
}
