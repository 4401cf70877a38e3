package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.FailedBlockRules;
import io.agentsync.internal.diagnosis.FailedWaits.Failure;
import io.agentsync.internal.diagnosis.Sightings.Sighting;
import io.agentsync.internal.diagnosis.TrackRecord;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.follow.CombinedStore;
import io.agentsync.internal.follow.StoreView;
import io.agentsync.internal.follow.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.WorkerFailure;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Follows a worker's failure to the failed wait of its own that has caused it (G-11). */
public record PassedOnFailures(JournalStore store, TimeSource time) {

  private static final Set<String> OF_WAITS =
      Set.of(SyncFailedException.class.getName(), GatherFailedException.class.getName());

  /**
   * Returns the worker's last wait, if that has only just failed and the failure may come from it.
   */
  public Optional<Failure> waitBehind(JournalName gather, String worker, WorkerFailure failure) {
    int code = failure.exitCode().orElse(0);
    return code != 0 || failure.exception().filter(OF_WAITS::contains).isPresent()
        ? failedWait(SyncSpaces.syncPoint(gather), worker, code)
        : Optional.empty();
  }

  private Optional<Failure> failedWait(JournalName gather, String worker, int code) {
    StoreView view = StoreView.of(new CombinedStore(store.withShortTimeout()));
    AgentFacts agents = new AgentFacts(view, time);
    List<Subject> points = new Surroundings(view, time).in(gather.space());
    Subject last =
        points.stream()
            .filter(
                it -> it.seen().containsKey(worker) && seen(it, worker).generation().isPresent())
            .max(Comparator.comparing(it -> seen(it, worker).at()))
            .orElse(null);
    if (last == null) {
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
