package io.agentsync.internal.inspect;

import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The last records that sessions have written at barriers, which are signs of their life. This
 * class is not thread-safe.
 */
final class SessionRecords {

  private final Map<String, Moment> last = new HashMap<>();
  private final Map<String, Instant> lastAtPhases = new HashMap<>();

  void note(Barrier generation) {
    boolean isPhase = generation.asPhase().isPresent();
    // Any other end is a record of its own, which one of the waiters may have written.
    End end = generation.end().filter(it -> it.outcome() != SyncOutcome.COMPLETED).orElse(null);
    for (Arrive claim : generation.claims()) {
      String session = claim.session().orElse(null);
      if (session == null) {
        continue;
      }
      if (end != null && new OperationIds(session).isOwn(end.op())) {
        note(session, end.at());
      } else if (!claim.caller().equals(Caller.SCRIPT) || claim.membership().isPresent()) {
        note(session, claim.at());
      }
      if (isPhase) {
        lastAtPhases.merge(
            session, claim.at().wall(), (one, next) -> next.isBefore(one) ? one : next);
      }
    }
  }

  private void note(String session, Moment at) {
    last.merge(session, at, (one, next) -> next.wall().isBefore(one.wall()) ? one : next);
  }

  /** Leaves out the arrival of a plain {@code sync}, whose process exits with its wait. */
  Optional<Moment> lastOf(String session) {
    return Optional.ofNullable(last.get(session));
  }

  /** Returns the time of each session's last arrival at a phase. */
  Map<String, Instant> lastArrivalsOfMembers() {
    return lastAtPhases;
  }
}
