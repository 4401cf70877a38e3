package io.agentsync.cli.command;

import io.agentsync.model.AgentStatus;
import io.agentsync.model.report.AgentEntry;

/** The words in the registry's STATUS column, and what each one selects. */
enum StatusFilter {
  ACTIVE,
  INACTIVE,
  SYNCING,
  ERROR,
  UNKNOWN,
  /** The agent's job was canceled, whatever status the agent has reported. */
  CANCELED;

  boolean selects(AgentEntry agent) {
    return this == CANCELED
        ? agent.canceled()
        : agent.info().status() == AgentStatus.valueOf(name());
  }
}
