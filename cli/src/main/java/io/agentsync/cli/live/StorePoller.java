package io.agentsync.cli.live;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncState;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentPlaces;
import io.agentsync.model.report.Grouping;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.StoreSnapshot;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Polls a store without writing to it. Not thread-safe. */
public final class StorePoller {

  private final AgentSynchronizer synchronizer;
  private final StoreAdmin admin;
  private final Function<Scope, AgentSynchronizer> openIn;
  private final TimeSource time;
  private final Optional<CauseNotifier> notifier;
  private final Map<ScopedName, Long> firstGenerations = new HashMap<>();
  private boolean existed;
  private @Nullable Set<ScopedName> known;

  /**
   * Reads a store.
   *
   * @param openIn opens the same store for one of its runs or jobs
   */
  public StorePoller(
      AgentSynchronizer synchronizer,
      Function<Scope, AgentSynchronizer> openIn,
      TimeSource time,
      Optional<CauseNotifier> notifier) {
    this.synchronizer = synchronizer;
    this.admin = InternalAccess.admin(synchronizer);
    this.openIn = openIn;
    this.time = time;
    this.notifier = notifier;
  }

  PollResult poll(Optional<ScopedName> focus) {
    PollResult result = read(focus);
    if (result instanceof PollResult.Failure failure) {
      notifier.ifPresent(it -> it.failed(failure));
    }
    return result;
  }

  private PollResult read(Optional<ScopedName> focus) {
    try {
      Reports reports = admin.reports().inOnePass();
      HealthCheck check = HealthCheck.usual(time.now().wall());
      StoreSnapshot found = snapshot(reports, check);
      StoreReport report = found.report();
      // Checked after reading: a store that vanishes meanwhile would seem empty.
      boolean exists = admin.locationExists();
      if (existed && !exists) {
        return failed("the store no longer exists. It may have been moved or unmounted.");
      }
      existed = exists;
      Optional<WaitDiagnosis> diagnosis = focus.flatMap(this::diagnose);
      List<AgentEntry> agents = agents(report);
      Instant now = time.now().wall();
      OutdatedNotes notes = new OutdatedNotes(found);
      ProgressMark progress =
          new ProgressReader(reports, now)
              .ofAgents(agents, notes.activities(), found.whereabouts());
      notifier.ifPresent(it -> it.check(reports.checkResult(check, report, report.hidden())));
      boolean isEmpty = report.points().isEmpty() && agents.isEmpty();
      return new PollResult.Snapshot(
          now,
          report,
          agents.stream().map(notes::corrected).toList(),
          progress,
          diagnosis,
          Optional.of(report.tally()).filter(it -> !isEmpty || !it.healthy()),
          firstGenerations(reports, report));
    } catch (StoreException e) {
      return new PollResult.Failure(time.now().wall(), new Problem(e.place(), e.reason()));
    } catch (AgentSyncException e) {
      return failed(String.valueOf(e.getMessage()));
    }
  }

  /** Reads once more if a team has moved on between the reads of its phases. */
  private static StoreSnapshot snapshot(Reports reports, HealthCheck check) {
    StoreSnapshot first = reports.snapshot(check);
    return first.report().points().stream().anyMatch(StorePoller::isOpenBesideItsTeam)
        ? reports.snapshot(check)
        : first;
  }

  private static boolean isOpenBesideItsTeam(WaitStatus point) {
    return point.countsAs(SyncState.SYNCING)
        && point
            .team()
            .filter(it -> it.running() && !it.phase().equals(point.status().syncId()))
            .isPresent();
  }

  /** Keeps each entry while its sync point exists, because a slow reader may skip a snapshot. */
  private Map<ScopedName, Long> firstGenerations(Reports reports, StoreReport report) {
    Set<ScopedName> before = known;
    Set<ScopedName> present = new HashSet<>();
    for (WaitStatus point : report.points()) {
      ScopedName name = point.name();
      present.add(name);
      if (before != null
          && !before.contains(name)
          && point.inNewestGeneration().status().generation() > 1) {
        reports.firstGeneration(name).ifPresent(first -> firstGenerations.put(name, first));
      }
    }
    known = present;
    firstGenerations.keySet().retainAll(present);
    return Map.copyOf(firstGenerations);
  }

  /** Leaves out the agents of other runs. An agent outside all runs may still join this one. */
  private List<AgentEntry> agents(StoreReport report) {
    List<AgentEntry> all = report.roster().agents();
    if (all.isEmpty()) {
      return all;
    }
    AgentPlaces places = AgentPlaces.in(report.points());
    Scope scope = admin.scope();
    return places.select(all, Scope.NONE).stream()
        .filter(it ->
            scope.run().isEmpty() || it.worksIn().run().isEmpty() || places.belongsTo(it, scope))
        .toList();
  }

  private PollResult failed(String reason) {
    return new PollResult.Failure(time.now().wall(), new Problem(synchronizer.location(), reason));
  }

  private Optional<WaitDiagnosis> diagnose(ScopedName point) {
    if (point.scope().equals(admin.scope())) {
      return diagnose(synchronizer, point.id());
    }
    try (AgentSynchronizer ofRun = openIn.apply(point.scope())) {
      return diagnose(ofRun, point.id());
    }
  }

  private static Optional<WaitDiagnosis> diagnose(AgentSynchronizer where, String syncId) {
    try {
      return Optional.of(Grouping.events(InternalAccess.admin(where).reports().diagnose(syncId)));
    } catch (AgentSyncException e) {
      // The sync point is gone or unreadable; the survey says which.
      return Optional.empty();
    }
  }
}
