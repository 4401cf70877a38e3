package io.agentsync.model;

import java.util.List;

/**
 * The generations of a store or of one sync point on one clock, including its history.
 *
 * @param generations the generations with arrivals, the oldest first; of very many, the open, the
 *     failed and the newest ones
 * @param statistics the statistics of all generations
 */
public record StoreTimeline(List<GenerationTimes> generations, SyncStatistics statistics) {

  public StoreTimeline {
    generations = List.copyOf(generations);
  }
}
