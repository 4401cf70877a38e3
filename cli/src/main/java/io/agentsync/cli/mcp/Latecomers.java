package io.agentsync.cli.mcp;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.render.MissedGeneration;
import io.agentsync.model.GenerationTimes;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds out whether an agent is waiting for agents that had already waited for it. */
record Latecomers(AgentSynchronizer synchronizer) {

  /** An older generation belongs to another task, unless the agent was already at work then. */
  private static final Duration SAME_TASK = Duration.ofHours(1);

  /** Returns the generation before an open one, if it ended without the agent. */
  Optional<MissedGeneration> missedBy(String agent, SyncStatus open, Instant now) {
    if (open.generation() == 1) {
      return Optional.empty();
    }
    return synchronizer.admin().timeline(Optional.of(open.syncId())).generations().stream()
        .filter(it -> it.run().equals(open.run()) && it.number() == open.generation() - 1)
        .filter(it -> it.outcome().isPresent() && !it.arrivals().containsKey(agent))
        .findFirst()
        .map(before -> describe(before, open, before.waitedUntil(now)))
        .filter(missed -> !missed.agents().isEmpty())
        .filter(
            missed ->
                missed.endedAt().plus(SAME_TASK).isAfter(now)
                    || !registeredAfter(missed.endedAt(), agent));
  }

  private MissedGeneration describe(GenerationTimes before, SyncStatus open, Instant end) {
    Set<String> gone = new TreeSet<>(before.arrivals().keySet());
    gone.retainAll(open.missing());
    // An agent that has been restarted since may be on its way.
    gone.removeIf(other -> registeredAfter(end, other));
    return new MissedGeneration(
        before.syncId() + "#" + before.number(), before.outcome().orElseThrow(), end, gone);
  }

  private boolean registeredAfter(Instant time, String agent) {
    return synchronizer
        .registry()
        .getAgent(agent)
        .filter(info -> info.registeredAt().isAfter(time))
        .isPresent();
  }
}
