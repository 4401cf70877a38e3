package io.agentsync;

import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncResult;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The attempts that one lead in a job has collected, and so may not wait for again (JOB-4). */
final class CollectedAttempts {

  private final AgentSynchronizer synchronizer;
  private final Map<String, Long> newest = new ConcurrentHashMap<>();

  CollectedAttempts(AgentSynchronizer synchronizer) {
    this.synchronizer = synchronizer;
  }

  void add(SyncResult result) {
    if (synchronizer.scope().isJob() && result.outcome().ofGeneration() && !result.canceled()) {
      newest.merge(result.syncId(), result.generation(), Math::max);
    }
  }

  /** Reads the store only if this lead has collected the gather before. */
  void refuseSecondRound(String gatherId) {
    Long collected = newest.get(gatherId);
    if (collected == null) {
      return;
    }
    GatherStatus same =
        synchronizer
            .admin()
            .gather(gatherId)
            .map(GatherSnapshot::status)
            .filter(it -> it.point().generation() == collected)
            .orElse(null);
    if (same != null) {
      String retry =
          same.failures().isEmpty()
              ? ""
              : " To repeat only the workers without a result, call reopen(\"%s\") on the job first."
                  .formatted(gatherId);
      throw new InvalidRequestException(
          "This lead has already collected \"%1$s\" in job %2$s, and would get the same results again. For another round, put the round into the ID, as in \"%1$s-2\".%3$s"
              .formatted(gatherId, synchronizer.run().orElseThrow(), retry));
    }
  }
}
