package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.MissedGeneration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds out whether agents are waiting for others that had already waited for them. */
public final class MissedGenerations {

  private MissedGenerations() {}

  public static Optional<MissedGeneration> before(Facts facts) {
    SyncStatus open = facts.status();
    Generation before = facts.past().previous().orElse(null);
    if (!open.open() || before == null) {
      return Optional.empty();
    }
    End end = before.end().orElseThrow();
    Set<String> late = new HashSet<>(open.arrived());
    late.removeAll(before.arrived());
    if (!Present.isRecent(end.due(), open.startedAt().orElse(facts.now()))) {
      // An agent that was already at work then is late, however long it took.
      late.removeIf(agent -> !Past.ranDuringPreviousGeneration(agent, facts));
    }
    Set<String> gone = new HashSet<>(before.arrived());
    gone.retainAll(open.missing());
    // An agent that has been restarted since may be on its way.
    gone.removeIf(agent -> Past.startedAfterPreviousGeneration(agent, facts));
    return late.isEmpty() || gone.isEmpty()
        ? Optional.empty()
        : Optional.of(new MissedGeneration(before.number(), end.outcome(), end.due(), late, gone));
  }
}
