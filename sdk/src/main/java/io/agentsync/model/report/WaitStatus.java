package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.WaitKind;
import java.util.Optional;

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
}
