package io.agentsync.model;

import java.util.List;

/** Thrown when every record of a sync point is damaged. */
public final class UnreadableSyncPointException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final transient List<Problem> problems;

  /**
   * Creates an exception for one sync point.
   *
   * @param problems the damaged records, of which there must be at least one
   */
  public UnreadableSyncPointException(String syncId, List<Problem> problems) {
    super(problems.get(0).path(), reason(syncId, problems), null);
    this.problems = List.copyOf(problems);
  }

  /** Returns up to 20 of the damaged records. */
  public List<Problem> problems() {
    return problems;
  }

  private static String reason(String syncId, List<Problem> problems) {
    String more = problems.size() == 1 ? "" : " (and %d more)".formatted(problems.size() - 1);
    return "every record of sync point \"%s\" is damaged: %s%s. Find out what else is writing to the store"
        .formatted(syncId, problems.get(0).reason(), more);
  }
}
