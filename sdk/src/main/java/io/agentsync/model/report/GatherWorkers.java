package io.agentsync.model.report;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What an alarm has to know about the workers of a job's gather, to keep their errors to itself.
 *
 * @param names the workers, unless the gather is a {@link FanOutStage}, which has them
 * @param ownReasons the library's own words for failures, by worker
 * @param stop the words for the stop of the stage, if it has stopped (JOB-16)
 * @param failures when a worker has failed in any attempt, or an attempt has ended with a failure
 */
public record GatherWorkers(
    Set<String> names,
    Map<String, String> ownReasons,
    Optional<String> stop,
    List<Instant> failures) {

  public static final GatherWorkers NONE =
      new GatherWorkers(Set.of(), Map.of(), Optional.empty(), List.of());
}
