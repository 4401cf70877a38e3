package io.agentsync.model.report;

import io.agentsync.model.SyncState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One attempt of a gather or one generation of a sync point, for the statistics of jobs.
 *
 * @param took the time from the first arrival to the end
 * @param keptOpen how long each worker has kept the leads waiting after all the others
 */
public record StageRun(
    ScopedName name,
    SyncState state,
    Optional<Duration> took,
    Optional<FanOutStage> stage,
    List<AgentFigures.Task> tasks,
    Map<String, Duration> keptOpen) {}
