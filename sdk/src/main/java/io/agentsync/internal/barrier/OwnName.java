package io.agentsync.internal.barrier;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.session.agents.HeldAgents;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentSyncException;
import java.time.Duration;
import java.util.Optional;

/**
 * Stops a member whose name another process has taken, for example while this one was suspended or
 * cut off (SP-25). This class is not thread-safe.
 */
final class OwnName {

  /**
   * Spares a busy team a request to the server for each phase. Within this time, only a
   * notification leads to another check.
   */
  private static final long TRUSTED_NANOS = Duration.ofSeconds(1).toNanos();

  private final ScopeContext context;
  private final JournalName agent;
  private Optional<Registration> own = Optional.empty();
  private long checkedAt = Ticker.SYSTEM.nanos() - TRUSTED_NANOS;

  OwnName(ScopeContext context, String agent) {
    this.context = context;
    this.agent = AgentJournals.of(context.scope(), agent);
  }

  /** Throws if the name has been taken. A deregistration without a successor is no reason to. */
  void require() {
    HeldAgents held = context.session().agents().held();
    Optional<Registration> standing = held.registration(agent);
    if (standing.isPresent()) {
      own = standing;
    }
    long now = Ticker.SYSTEM.nanos();
    if (!context.store().onOneMachine()
        && now - checkedAt < TRUSTED_NANOS
        && !held.isInDoubt(agent)) {
      return;
    }
    if (held.hasSuccessor(agent, own)) {
      throw new AgentSyncException(
          "Another process has taken over the agent \"%s\" in %s, so this one cannot continue. Stop it."
              .formatted(agent.id(), context.location()));
    }
    checkedAt = now;
  }
}
