package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen.Why;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.report.Outcomes;
import java.util.Optional;
import java.util.Set;

/**
 * Gives a gather a new attempt (JOB-4).
 *
 * @param unattendedAt the {@linkplain Gather#lastOp last record} as of which the caller has found
 *     no living lead, if it has found none
 * @param written the record that was appended; empty before that
 */
public record ReopenOperation(
    String actor, Purpose purpose, Optional<String> unattendedAt, Optional<Reopen> written)
    implements Operation<ReopenOperation.Result> {

  /** This many names of the greatest length fit into a record. */
  public static final int AT_ONCE = 1_900;

  /** Why the caller wants a new attempt, which decides whether the gather gets one. */
  public sealed interface Purpose {}

  /** A new attempt for the workers that have no result. */
  public enum Retry implements Purpose {
    /** Only after a failure. */
    FAILED,
    /** Also after a success without some workers. */
    NAMED,
    /** Whenever the workers are missing by accident, and not by someone's decision (JOB-10). */
    RESUMED,
    /** Like {@link #RESUMED}, unless a program has accepted the outcome (JOB-12). */
    KEEPING_PARTIAL,
    /** Like {@link #RESUMED}, for a step that its program calls again. */
    STEP;

    /** Returns whether a program is about to run, so that an overdue gather gets more time. */
    public boolean resumes() {
      return this != FAILED && this != NAMED;
    }
  }

  /** A new attempt for other workers, unless the newest attempt admits their plan (JOB-10). */
  public record Replace(GatherPlan plan) implements Purpose {}

  /**
   * A new attempt without the results of some workers, whatever the outcome.
   *
   * @param attempt the attempt that has these results. Once there is a later one, they may have
   *     been replaced, and this purpose is like {@link Retry#RESUMED}.
   */
  public record Drop(long attempt, Set<String> workers) implements Purpose {

    private Set<String> first() {
      return Names.sorted(workers.stream().sorted().limit(AT_ONCE).toList());
    }

    /** Returns the workers that one record has no room for, as a purpose for the next attempt. */
    public Drop rest() {
      return new Drop(attempt + 1, Names.sorted(workers.stream().sorted().skip(AT_ONCE).toList()));
    }
  }

  /**
   * A new attempt without the results of some workers, on request (JOB-13). It may name no more
   * than {@link #AT_ONCE}.
   */
  public record Redo(Set<String> workers) implements Purpose {}

  /** A new attempt in which results can be revised, if the given one has ended (JOB-16). */
  public record Changed(long attempt) implements Purpose {}

  /** What the operation has found. Only {@code REOPENED} is a change. */
  public enum Effect {
    REOPENED,
    ALREADY_OPEN,
    /** It has succeeded without some workers, and the caller's purpose leaves it at that. */
    PARTIAL,
    /** An operator has ended it as a failure, which only {@code reopen} undoes. */
    ABORTED,
    /** Every worker has succeeded, or the attempt has the plan that the caller wants. */
    COMPLETE,
    /** The gather has no journal, or its journal has been closed. */
    GONE
  }

  /** The effect, with the attempt that it concerns and the workers that have succeeded there. */
  public record Result(Effect effect, long attempt, Set<String> succeeded) {}

  /** Returns the operation before its first step. */
  public static ReopenOperation of(String actor, Purpose purpose, Optional<String> unattendedAt) {
    return new ReopenOperation(actor, purpose, unattendedAt, Optional.empty());
  }

  @Override
  public Step<Result> next(SyncPoint point, Moment now, String freshOp) {
    Gather begun = written.flatMap(it -> point.attempt(it.attempt())).orElse(null);
    if (begun != null) {
      boolean own = begun.nonce().equals(written.orElseThrow().op());
      return done(own ? Effect.REOPENED : Effect.ALREADY_OPEN, begun);
    }
    Gather newest = point.gather().orElse(null);
    if (newest == null || point.removed().isPresent()) {
      return new Step.Done<>(new Result(Effect.GONE, 0, Set.of()));
    }
    Effect effect = effectOn(newest);
    if (effect != Effect.REOPENED) {
      return done(effect, newest);
    }
    Optional<String> after = newest.open() ? unattendedAt : Optional.empty();
    Reopen record =
        new Reopen(freshOp, newest.number() + 1, after, actor, dropped(newest), why(), now);
    return new Step.Append<>(
        record, new ReopenOperation(actor, purpose, unattendedAt, Optional.of(record)));
  }

  /** Returns what the operation would do to the newest attempt of a gather. */
  public Effect effectOn(Gather newest) {
    if (newest.open()) {
      boolean unattended = unattendedAt.equals(Optional.of(newest.lastOp()));
      return unattended && endsOpenAttempt(newest) ? Effect.REOPENED : Effect.ALREADY_OPEN;
    }
    if (purpose instanceof Replace replace) {
      return newest.accepts(replace.plan()) ? Effect.COMPLETE : Effect.REOPENED;
    }
    if (purpose instanceof Changed changed) {
      return newest.number() == changed.attempt() ? Effect.REOPENED : Effect.COMPLETE;
    }
    if (purpose instanceof Redo || (newest.completed() && !dropped(newest).isEmpty())) {
      return Effect.REOPENED;
    }
    if (newest.hasAllResults()) {
      return Effect.COMPLETE;
    }
    if (purpose == Retry.KEEPING_PARTIAL && newest.dismissal().isPresent() && !newest.isUnused()) {
      return Effect.PARTIAL;
    }
    if (resumes()
        && Outcomes.endedOnPurpose(
            GatherSnapshot.status("", Optional.empty(), newest, newest.changedAt()))) {
      return newest.completed() ? Effect.PARTIAL : Effect.ABORTED;
    }
    return newest.completed() && purpose == Retry.FAILED ? Effect.PARTIAL : Effect.REOPENED;
  }

  private boolean endsOpenAttempt(Gather open) {
    if (purpose instanceof Replace replace) {
      return !open.accepts(replace.plan());
    }
    // With a minimum, a stale failure could end the attempt before its worker has started again.
    return open.isFailing() || (resumes() && open.hasFailedWorker()) || !dropped(open).isEmpty();
  }

  private boolean resumes() {
    return (purpose instanceof Retry retry && retry.resumes()) || purpose instanceof Drop;
  }

  private Why why() {
    return switch (purpose) {
      case Retry retry ->
          switch (retry) {
            case FAILED, NAMED -> Why.REQUESTED;
            case RESUMED -> Why.RESUMED;
            case KEEPING_PARTIAL -> Why.RESUMED_KEEPING;
            case STEP -> Why.RETRIED;
          };
      case Replace _ -> Why.OTHER_INPUTS;
      case Changed _ -> Why.CHANGED;
      case Redo _ -> Why.REDO;
      case Drop _ -> Why.LOST_RESULTS;
    };
  }

  private Set<String> dropped(Gather newest) {
    if (purpose instanceof Redo redo) {
      return Names.sorted(redo.workers());
    }
    return purpose instanceof Drop drop && drop.attempt() == newest.number()
        ? drop.first()
        : Set.of();
  }

  private static Step<Result> done(Effect effect, Gather attempt) {
    return new Step.Done<>(new Result(effect, attempt.number(), attempt.succeeded()));
  }

  @Override
  public boolean needsDurability() {
    return true;
  }
}
