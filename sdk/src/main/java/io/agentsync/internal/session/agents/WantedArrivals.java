package io.agentsync.internal.session.agents;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The agents of one session whose arrivals the {@code ArrivalLog} has to write. */
public final class WantedArrivals {

  /** Registered by this session but not held by it, so no sampler reports their arrivals. */
  private final Set<String> unheld = ConcurrentHashMap.newKeySet();

  /** In a step with an expected duration, which would look overdue if nothing ended it. */
  private final Set<String> timed = ConcurrentHashMap.newKeySet();

  public boolean areWanted(String agent) {
    return timed.contains(agent) || unheld.contains(agent);
  }

  void addUnheld(String agent) {
    unheld.add(agent);
  }

  void beginStep(String agent, boolean hasExpectedDuration) {
    if (hasExpectedDuration) {
      timed.add(agent);
    } else {
      timed.remove(agent);
    }
  }

  public void endStep(String agent) {
    timed.remove(agent);
  }

  void forget(String agent) {
    unheld.remove(agent);
    timed.remove(agent);
  }
}
