package io.agentsync.model.report;

import io.agentsync.model.AgentActivity;
import java.util.HashMap;
import java.util.Map;

/**
 * The progress of some agents.
 *
 * @param sleeps the machine's sleep since the agents' progress, steps and heartbeats
 */
public record Activities(Map<ScopedName, AgentActivity> byAgent, Sleeps sleeps) {

  public Activities and(Activities other) {
    Map<ScopedName, AgentActivity> both = new HashMap<>(byAgent);
    both.putAll(other.byAgent);
    return new Activities(both, sleeps.and(other.sleeps));
  }
}
