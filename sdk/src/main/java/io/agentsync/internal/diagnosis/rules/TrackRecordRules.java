package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.reason.RunningAgent.FailsRepeatedly;
import io.agentsync.internal.diagnosis.reason.RunningAgent.TimeoutTooShort;
import io.agentsync.internal.syncpoint.Generation;
import java.util.Optional;

/** Rules that use the earlier generations of a sync point when nothing else seems to be wrong. */
final class TrackRecordRules {

  private TrackRecordRules() {}

  /** Applies if the agent was missing from the last failed generations too. */
  static Optional<Absence> failsRepeatedly(MissingAgent agent, Absence own, boolean ending) {
    TrackRecord past = agent.at().past();
    int more = ending ? 1 : 0;
    boolean newAttempt =
        past.previous()
            .flatMap(Generation::end)
            .filter(end -> agent.startedAfter(end.due()))
            .isPresent();
    if (!past.repeatedly(agent.id(), more) || (newAttempt && !ending)) {
      return Optional.empty();
    }
    return Optional.of(
        agent.error(new FailsRepeatedly((long) past.failures() + more, own.reason().work())));
  }

  /** Applies if the sync point usually takes longer than this wait is allowed to. */
  static Optional<Absence> timeoutTooShort(MissingAgent agent, Absence own) {
    Facts at = agent.at();
    return at.past()
        .usual()
        .filter(usual -> usual.compareTo(at.whole()) > 0)
        .map(
            usual ->
                agent.warning(
                    new TimeoutTooShort(
                        at.status().syncId(), usual, at.whole(), own.reason().work())));
  }
}
