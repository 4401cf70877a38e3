package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.journal.JournalName;
import io.agentsync.model.SyncOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reconstructs the cause of a timeout that has none in its journal, from the facts up to its
 * deadline (SP-21). This class is not thread-safe.
 */
final class Hindsight {

  private record Wait(Subject point, Generation ended) {}

  private final Diagnoser diagnoser;
  private final Map<Generation, Optional<RootCause>> known = new HashMap<>();
  private final Deque<Wait> pending = new ArrayDeque<>();

  Hindsight(Diagnoser diagnoser) {
    this.diagnoser = diagnoser;
  }

  Optional<RootCause> of(JournalName name, Generation ended, TrackRecord past) {
    End end = ended.end().orElse(null);
    if (end == null || end.outcome() != SyncOutcome.TIMED_OUT) {
      return Optional.empty();
    }
    return diagnoser.around(name, ended, past, Optional.of(end.due())).ofFailure(name.id());
  }

  /**
   * Returns the cause of a wait that has held up a missing agent. That wait may have been held up
   * too, and recursion would overflow the stack in a long chain. So a nested call only notes its
   * wait, and the wait that needs it is tried again afterwards.
   */
  Optional<RootCause> ofEarlierWait(Subject point, Generation ended) {
    if (!known.containsKey(ended)) {
      boolean nested = !pending.isEmpty();
      pending.push(new Wait(point, ended));
      if (!nested) {
        reconstructPending();
      }
    }
    return known.getOrDefault(ended, Optional.empty());
  }

  /** This ends, because a wait needs only waits with earlier deadlines. */
  private void reconstructPending() {
    try {
      while (!pending.isEmpty()) {
        Wait next = pending.getFirst();
        if (known.containsKey(next.ended)) {
          pending.removeFirst();
          continue;
        }
        int before = pending.size();
        Optional<RootCause> cause =
            of(next.point.name(), next.ended, next.point.before(next.ended));
        if (pending.size() == before) {
          known.put(next.ended, cause);
        }
      }
    } finally {
      pending.clear();
    }
  }
}
