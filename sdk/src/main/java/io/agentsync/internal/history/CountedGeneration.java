package io.agentsync.internal.history;

import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.model.Moment;
import io.agentsync.model.Straggler;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.AgentFigures;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.Outcomes;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What one generation contributes to the {@link Statistics}.
 *
 * @param began the first arrival, or else the end
 * @param ended when the wait was over
 * @param waited the time from the first arrival to the end
 * @param openSince the first arrival, if agents are still waiting
 * @param partial whether it is a gather that has met only its minimum
 * @param dropped the guests that it has dropped
 * @param participants whether each agent that it has required or seen is a worker
 * @param keptOpen see {@link io.agentsync.model.report.StageRun#keptOpen}
 */
public record CountedGeneration(
    Standing standing,
    SyncState state,
    Optional<SyncOutcome> outcome,
    Optional<Instant> began,
    Optional<Instant> ended,
    Optional<Duration> waited,
    Optional<Instant> openSince,
    Optional<Straggler> straggler,
    boolean partial,
    Set<String> dropped,
    Map<String, Boolean> participants,
    List<AgentFigures.Task> tasks,
    Optional<FanOutStage> stage,
    Map<String, Duration> keptOpen) {

  public static CountedGeneration of(ScopedName name, Generation generation, Standing standing) {
    Optional<End> end = generation.end();
    Optional<Moment> began = generation.waitingSince();
    Gather gather = generation.asGather().filter(any -> !standing.calledOff()).orElse(null);
    List<AgentFigures.Task> tasks = List.of();
    boolean partial = false;
    Optional<FanOutStage> stage = Optional.empty();
    Map<String, Duration> keptOpen = Map.of();
    if (gather != null) {
      GatherSnapshot snapshot =
          GatherSnapshot.of(name.id(), name.scope().run(), gather, gather.changedAt());
      tasks = WorkerTasks.of(name.scope(), gather, snapshot);
      partial = Outcomes.isPartial(snapshot.status());
      stage = snapshot.stage();
      keptOpen = WorkerTasks.keptOpen(gather, snapshot);
    }
    return new CountedGeneration(
        standing,
        generation.state(),
        end.map(End::outcome),
        began.or(() -> end.map(End::at)).map(Moment::wall),
        end.map(End::due),
        end.flatMap(it -> began.map(first -> first.elapsedUntil(it.at()))),
        // A gather stays open after its leads have gone, but then no one is waiting.
        began.filter(any -> end.isEmpty() && !generation.claims().isEmpty()).map(Moment::wall),
        end.filter(it -> it.outcome() == SyncOutcome.COMPLETED)
            .flatMap(any -> generation.straggler()),
        partial,
        generation.asPhase().map(PhaseAttempt::dropped).orElse(Set.of()),
        participants(generation),
        tasks,
        stage,
        keptOpen);
  }

  /** Returns it without a time in which nobody was waiting. */
  public CountedGeneration without(Duration pauses) {
    return new CountedGeneration(
        standing,
        state,
        outcome,
        began,
        ended,
        waited.map(it -> it.compareTo(pauses) > 0 ? it.minus(pauses) : Duration.ZERO),
        openSince,
        straggler,
        partial,
        dropped,
        participants,
        tasks,
        stage,
        keptOpen);
  }

  private static Map<String, Boolean> participants(Generation generation) {
    Set<String> waiting = generation.waiting();
    Map<String, Boolean> workers = new TreeMap<>();
    for (Set<String> agents : List.of(generation.arrived(), generation.missing(), waiting)) {
      agents.forEach(it -> workers.put(it, generation instanceof Gather && !waiting.contains(it)));
    }
    return workers;
  }
}
