package io.agentsync.internal.inspect;

import io.agentsync.internal.history.CountedGeneration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitHistory.Failed;
import java.util.List;
import java.util.Optional;

/**
 * One wait, as the statistics count it.
 *
 * @param attempts its one generation, or the attempts at a phase in their order
 * @param failure present if its last attempt has failed
 */
record JoinedWait(
    ScopedName name,
    List<Generation> attempts,
    CountedGeneration counted,
    Optional<Failed> failure) {

  Generation last() {
    return attempts.getLast();
  }
}
