package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Puts the causes that are stored with a gather into words (G-11).
 *
 * @param located adds the store's location to the advice of a cause
 */
public record GatherOutcomes(GatherSnapshot gather, UnaryOperator<Cause> located) {

  /** Returns the state, with the evidence about each lost or missing worker. */
  public GatherStatus status() {
    GatherStatus status = gather.status();
    Map<String, WorkerFailure> failures = new TreeMap<>(status.failures());
    failures.replaceAll(this::explained);
    return new GatherStatus(
        status.point(),
        status.expected(),
        status.atLeast(),
        status.leads(),
        status.succeeded(),
        failures,
        status.unexpected(),
        status.late(),
        status.collected(),
        status.changedAt());
  }

  private WorkerFailure explained(String worker, WorkerFailure failure) {
    CauseFacts facts = gather.evidence().get(worker);
    boolean absent =
        failure.kind() == WorkerFailure.Kind.LOST || failure.kind() == WorkerFailure.Kind.MISSING;
    return facts != null && absent ? failure.withCause(cause(facts)) : failure;
  }

  /** Returns the outcome as an observer gets it; empty while the gather is open. */
  public Optional<SyncResult> result() {
    return gather.result().map(it -> storedCause(it).map(it::withCause).orElse(it));
  }

  /** Returns what a lead gets. */
  public <T> Gathered<T> forLead(String lead, Answer answer, Duration waited, Class<T> type) {
    SyncResult result =
        answer.mismatch().isPresent()
            ? copy(SyncOutcome.MISMATCH, Map.of(), answer.mismatch(), false)
            : ofEnd(lead, answer);
    return new Gathered<>(result.withWaited(waited), status(), type);
  }

  private SyncResult ofEnd(String lead, Answer answer) {
    SyncResult end = gather.result().orElseThrow();
    SyncResult result = copy(end.outcome(), end.payloads(), end.reason(), answer.late());
    if (!answer.replayed() || !result.success()) {
      return storedCause(result).map(result::withCause).orElse(result);
    }
    CauseFacts replay =
        CauseFacts.of(CauseKind.RUN_USED_AGAIN, Set.of(lead))
            .with(Fact.POINT, result.syncId())
            .with(Fact.SINCE, gather.due());
    return result.withCause(FailedWaits.ofCall(replay, result, point().run(), gather.due()));
  }

  private SyncResult copy(
      SyncOutcome outcome, Map<String, Object> payloads, Optional<String> reason, boolean late) {
    SyncStatus point = point();
    return new SyncResult(
        point.syncId(),
        point.generation(),
        outcome,
        late,
        point.required(),
        point.arrived(),
        point.missing(),
        point.excused(),
        payloads,
        reason,
        point.actor(),
        Duration.ZERO);
  }

  private Optional<Cause> storedCause(SyncResult result) {
    return gather
        .cause()
        .or(
            () ->
                result.outcome() == SyncOutcome.TIMED_OUT
                    ? Optional.of(CauseFacts.of(CauseKind.DEADLINE_PASSED, result.missing()))
                    : Optional.empty())
        .map(this::cause);
  }

  private Cause cause(CauseFacts facts) {
    SyncStatus wait = SyncStatuses.withWaiting(point(), gather.status().leads());
    return located.apply(new Failure(wait, gather.due(), facts).cause());
  }

  private SyncStatus point() {
    return gather.status().point();
  }
}
