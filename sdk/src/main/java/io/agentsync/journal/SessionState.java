package io.agentsync.journal;

import io.agentsync.journal.JournalStore.SessionInfo;
import java.util.List;

/**
 * Everything that a store knows about one session. See {@link JournalStore#readSessions}.
 *
 * @param info the session, as {@link JournalStore#sessions} lists it
 * @param notes its notes, as {@link JournalStore#notes} returns them
 */
public record SessionState(SessionInfo info, List<byte[]> notes) {}
