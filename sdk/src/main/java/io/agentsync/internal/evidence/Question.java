package io.agentsync.internal.evidence;

import io.agentsync.internal.evidence.WaitExplainer.Answer;
import io.agentsync.internal.evidence.WaitExplainer.Wait;
import io.agentsync.model.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A question about a wait.
 *
 * @param end the end of the wait, if that has come or is near
 * @param reported the causes that the waiting agents already know
 */
record Question(
    Wait about, Optional<Instant> end, List<Cause> reported, CompletableFuture<Answer> answer) {

  /** A known deadlock is confirmed again, since it may be stored with the end. */
  boolean isToConfirm(Cause cause) {
    return isNew(cause) || cause.circular();
  }

  boolean isNew(Cause cause) {
    return reported.stream().noneMatch(it -> it.message().equals(cause.message()));
  }
}
