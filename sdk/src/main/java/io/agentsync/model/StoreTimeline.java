package io.agentsync.model;

import java.util.List;

/**
 * The generations of a store or of one sync point over time, including archived ones.
 *
 * @param generations the generations that have arrivals, oldest first. If there are very many, only
 *     the open, failed and newest ones are included.
 * @param statistics the statistics for all generations
 * @hidden
 */
public record StoreTimeline(List<GenerationTimes> generations, SyncStatistics statistics) {

  public StoreTimeline {
    generations = List.copyOf(generations);
  }
}
