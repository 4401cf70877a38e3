package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.model.Moment;
import java.util.Optional;
import java.util.Set;

/**
 * Gives a gather a new attempt (JOB-4).
 *
 * @param partial whether a gather that succeeded without some of its workers is reopened too
 * @param unattendedAt the {@linkplain Gather#lastOp last record} as of which the caller has found
 *     no living lead, if it has found none
 * @param written the record that was appended; empty before that
 */
public record ReopenOperation(
    String actor, boolean partial, Optional<String> unattendedAt, Optional<Reopen> written)
    implements Operation<ReopenOperation.Result> {

  /** What the operation has found. Only {@code REOPENED} is a change. */
  public enum Effect {
    REOPENED,
    ALREADY_OPEN,
    /**
     * It has succeeded without some workers, and the caller did not ask to reopen such a gather.
     */
    PARTIAL,
    /** Every worker has succeeded. */
    COMPLETE,
    /** The gather has no journal, or its journal has been closed. */
    GONE
  }

  /** The effect, with the attempt that it concerns and the workers that have succeeded there. */
  public record Result(Effect effect, long attempt, Set<String> succeeded) {}

  /** Returns the operation before its first step. */
  public static ReopenOperation of(String actor, boolean partial, Optional<String> unattendedAt) {
    return new ReopenOperation(actor, partial, unattendedAt, Optional.empty());
  }

  @Override
  public Step<Result> next(SyncPoint point, Moment now, String freshOp) {
    Gather begun = written.flatMap(it -> point.attempt(it.attempt())).orElse(null);
    if (begun != null) {
      boolean own = begun.nonce().equals(written.orElseThrow().op());
      return done(own ? Effect.REOPENED : Effect.ALREADY_OPEN, begun);
    }
    Gather newest = point.gather().orElse(null);
    if (newest == null || point.closed()) {
      return new Step.Done<>(new Result(Effect.GONE, 0, Set.of()));
    }
    Effect effect = effectOn(newest);
    if (effect != Effect.REOPENED) {
      return done(effect, newest);
    }
    Optional<String> after = newest.open() ? unattendedAt : Optional.empty();
    Reopen record = new Reopen(freshOp, newest.number() + 1, after, actor, now);
    return new Step.Append<>(
        record, new ReopenOperation(actor, partial, unattendedAt, Optional.of(record)));
  }

  /** Returns what the operation would do to the newest attempt of a gather. */
  public Effect effectOn(Gather newest) {
    if (newest.open()) {
      boolean unattended = unattendedAt.equals(Optional.of(newest.lastOp()));
      return unattended && newest.isFailing() ? Effect.REOPENED : Effect.ALREADY_OPEN;
    }
    if (newest.hasAllResults()) {
      return Effect.COMPLETE;
    }
    return newest.completed() && !partial ? Effect.PARTIAL : Effect.REOPENED;
  }

  private static Step<Result> done(Effect effect, Gather attempt) {
    return new Step.Done<>(new Result(effect, attempt.number(), attempt.succeeded()));
  }

  @Override
  public boolean needsDurability() {
    return true;
  }
}
