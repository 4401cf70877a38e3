package io.agentsync.model;

import java.util.List;
import java.util.Optional;

/**
 * The recorded history of a sync point.
 *
 * @param syncId the sync point
 * @param lines the events, the oldest first
 * @param outcome the outcome of the newest generation; empty if it is open or unknown
 * @param damaged the damaged records; also among the lines
 * @param unreadable the unreadable journals; also among the lines
 * @param failures the failed generations that have a cause, the oldest first
 */
public record SyncStory(
    String syncId,
    List<StoryLine> lines,
    Optional<SyncOutcome> outcome,
    List<Problem> damaged,
    List<Problem> unreadable,
    List<FailedGeneration> failures) {

  /** Creates a history without causes. */
  public SyncStory(
      String syncId,
      List<StoryLine> lines,
      Optional<SyncOutcome> outcome,
      List<Problem> damaged,
      List<Problem> unreadable) {
    this(syncId, lines, outcome, damaged, unreadable, List.of());
  }

  public SyncStory {
    lines = List.copyOf(lines);
    damaged = List.copyOf(damaged);
    unreadable = List.copyOf(unreadable);
    failures = List.copyOf(failures);
  }

  /** Returns the same history with the events of one generation. */
  public SyncStory only(long generation) {
    return new SyncStory(
        syncId,
        lines.stream().filter(line -> line.generation() == generation).toList(),
        outcome,
        damaged,
        unreadable,
        failures.stream().filter(failure -> failure.number() == generation).toList());
  }
}
