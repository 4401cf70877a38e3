package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.TrackRecord.Lag;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.RootCause.Behind;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.AgentInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes a script that is a round behind its team. Each of its calls is a new session, so it
 * never receives the outcome of a generation that continued without it (SP-3).
 */
public record LagRules(LastSeenIndex lastSeenIndex, Instant horizon) {

  /** Adds to the cause of a failed wait which generation a waiting script has missed. */
  public RootCause addTo(RootCause cause, Facts at) {
    Lag lag = at.past().lag();
    if (lag.incomplete().isEmpty()
        || at.scope().run().isPresent()
        || at.isPhase()
        || cause.reason() instanceof Latecomer) {
      return cause;
    }
    return at.status().arrived().stream()
        .flatMap(waiter -> behind(waiter, lag, at).stream())
        .findFirst()
        .map(cause::with)
        .orElse(cause);
  }

  private Optional<Behind> behind(String waiter, Lag lag, Facts at) {
    Instant began = at.registry().agent(waiter).map(AgentInfo::registeredAt).orElse(Instant.MAX);
    List<Generation> missed = lag.missedBy(waiter, began);
    boolean behind =
        !missed.isEmpty()
            && !keepsItsSession(waiter, lag)
            && at.status().missing().stream()
                .allMatch(other -> lag.missedBy(other, began).size() < missed.size());
    return behind
        ? Optional.of(new Behind(waiter, missed.get(missed.size() - 1).number()))
        : Optional.empty();
  }

  private boolean keepsItsSession(String waiter, Lag lag) {
    Optional<String> present =
        lastSeenIndex.lastArrival(waiter, horizon).flatMap(it -> it.sessionOf(waiter));
    return present.isPresent() && present.get().equals(lag.sessions().get(waiter));
  }
}
