package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Answers the calls that a canceled job refuses (JOB-5). Nothing is written: each call gets the
 * outcome of an aborted generation that exists only for that call.
 */
public record CanceledCalls(CancelOperation cancel, SyncPoint point, Moment now) {

  private static final String OP = "refused";

  /**
   * Returns whether an operation has yet to arrive, declare, lead or start, so that its job has to
   * be checked.
   */
  public static boolean needsCheck(Operation<?> call) {
    return call instanceof FindGeneration
        || (call instanceof ArriveOperation arrive && needsCheck(arrive.join()))
        || (call instanceof DeclareOperation declare && declare.written().isEmpty())
        || (call instanceof LeadOperation lead && lead.written().isEmpty() && lead.attempt() == 0)
        || (call instanceof DeliverOperation start
            && start.content().isEmpty()
            && start.written().isEmpty());
  }

  /**
   * Returns the result of a call that is refused; empty if the call takes its ordinary next step.
   *
   * @param explain adds the cause to the result of a sync point
   */
  @SuppressWarnings("unchecked") // The kind of operation determines the kind of result.
  public <T> Optional<T> answer(Operation<T> call, UnaryOperator<SyncResult> explain) {
    return Optional.ofNullable((T) resultOf(call, explain));
  }

  /** Returns what a team would get if it arrived now. */
  public SyncResult refusalOf(String syncId, Set<String> team) {
    return SyncResults.of(syncId, barrier(Spec.ofWorkers(team, Duration.ZERO)));
  }

  private @Nullable Object resultOf(Operation<?> call, UnaryOperator<SyncResult> explain) {
    if (call instanceof WatchOperation watch && watch.number() == point.nextNumber()) {
      // No agent will open the generation that this observer is waiting for.
      Spec spec = point.newestSpec().orElseGet(() -> Spec.ofWorkers(Set.of(), Duration.ZERO));
      return Optional.of(explain.apply(SyncResults.of(watch.syncId(), barrier(spec))));
    }
    if (!needsCheck(call)) {
      return null;
    }
    if (call instanceof FindGeneration join) {
      return explain.apply(SyncResults.of(join.request().syncId(), barrier(join.request())));
    }
    if (call instanceof ArriveOperation arrive) {
      return SyncStatuses.status(arrive.request().syncId(), barrier(arrive.request()), now);
    }
    if (call instanceof DeclareOperation declare) {
      return SyncStatuses.status(declare.syncId(), barrier(declare.spec()), now);
    }
    if (call instanceof LeadOperation lead) {
      return lead.resumesEndedWait(point) ? null : Optional.of(gather(lead.request()));
    }
    return DeliverOperation.Receipt.late();
  }

  private Answer gather(LeadOperation.Request lead) {
    Lead call = new Lead(OP, lead.lead(), lead.session(), lead.plan(), now);
    Gather refused = aborted(point.gather().orElseGet(() -> new Gather(call)).copyFor(call));
    return new Answer(
        GatherSnapshot.of(lead.id(), lead.run(), refused, now),
        Optional.empty(),
        false,
        false,
        false);
  }

  private Barrier barrier(JoinRequest call) {
    return barrier(
        call.view()
            .or(point::newestSpec)
            .orElseGet(() -> Spec.ofWorkers(call.expected(), Duration.ZERO)));
  }

  private Barrier barrier(Spec spec) {
    return aborted(new Barrier(point, OP, spec, false, now));
  }

  private <G extends Generation> G aborted(G generation) {
    generation.abort(cancel.abort(generation, OP, now));
    return generation;
  }
}
