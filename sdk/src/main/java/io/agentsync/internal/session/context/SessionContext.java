package io.agentsync.internal.session.context;

import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.model.Durability;
import io.agentsync.model.TimeSource;

/**
 * What all parts of a session share. A part receives its collaborators separately.
 *
 * @param store the store {@linkplain JournalStore#withShortTimeout with a short timeout}
 * @param session shows other processes that this one is alive. Its ID changes if it expires.
 */
public record SessionContext(
    JournalStore store,
    Session session,
    TimeSource time,
    Ticker ticker,
    OperationIds ids,
    Durability durability,
    SessionLimits limits,
    ProcessPauses pauses,
    LoggedAgents names) {

  /** Returns the context of a session that has just been opened in a store. */
  public static SessionContext of(
      JournalStore store, Session session, TimeSource time, Ticker ticker, SessionLimits limits) {
    return new SessionContext(
        store.withShortTimeout(),
        session,
        time,
        ticker,
        new OperationIds(session.id()),
        store.durability(),
        limits,
        new ProcessPauses(),
        new LoggedAgents());
  }
}
