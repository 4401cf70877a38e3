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

  /** Returns an ID that shows its writer like all others, but that no record has. */
  public String any() {
    return prefix + "0";
  }

  /** Returns whether a record of this session has the ID. */
  public boolean isOwn(String id) {
    return id.startsWith(prefix);
  }
}
