package io.agentsync.internal.delivery;

import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.rules.FailedBlockRules;
import io.agentsync.internal.diagnosis.rules.LastStall;
import io.agentsync.internal.diagnosis.text.CauseText;
import io.agentsync.internal.diagnosis.text.EndedAgentText;
import io.agentsync.internal.evidence.PassedOnFailures;
import io.agentsync.internal.follow.ActivityReader;
import io.agentsync.internal.syncpoint.EvidenceOperation;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.StoreException;
import java.util.Optional;

/** Finds what led to a worker's failure: a failed wait of its own, a stall, or a printed error. */
record FailureContext(Courier.Route route, String worker) {

  /** Returns the words that follow a command's exit code. */
  String afterExit(int code, ErrorDetail detail) {
    String context = afterFailedWait(code).or(() -> afterStall(code)).orElse("");
    // What a command printed need not be why it was stopped, or why it has no result.
    boolean isReason = context.isEmpty() && code != 0 && !LastStall.isStop(code);
    return context
        + detail
            .errorLine()
            .map(line -> (isReason ? ": " : EndedAgentText.PRINTED) + line)
            .orElse("");
  }

  void passOn(String syncId) {
    try {
      ownWaits().at(syncId).ifPresent(this::recordRoot);
    } catch (StoreException e) {
      // The exception that is delivered names the cause too.
    }
  }

  private Optional<String> afterFailedWait(int code) {
    try {
      Optional<Failure> wait = ownWaits().beforeExit(code);
      // With another code, the command may have handled the failure, and had an error of its own.
      wait.filter(any -> code == FailedBlockRules.FAILED_WAIT).ifPresent(this::recordRoot);
      return wait.map(Failure::afterExit);
    } catch (StoreException e) {
      // Delivering the failure matters more than explaining it.
      return Optional.empty();
    }
  }

  /** Says where a command was waiting, if it was stopped. */
  private Optional<String> afterStall(int code) {
    if (!LastStall.isStop(code)) {
      return Optional.empty();
    }
    return new ActivityReader(
            route.store().withShortTimeout(),
            route.time(),
            SyncSpaces.scopeOf(route.gather().space()))
        .sample(worker)
        .flatMap(LastStall::describe)
        .map(CauseText.LAST_SAMPLE::concat);
  }

  private PassedOnFailures ownWaits() {
    return new PassedOnFailures(route.store(), route.time(), route.gather().space(), worker);
  }

  private void recordRoot(Failure wait) {
    route
        .handle()
        .session()
        .run(
            route.gather(), new EvidenceOperation(worker, StoredReasons.write(wait.withItsWait())));
  }
}
