package io.agentsync.internal.rerun;

import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Names;
import io.agentsync.model.report.StageHistory;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The gathers of a job, in the order of their ends. No record says which gather uses the results of
 * another, so any gather may depend on those that ended before it.
 */
public final class JobStages {

  private final Map<String, SyncPoint> gathers = new TreeMap<>();

  /** Reads all gathers of a job, without their results. */
  public JobStages(JournalStore store, String job) {
    List<JournalName> names = store.list(SyncSpaces.gathers(Scope.ofJob(job)));
    SyncPointReader reader =
        new SyncPointReader(
            SyncPointJournals.WITHOUT_PAYLOADS, StoreView.of(store).prefetch(names));
    names.forEach(name -> reader.read(name).ifPresent(it -> gathers.put(name.id(), it.state())));
  }

  /** Returns what the commands of each gather have done. */
  public List<StageHistory> histories(Optional<Long> run) {
    List<StageHistory> histories = new ArrayList<>();
    gathers.forEach((id, point) ->
        point.gather().ifPresent(it -> histories.add(it.queries().history(id, run))));
    return histories;
  }

  /** Returns the gathers that hold results, and have ended later than the given gather. */
  public Set<String> endedAfter(String gatherId) {
    Instant end =
        Optional.ofNullable(gathers.get(gatherId))
            .flatMap(SyncPoint::gather)
            .flatMap(JobStages::endOf)
            .orElse(Instant.MAX);
    return others(
        gatherId,
        point ->
            point
                .gather()
                .filter(it -> !it.succeeded().isEmpty())
                .flatMap(JobStages::endOf)
                .filter(end::isBefore)
                .isPresent());
  }

  /** Returns the other gathers that had ended before a time, and have gained a result since. */
  public Set<String> changedSince(String gatherId, Instant time) {
    return others(gatherId, point -> hasGainedResult(point, time));
  }

  private static boolean hasGainedResult(SyncPoint point, Instant since) {
    Gather newest = point.gather().orElse(null);
    if (newest == null) {
      return false;
    }
    for (Gather attempt = newest;
        attempt != null;
        attempt = point.attempt(attempt.number() - 1).orElse(null)) {
      Gather earlier = attempt;
      if (endOf(earlier).filter(since::isAfter).isPresent()) {
        // Until it has a lead, a new attempt also lists the results that no lead has asked for.
        Set<String> asked = (newest.plan().isPresent() ? newest : earlier).spec().required();
        return newest.succeeded().stream()
            .anyMatch(worker -> asked.contains(worker) && !earlier.hasCountedSuccess(worker));
      }
    }
    return false;
  }

  private Set<String> others(String gatherId, Predicate<SyncPoint> wanted) {
    return Names.sorted(
        gathers.entrySet().stream()
            .filter(it -> !it.getKey().equals(gatherId) && wanted.test(it.getValue()))
            .map(Map.Entry::getKey)
            .toList());
  }

  private static Optional<Instant> endOf(Gather attempt) {
    return attempt.end().map(End::due);
  }
}
