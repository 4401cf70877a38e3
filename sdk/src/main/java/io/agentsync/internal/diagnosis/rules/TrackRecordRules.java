package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.facts.TrackRecord.Lag;
import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.reason.RunningAgent;
import io.agentsync.internal.diagnosis.reason.RunningAgent.FailsRepeatedly;
import io.agentsync.internal.diagnosis.reason.RunningAgent.TimeoutTooShort;
import io.agentsync.internal.diagnosis.reason.Work;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Rules that use the earlier generations of a sync point. */
final class TrackRecordRules {

  private TrackRecordRules() {}

  /** Applies if the agent was missing from the last failed generations too. */
  static Optional<Absence> failsRepeatedly(MissingAgent agent, Absence own, boolean ending) {
    TrackRecord past = agent.at().past();
    int more = ending ? 1 : 0;
    if (!past.repeatedly(agent.id(), more)
        || (!ending && Past.startedAfterPreviousGeneration(agent.id(), agent.at()))) {
      return Optional.empty();
    }
    return Optional.of(
        agent.error(new FailsRepeatedly((long) past.failures() + more, own.reason().work())));
  }

  /**
   * Applies if the sync point usually takes longer than this wait is allowed to. Unless the agent
   * is known to be running, no timeout may be long enough, so that is only a hint.
   */
  static Optional<Absence> timeoutTooShort(MissingAgent agent, Absence own) {
    Facts at = agent.at();
    String id = at.status().syncId();
    Duration usual = at.past().usual().filter(it -> it.compareTo(at.whole()) > 0).orElse(null);
    if (usual == null) {
      return Optional.empty();
    }
    Work work = own.reason().work();
    boolean running =
        own.reason() instanceof RunningAgent
            && (agent.registered().isPresent() || work.lastProcess() == LastProcess.RUNNING);
    Guess hint = new Guess(Guess.Kind.USUALLY_LONGER, id, usual.toMillis());
    return Optional.of(
        running
            ? agent.warning(new TimeoutTooShort(id, usual, at.whole(), work))
            : new Absence(own.cause().hinting(hint), Severity.WARNING));
  }

  /**
   * Applies to a waiting script that has missed more generations than any missing agent. Each of
   * its calls is a new session, so it has not received their outcomes (SP-3).
   */
  static Optional<Guess> behind(MissingAgent waiter) {
    Facts at = waiter.at();
    Lag lag = at.past().lag();
    if (lag.incomplete().isEmpty() || at.scope().run().isPresent() || at.isPhase()) {
      return Optional.empty();
    }
    Instant began = waiter.registered().map(AgentInfo::registeredAt).orElse(Instant.MAX);
    List<Generation> missed = lag.missedBy(waiter.id(), began);
    Optional<String> session = waiter.seenHere().flatMap(it -> it.sessionOf(waiter.id()));
    boolean behind =
        !missed.isEmpty()
            && session.filter(it -> it.equals(lag.sessions().get(waiter.id()))).isEmpty()
            && at.status().missing().stream()
                .allMatch(other -> lag.missedBy(other, began).size() < missed.size());
    return behind
        ? Optional.of(new Guess(Guess.Kind.BEHIND, waiter.id(), missed.getLast().number()))
        : Optional.empty();
  }
}
