package io.agentsync.internal.synchronizer;

import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.evidence.WorkerEvidence;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.session.GatherReader;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.ResultLimits;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Names;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the gathers of one scope, and makes the couriers that deliver to them. */
public record StoredGathers(ScopeContext context) {

  public JournalName journal(String gatherId) {
    return SyncSpaces.gathers(context.scope()).journal(Names.require("gather ID", gatherId));
  }

  /** Returns the gather with the given ID, even if it has been cleaned up. */
  public Optional<GatherSnapshot> read(String gatherId) {
    return reader().read(context.point(gatherId));
  }

  /** Reads one attempt of a gather, with its results. */
  public Optional<GatherSnapshot> read(String gatherId, long attempt) {
    return new SyncPointReader(SyncPointJournals.KIND, context.store())
        .read(journal(gatherId))
        .flatMap(reading -> reading.state().attempt(attempt))
        .map(it -> GatherSnapshot.of(gatherId, context.run(), it, context.timeForReaders().now()));
  }

  /** Like {@link #read}, but with the workers' results, which may take 16 MiB. */
  public Optional<GatherSnapshot> readWithResults(String gatherId) {
    return reader().readWithResults(context.point(gatherId));
  }

  /** Returns a gather with the evidence about its workers, even if none was stored in time. */
  public GatherOutcomes explain(GatherSnapshot gather) {
    return new GatherOutcomes(
        new WorkerEvidence(context.store(), context.timeForReaders(), context.scope())
            .completed(gather),
        context.scope(),
        context.audience());
  }

  /** Returns a courier for a worker, which passes its warnings to {@code notes}. */
  public Courier courier(String gatherId, String worker, Consumer<String> notes) {
    Courier.Route route =
        new Courier.Route(
            context.store(),
            context.time(),
            context.handle(),
            context.arrivals(),
            journal(gatherId));
    return new Courier(route, worker, notes);
  }

  /**
   * Prepares a courier for what a caller hands in itself, as opposed to the output of a block or a
   * command. Only a program under {@code resume} is expected to repeat that with other content.
   */
  public Courier explicit(Courier courier) {
    return ResumedJobs.expectsReplays(context) || context.program().isPresent()
        ? courier
        : courier.refusingOthers();
  }

  /** Returns the size of the largest result that a worker can deliver, as text or JSON. */
  public int largestResult() {
    return new ResultValues(context.store(), context.scope()).areOffered()
        ? ResultLimits.ONE_RESULT
        : ResultLimits.IN_RECORD;
  }

  public GatherReader reader() {
    return new GatherReader(context.store(), context.timeForReaders(), context.handle());
  }
}
