package io.agentsync.internal.session.agents;

import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how a session has come by its agents' names. A successor that has waited for its name
 * starts later than its session (SP-26). This class is thread-safe.
 */
public final class Takeovers {

  private final Map<JournalName, Long> lastNumbers = RecentlyUsed.map();
  private volatile @Nullable Moment latest;

  void registered(JournalName agent, Registration made) {
    Long own = lastNumbers.put(agent, made.number());
    if (made.number() > (own == null ? 0 : own) + 1) {
      latest = made.since();
    }
  }

  /**
   * Supplies when this session has last registered a name after another process, or else when it
   * began.
   */
  public Supplier<Moment> latestOr(Moment began) {
    return () -> Objects.requireNonNullElse(latest, began);
  }
}
