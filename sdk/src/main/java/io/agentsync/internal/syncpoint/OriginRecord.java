package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import java.util.Set;

/** A record about how the results of a gather were made, or what follows from that (JOB-16). */
public sealed interface OriginRecord extends GatherRecord {

  /** Adds to the origin of the result that a worker has, or is about to deliver. */
  record MadeFrom(String op, String agent, Origin origin, Moment at) implements OriginRecord {

    @Override
    public void applyTo(SyncPoint point) {
      point.gather().ifPresent(gather -> gather.origins().add(agent, origin, at.wall()));
    }
  }

  /**
   * Says that a run of {@code resume} has received results.
   *
   * @param ofLead whether they are the results of all workers that the last lead has named, instead
   *     of the agent's own
   */
  record Called(String op, String agent, boolean ofLead, StageCall call, Moment at)
      implements OriginRecord {

    @Override
    public void applyTo(SyncPoint point) {
      point.gather().ifPresent(gather -> gather.origins().called(call, workers(gather), at.wall()));
    }

    Set<String> workers(Gather gather) {
      return ofLead
          ? gather.lastLed().flatMap(Gather::plan).map(GatherPlan::workers).orElse(Set.of())
          : Set.of(agent);
    }
  }

  /** Changes whether the results of some workers count, if the attempt is still open. */
  record Revise(String op, long attempt, How how, Set<String> workers, Moment at)
      implements OriginRecord {

    /** The names are part of the store format. */
    public enum How {
      /** The results stop counting, but can still be kept. */
      HOLD,
      /** Results that were held back count again. */
      KEEP,
      /** The results stop counting for good. */
      DROP
    }

    @Override
    public void applyTo(SyncPoint point) {
      point.attempt(attempt).filter(Gather::open).ifPresent(gather -> gather.revise(this));
    }
  }

  /** Precedes a {@link Revise}. A version that does not know that record refuses the journal. */
  record LaterFormat(String op, Moment at) implements OriginRecord {

    @Override
    public void applyTo(SyncPoint point) {
      // Only its format number matters.
    }
  }
}
