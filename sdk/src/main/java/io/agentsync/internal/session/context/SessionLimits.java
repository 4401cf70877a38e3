package io.agentsync.internal.session.context;

import java.time.Duration;

/**
 * The limits that keep a session's journals short, and its open files few.
 *
 * @param longestJournal the length at which a sync point's journal is rotated. It bounds what a
 *     process has to read before its first arrival (J-8).
 * @param fullJournal caps the growth of a journal that cannot be rotated, because it has an open
 *     generation
 * @param longestAgentJournal the length at which an agent's journal is rotated. Every change and
 *     every liveness check reads all of it.
 * @param betweenSweeps a journal's file is closed by the second sweep after its last use
 */
public record SessionLimits(
    long longestJournal, long fullJournal, long longestAgentJournal, Duration betweenSweeps) {

  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;

  public static SessionLimits standard() {
    // The tool's tests reach a session only through the public API, which has no such setting.
    long most = Long.getLong("agentsync.test.journalLimit", Long.MAX_VALUE);
    return new SessionLimits(
        Math.min(4 * MIB, most), 64 * MIB, Math.min(256 * KIB, most), Duration.ofSeconds(20));
  }
}
