package io.agentsync.internal.rerun;

import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.model.text.StoredPayload;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The workers that a gather knows.
 *
 * @param planned the workers that the lead of the newest attempt has named
 * @param results the results of all workers that have ever succeeded. Large ones are read on each
 *     use.
 * @param refusal the failure of a result that this store has refused for lack of room
 * @param end the end of the newest attempt
 * @param lastTried if the last run gave up before it had started all workers, the newest attempt in
 *     which each worker was tried. Otherwise, it is empty.
 */
public record StoredWorkers(
    Set<String> planned,
    Map<String, Optional<StoredPayload>> results,
    Optional<StoredFailure> refusal,
    Optional<End> end,
    Optional<StageRerun.Past> past,
    Map<String, Long> lastTried) {

  public static final StoredWorkers NONE =
      new StoredWorkers(
          Set.of(), Map.of(), Optional.empty(), Optional.empty(), Optional.empty(), Map.of());

  /** Returns whether these workers have succeeded or failed, if they have ended since a time. */
  public Optional<Boolean> successSince(Instant time, Set<String> workers) {
    return end.filter(it -> planned.equals(workers) && !it.at().wall().isBefore(time))
        .map(it -> it.outcome().success());
  }

  /** Returns whether a lead with these workers would only get a stored outcome. */
  public boolean hasEndedFor(Set<String> workers) {
    return planned.equals(workers) && end.isPresent();
  }

  /** See {@link StageRerun#of}. Empty if the stage is new, or has no work to do. */
  public Optional<StageRerun> rerun(
      String id, Set<String> workers, Set<String> copied, Set<String> unfit, boolean keepsPartial) {
    return past.flatMap(
        it -> StageRerun.of(id, it, results.keySet(), workers, copied, unfit, keepsPartial));
  }

  /** Returns whether an attempt with these workers is likely to refuse further results too. */
  public boolean isFullWith(Set<String> workers) {
    long bytes =
        workers.stream()
            .flatMap(it -> results.getOrDefault(it, Optional.empty()).stream())
            .mapToLong(StoredPayload::size)
            .sum();
    // The journal never gets smaller, but an attempt with other workers may be.
    return refusal
        .filter(it -> it.equals(ResultLimits.JOURNAL_FULL) || ResultLimits.isNearlyFull(bytes))
        .isPresent();
  }

  public static StoredWorkers of(Gather newest, ResultValues values) {
    Map<String, Optional<StoredPayload>> results = newest.results().allResults();
    results.replaceAll((worker, result) -> result.map(it -> values.onDemand(worker, it)));
    StoredFailure refusal = ResultLimits.refusalIn(values.areOffered());
    return new StoredWorkers(
        newest.plan().map(GatherPlan::workers).orElse(Set.of()),
        results,
        newest.results().hasRefused(refusal) ? Optional.of(refusal) : Optional.empty(),
        newest.end(),
        StageRerun.Past.of(newest),
        newest
            .lastLed()
            .filter(
                last -> last.failedWorkers().stream().anyMatch(it -> last.startOf(it).isEmpty()))
            .map(it -> it.queries().lastStarts())
            .orElse(Map.of()));
  }
}
