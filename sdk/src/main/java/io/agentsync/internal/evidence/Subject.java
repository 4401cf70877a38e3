package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.diagnosis.SplitGather;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.rules.Sightings.Sighting;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * A sync point to diagnose, as its journal has it.
 *
 * @param status its newest generation, as users see it
 * @param newest the same as the journal has it; empty if none was opened
 * @param past what its earlier generations show
 * @param seen the last sighting of each agent there
 * @param problems the records that cannot be read
 * @param torn what is left of failed writes
 */
public record Subject(
    JournalName name,
    SyncStatus status,
    Optional<Generation> newest,
    TrackRecord past,
    Map<String, Sighting> seen,
    List<Problem> problems,
    List<Problem> torn) {

  /** Returns a sync point; empty if it was never opened, or was cleaned up. */
  public static Optional<Subject> of(JournalName name, Reading<SyncPoint> reading, Moment now) {
    List<Generation> generations = reading.state().generations();
    return SyncStatuses.status(name.id(), reading.state(), now)
        .map(
            status ->
                new Subject(
                    name,
                    status.inRun(name.space().run()),
                    reading.state().newest(),
                    TrackRecord.of(generations.subList(0, Math.max(0, generations.size() - 1)))
                        .withUsageOf(reading.state()),
                    seen(name, generations),
                    reading.problems(),
                    reading.torn()));
  }

  private static Map<String, Sighting> seen(JournalName name, List<Generation> generations) {
    Scope scope = SyncSpaces.scopeOf(name.space());
    Map<String, Sighting> seen = new HashMap<>();
    for (Generation generation : generations) {
      BiConsumer<String, Moment> see =
          (agent, at) ->
              seen.put(agent, new Sighting(name.id(), scope, at.wall(), Optional.of(generation)));
      if (generation instanceof Gather gather) {
        gather
            .workersSeen()
            .forEach(
                (worker, at) ->
                    seen.put(
                        worker,
                        new Sighting(
                            name.id(), scope, at.wall(), Optional.empty(), Optional.of(gather))));
      }
      generation
          .missing()
          .forEach(agent -> generation.left(agent).ifPresent(at -> see.accept(agent, at)));
      for (Arrive claim : generation.claims()) {
        see.accept(claim.agent(), claim.at());
      }
    }
    return seen;
  }

  /** Returns the agents that are waiting here, or did so at the end: in a gather, the leads. */
  Set<String> waiting() {
    return newest.map(Generation::waiting).orElse(status.arrived());
  }

  /** Returns the same sync point at a later time. */
  public Subject at(Moment now) {
    return newest
        .filter(Generation::open)
        .map(open -> SyncStatuses.status(name.id(), open, now).inRun(name.space().run()))
        .map(later -> new Subject(name, later, newest, past, seen, problems, torn))
        .orElse(this);
  }

  public Scope scope() {
    return SyncSpaces.scopeOf(name.space());
  }

  /**
   * Returns the state of the wait, with the causes that a gather has stored.
   *
   * @param canceled whether its job is known to be canceled
   */
  public WaitStatus describe(boolean canceled, Moment now, Audience audience) {
    Optional<GatherSnapshot> gather =
        newest
            .flatMap(Generation::asGather)
            .map(it -> GatherSnapshot.of(name.id(), status.run(), it, now));
    return new WaitStatus(
        status,
        gather.map(it -> new GatherOutcomes(it, scope(), audience).status()),
        scope(),
        newest.map(it -> CanceledJob.standingOf(it, scope(), canceled)).orElse(Standing.ORDINARY),
        gather.map(GatherSnapshot::awaitedRetries).orElse(Set.of()));
  }

  /**
   * Returns the agents for which this wait decides whether their failure matters, each with the
   * time up to which that covers its registrations. A job may succeed without an agent, and no one
   * needs the workers of an abandoned gather.
   */
  public Map<String, Instant> accountsFor() {
    Map<String, Instant> agents = new HashMap<>();
    Gather gather = newest.flatMap(Generation::asGather).orElse(null);
    Instant end = status.endedAt().orElse(Instant.MAX);
    if (gather == null) {
      if (scope().isJob() && status.state() == SyncState.COMPLETED) {
        Stream.concat(status.missing().stream(), status.excused().stream())
            .forEach(agent -> agents.put(agent, end));
      }
      return agents;
    }
    if (scope().isJob() && !SplitGather.hasNeverBeenLed(gather)) {
      status.required().forEach(worker -> agents.put(worker, end));
      seen.forEach(
          (agent, last) -> {
            // This includes the workers and leads of earlier attempts.
            if (!last.generation().equals(newest)) {
              agents.put(agent, end);
            }
          });
    } else if (gather.abandoned()) {
      gather.workersSeen().forEach((worker, at) -> agents.put(worker, at.wall()));
    }
    gather.succeeded().forEach(agents::remove);
    return agents;
  }
}
