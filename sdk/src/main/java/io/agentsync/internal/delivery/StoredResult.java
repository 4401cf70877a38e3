package io.agentsync.internal.delivery;

import io.agentsync.internal.codec.SameValue;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.session.GatherReader;
import io.agentsync.internal.syncpoint.DeliverOperation.Content;
import io.agentsync.internal.syncpoint.FirstResult;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.util.Map;
import java.util.Optional;

/** The result that a worker already has, as a second delivery is compared with it (G-12). */
record StoredResult(Courier.Route route, Scope scope, String worker, FirstResult first) {

  /** Reads the result only if the hashes differ, which they do for another order of fields. */
  boolean isRepeatedBy(Content content) {
    if (first.isRepeatedBy(content)) {
      return true;
    }
    return content.failure().isEmpty()
        && new GatherReader(route.store(), route.time(), route.handle())
            .newestAttempt(route.gather(), SyncPointJournals.KIND)
            .map(gather -> gather.results().allResults().get(worker))
            .filter(stored -> isSame(content.result(), stored))
            .isPresent();
  }

  private boolean isSame(Optional<StoredPayload> given, Optional<StoredPayload> stored) {
    ResultValues values = new ResultValues(route.store(), scope);
    return stored.filter(it -> !values.damaged(Map.of(worker, it)).isEmpty()).isEmpty()
        && SameValue.test(given, stored.map(it -> values.onDemand(worker, it)));
  }

  /**
   * Returns whether the job is being run again since this result: the gather has a new attempt, or
   * the job's program a new run. The processes that a Java program starts cannot know that.
   */
  boolean isFromEarlierRun() {
    return first.carriedOver()
        || (scope.isJob()
            && new AgentReader(route.store(), route.time(), scope)
                .running(Programs.AGENT)
                .filter(program -> program.since().wall().isAfter(first.at()))
                .isPresent());
  }
}
