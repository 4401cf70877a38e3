package io.agentsync.internal.session.agents;

import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import java.util.Collections;
import java.util.Set;

/** The agents of one session whose arrivals the {@code ArrivalLog} has to write. */
public final class WantedArrivals {

  /** Registered by this session but not held by it, so no sampler reports their arrivals. */
  private final Set<JournalName> unheld = Collections.newSetFromMap(RecentlyUsed.map());

  /** In a step with an expected duration, which would look overdue if nothing ended it. */
  private final Set<JournalName> timed = Collections.newSetFromMap(RecentlyUsed.map());

  public boolean areWanted(JournalName agent) {
    return timed.contains(agent) || unheld.contains(agent);
  }

  void addUnheld(JournalName agent) {
    unheld.add(agent);
  }

  void beginStep(JournalName agent, boolean hasExpectedDuration) {
    if (hasExpectedDuration) {
      timed.add(agent);
    } else {
      timed.remove(agent);
    }
  }

  public void endStep(JournalName agent) {
    timed.remove(agent);
  }

  void forget(JournalName agent) {
    unheld.remove(agent);
    timed.remove(agent);
  }
}
