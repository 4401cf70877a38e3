package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.FailedBlockRules;
import io.agentsync.internal.diagnosis.FailedWaits;
import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.Sightings.Sighting;
import io.agentsync.internal.diagnosis.TrackRecord;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.follow.CombinedStore;
import io.agentsync.internal.follow.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.WorkerFailure;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Follows the failure of a worker's command to the wait that caused it. A Java block passes that on
 * in its exception, but a command leaves only an exit code.
 */
public record FailedCommands(JournalStore store, TimeSource time) {

  /** Adds the cause of the worker's last wait to a failure, if that wait has only just failed. */
  public WorkerFailure withRoot(JournalName gather, String worker, WorkerFailure failure) {
    int code = failure.exitCode().orElse(0);
    if (code == 0) {
      return failure;
    }
    try {
      return failedWait(SyncSpaces.syncPoint(gather), worker, code)
          .map(wait -> WorkerFailure.exited(code, failure.message() + FailedWaits.ofExit(wait)))
          .orElse(failure);
    } catch (StoreException unreadable) {
      // Delivering the failure matters more than explaining it.
      return failure;
    }
  }

  private Optional<Failure> failedWait(JournalName gather, String worker, int code) {
    JournalStore view = new CombinedStore(store.withShortTimeout());
    AgentFacts agents = new AgentFacts(view, time);
    List<Subject> points = new Surroundings(view, time).in(gather.space());
    Subject last =
        points.stream()
            .filter(it -> it.seen().containsKey(worker))
            .max(Comparator.comparing(it -> seen(it, worker).at()))
            .orElse(null);
    if (last == null || last.name().equals(gather)) {
      return Optional.empty();
    }
    Sighting wait = seen(last, worker);
    Moment now = time.now();
    LastSign sign =
        LastSign.NONE
            .withTime(now.wall())
            .withStart(agents.agent(worker).map(AgentInfo::registeredAt).orElse(Instant.MIN));
    return FailedBlockRules.isPassedOn(new Exited(code, sign, Optional.empty()), wait)
        ? new Diagnoser(points, agents, id -> List.of(), now)
            .failure(last.name(), wait.generation().orElseThrow(), TrackRecord.NONE)
        : Optional.empty();
  }

  private static Sighting seen(Subject point, String agent) {
    return Objects.requireNonNull(point.seen().get(agent));
  }
}
