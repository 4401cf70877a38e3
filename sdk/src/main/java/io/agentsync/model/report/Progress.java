package io.agentsync.model.report;

/** Receives the progress of a report or a cleanup that may take long. */
@FunctionalInterface
public interface Progress {

  /** Ignores all progress. */
  Progress NONE = (activity, done, total) -> {};

  /**
   * Called on the working thread, possibly for every item, so it must be cheap. The last call has
   * {@code done} equal to {@code total}. Work that is not counted has a total of 1.
   *
   * @param activity what is being done, such as {@code Reading jobs}
   */
  void update(String activity, int done, int total);
}
