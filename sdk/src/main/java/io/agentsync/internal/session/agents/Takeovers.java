package io.agentsync.internal.session.agents;

import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how a session has come by its agents' names. A successor that has waited for its name
 * starts later than its session (SP-26). This class is thread-safe.
 */
public final class Takeovers {

  private final Set<JournalName> refused = Collections.newSetFromMap(RecentlyUsed.map());
  private final Map<JournalName, Long> lastNumbers = RecentlyUsed.map();
  private volatile @Nullable Moment latest;

  /** Notes that another process holds a name. */
  void refused(JournalName agent) {
    if (!agent.space().inJob()) {
      refused.add(agent);
    }
  }

  boolean isWaitingFor(JournalName agent) {
    return refused.contains(agent);
  }

  void registered(JournalName agent, Registration made) {
    if (agent.space().inJob()) {
      return;
    }
    refused.remove(agent);
    Long own = lastNumbers.put(agent, made.number());
    if (made.number() > (own == null ? 0 : own) + 1) {
      latest = made.since();
    }
  }

  /** Returns when this session has last registered a name after another process. */
  public Optional<Moment> latest() {
    return Optional.ofNullable(latest);
  }
}
