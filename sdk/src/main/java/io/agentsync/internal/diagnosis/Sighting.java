package io.agentsync.internal.diagnosis;

import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import java.time.Instant;
import java.util.Optional;

/**
 * The last arrival of an agent at one sync point, or its withdrawal.
 *
 * @param generation its generation; may be empty if all agents have completed it
 */
public record Sighting(
    String syncId, Optional<String> run, Instant at, Optional<Generation> generation) {

  /** Returns the end of its generation, if that came before a time. */
  Optional<End> endBy(Instant horizon) {
    return generation.flatMap(Generation::end).filter(end -> end.due().isBefore(horizon));
  }

  boolean isWithdrawalOf(String agent) {
    return generation.filter(it -> !it.arrived().contains(agent)).isPresent();
  }

  /** Returns whether its generation was still open at a time. */
  public boolean openAt(Instant horizon) {
    return generation.isPresent() && endBy(horizon).isEmpty();
  }
}
