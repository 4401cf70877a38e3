package io.agentsync.internal.diagnosis.reason;

import java.time.Instant;

/**
 * The missing agents have passed the sync point already, and may not expect to meet there again.
 */
public sealed interface EarlierPass {

  String syncId();

  Instant passed();

  /**
   * They have passed with a team that lacks some of the waiting agents.
   *
   * @param lacked the waiting agents that were not in that team
   */
  record WithOldTeam(String syncId, Instant passed, NameList lacked) implements EarlierPass {}

  /**
   * They have passed once, and have arrived nowhere since.
   *
   * @param restarted the waiting agents, all of which have been restarted since
   */
  record BeforeRestart(String syncId, Instant passed, NameList restarted) implements EarlierPass {}
}
