package io.agentsync.internal.lead;

import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Reopened;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The attempts that one lead in a job has collected, and so may not wait for again until something
 * in the job is reopened (JOB-4).
 */
public final class CollectedAttempts {

  private record Collected(long attempt, Instant at) {}

  private final ScopeContext context;
  private final Map<String, Collected> newest = new ConcurrentHashMap<>();
  private final Set<Reopened> seen = new HashSet<>();

  public CollectedAttempts(ScopeContext context) {
    this.context = context;
  }

  public void add(SyncResult result) {
    if (context.scope().isJob() && result.outcome().ofGeneration() && !result.canceled()) {
      Instant now = context.time().now().wall().truncatedTo(ChronoUnit.MILLIS);
      newest.merge(
          result.syncId(),
          new Collected(result.generation(), now),
          (old, next) -> next.attempt() < old.attempt() ? old : next);
    }
  }

  /** Reads the store only if this lead has collected the gather before. */
  public void refuseSecondRound(String gatherId) {
    if (newest.containsKey(gatherId)) {
      context.job().reopenings().forEach(this::forgetBefore);
    }
    Collected collected = newest.get(gatherId);
    if (collected == null) {
      return;
    }
    GatherStatus same =
        context
            .gathers()
            .read(gatherId)
            .map(GatherSnapshot::status)
            .filter(it -> it.point().generation() == collected.attempt())
            .orElse(null);
    if (same != null) {
      String retry =
          same.failures().isEmpty()
              ? "To replace results, call redo first."
              : "To repeat only the workers without a result, call reopen(\"%s\") on the job first."
                  .formatted(gatherId);
      throw secondRound(context, gatherId, retry);
    }
  }

  /** Returns the refusal of a call that would only get the results of an earlier one. */
  public static InvalidRequestException secondRound(
      ScopeContext context, String gatherId, String advice) {
    return new InvalidRequestException(
        "This lead has already collected \"%1$s\" in job %2$s, and would get the same results again. For another round, put the round into the ID, as in \"%1$s-2\". %3$s"
            .formatted(gatherId, context.scope().id(), advice));
  }

  public void forgetAll() {
    newest.clear();
  }

  public void forget(String gatherId) {
    newest.remove(gatherId);
  }

  /** A retry runs the same code again, so each earlier step may be replayed once. */
  private synchronized void forgetBefore(Reopened reopened) {
    if (seen.add(reopened)) {
      newest
          .entrySet()
          .removeIf(it ->
              it.getKey().equals(reopened.gatherId())
                  ? it.getValue().attempt() < reopened.attempt()
                  : !it.getValue().at().isAfter(reopened.at()));
    }
  }
}
