package io.agentsync.internal.deadlock;

import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Names;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A sync point where agents wait for others.
 *
 * @param syncId the ID of the sync point
 * @param nonce the operation ID that opened its open generation
 * @param waiting the agents that have arrived, sorted
 * @param blocked the waiting agents that have declared that they do nothing else meanwhile, sorted
 * @param missing the agents that have not arrived, sorted; never empty
 * @param spare the number of missing agents that the sync point can do without
 * @param claims the operation IDs of the arrivals
 */
public record WaitingAgents(
    String syncId,
    String nonce,
    Set<String> waiting,
    Set<String> blocked,
    Set<String> missing,
    int spare,
    Set<String> claims) {

  public WaitingAgents {
    waiting = Names.sorted(waiting);
    blocked = Names.sorted(blocked);
    missing = Names.sorted(missing);
    claims = Set.copyOf(claims);
  }

  /** Returns the same wait as if it could do without none of the missing agents. */
  public WaitingAgents needingAll() {
    return new WaitingAgents(syncId, nonce, waiting, blocked, missing, 0, claims);
  }

  /** Returns the same wait with more agents that are blocked, and without some that are not. */
  public WaitingAgents knowing(Set<String> inWait, Set<String> elsewhere) {
    Set<String> still = new HashSet<>(waiting);
    still.removeAll(elsewhere);
    Set<String> known = new HashSet<>(still);
    known.removeIf(it -> !blocked.contains(it) && !inWait.contains(it));
    return new WaitingAgents(syncId, nonce, still, known, missing, spare, claims);
  }

  /** Returns the waiting agents of a generation; empty if none waits, or none is missing. */
  public static Optional<WaitingAgents> of(String syncId, Generation generation) {
    return generation.open() ? asOf(syncId, generation, Instant.MAX) : Optional.empty();
  }

  /** Returns the same for a time at which the generation was open. */
  public static Optional<WaitingAgents> asOf(String syncId, Generation generation, Instant time) {
    Set<String> waiting = new HashSet<>();
    Set<String> blocked = new HashSet<>();
    Set<String> claims = new HashSet<>();
    Set<String> missing = new HashSet<>(generation.missing());
    for (Arrive claim : generation.claims()) {
      if (claim.at().wall().isAfter(time)) {
        if (generation.asGather().isEmpty()) {
          missing.add(claim.agent());
        }
        continue;
      }
      waiting.add(claim.agent());
      claims.add(claim.op());
      if (claim.blocking()) {
        blocked.add(claim.agent());
      }
    }
    missing.removeAll(waiting);
    return waiting.isEmpty() || missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new WaitingAgents(
                syncId,
                generation.nonce(),
                waiting,
                blocked,
                missing,
                Math.max(0, generation.spare()),
                claims));
  }
}
