package io.agentsync.model.report;

import java.time.Instant;
import java.util.List;

/**
 * When an agent has died or failed.
 *
 * @param times at least one, the latest first. A killed process records nothing, so its crash has
 *     the time of its last heartbeat, or else of its last record.
 */
public record Crashes(ScopedName agent, List<Instant> times) {

  public long count() {
    return times.size();
  }

  public Instant latest() {
    return times.get(0);
  }
}
