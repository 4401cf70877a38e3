package io.agentsync.internal.state;

/** Reads from operation IDs who has written their records. */
public final class OperationWriters {
  private OperationWriters() {}

  /** Returns whether one process has written two records, even if its session expired between. */
  public static boolean areSame(String one, String other) {
    int end = one.lastIndexOf('-');
    return end > 0 && end == other.lastIndexOf('-') && one.regionMatches(0, other, 0, end);
  }
}
