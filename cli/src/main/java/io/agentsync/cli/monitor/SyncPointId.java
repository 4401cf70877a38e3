package io.agentsync.cli.monitor;

import io.agentsync.model.SyncStatus;
import java.util.Optional;

/**
 * Identifies a sync point in all runs, which may use the same IDs.
 *
 * @param run empty if it is in none
 */
public record SyncPointId(String syncId, Optional<String> run) {

  static SyncPointId of(SyncStatus point) {
    return new SyncPointId(point.syncId(), point.run());
  }

  /** Returns the text to show. */
  String label() {
    return syncId + run.map(name -> " (run " + name + ")").orElse("");
  }
}
