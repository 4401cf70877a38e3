package io.agentsync.internal.diagnosis.reason;

import java.time.Instant;

/**
 * The missing agents have passed a sync point with a team that lacks some of the waiting agents, so
 * they may not expect to meet there again.
 *
 * @param lacked the waiting agents that were not in that team
 */
public record OldTeam(String syncId, Instant passed, NameList lacked) {}
