package io.agentsync.internal.inspect.cleanup;

import io.agentsync.model.report.Progress;

/** Counts the items of a cleanup's current step for a listener. This class is not thread-safe. */
final class CleanupProgress {

  private final Progress listener;
  private String activity = "";
  private int done;
  private int total;

  CleanupProgress(Progress listener) {
    this.listener = listener;
  }

  /** Begins a step whose items are not counted. */
  void begin(String step) {
    begin(step, 1);
  }

  /** Begins a step, unless it has no items. */
  void begin(String step, int items) {
    if (items > 0) {
      activity = step;
      done = 0;
      total = items;
      listener.update(activity, done, total);
    }
  }

  /** Counts the item that is now being worked on. Only {@link #end} reports the total as done. */
  void next() {
    listener.update(activity, done++, total);
  }

  /** Reports that the cleanup has ended. */
  void end() {
    listener.update(activity, total, total);
  }
}
