package io.agentsync.internal.session.context;

import java.util.concurrent.atomic.AtomicLong;

/** Makes unique IDs for the records of one session. */
public final class OperationIds {

  private final String prefix;
  private final AtomicLong count = new AtomicLong();

  /**
   * Creates IDs.
   *
   * @param session the ID of the session, which no other session of the store ever has
   */
  public OperationIds(String session) {
    this.prefix = session + "-";
  }

  public String next() {
    return prefix + Long.toString(count.incrementAndGet(), 36);
  }

  /** Returns whether a record of this session has the ID. */
  public boolean isOwn(String id) {
    return id.startsWith(prefix);
  }

  /** Returns whether one process has written two records, even if its session expired between. */
  public static boolean haveSameWriter(String one, String other) {
    int end = one.lastIndexOf('-');
    return end > 0 && end == other.lastIndexOf('-') && one.regionMatches(0, other, 0, end);
  }
}
