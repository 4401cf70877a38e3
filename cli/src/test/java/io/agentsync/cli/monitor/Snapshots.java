package io.agentsync.cli.monitor;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.list.ListReport;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Snapshots of sync points around one fixed time. */
public final class Snapshots {

  /** The default time of a snapshot. */
  public static final Instant NOW = Instant.parse("2025-03-01T12:04:31Z");

  private Snapshots() {}

  public static SyncStatus ready(String id, String... required) {
    return point(id, 1, Set.of(required), Set.of(), 0, 30, Optional.empty(), 0);
  }

  /** An open generation with its first arrival {@code age} seconds ago. */
  public static SyncStatus open(
      String id, long generation, String required, String arrived, long age, long timeout) {
    return point(
        id, generation, names(required), names(arrived), age, timeout, Optional.empty(), 0);
  }

  /** A generation that took two seconds, and ended {@code ago} seconds ago. */
  public static SyncStatus ended(
      String id, long generation, String required, String arrived, SyncOutcome outcome, long ago) {
    return point(
        id, generation, names(required), names(arrived), ago + 2, 30, Optional.of(outcome), ago);
  }

  public static PollResult.Snapshot seen(SyncStatus... points) {
    return seenAt(NOW, points);
  }

  public static PollResult.Snapshot seenAt(Instant at, SyncStatus... points) {
    return of(
        at,
        StoreReport.ofWaits(barriers(points), List.of(), List.of(), List.of()),
        List.of(),
        ProgressMark.NONE,
        Optional.empty());
  }

  public static PollResult.Snapshot troubled(Problem problem, SyncStatus... points) {
    return of(
        NOW,
        StoreReport.ofWaits(barriers(points), List.of(), List.of(), List.of(problem)),
        List.of(),
        ProgressMark.NONE,
        Optional.empty());
  }

  static PollResult.Snapshot diagnosed(WaitDiagnosis diagnosis, SyncStatus... points) {
    return of(
        NOW,
        StoreReport.ofWaits(barriers(points), List.of(), List.of(), List.of()),
        List.of(),
        ProgressMark.NONE,
        Optional.of(diagnosis));
  }

  static PollResult.Failure failed(String reason) {
    return new PollResult.Failure(NOW, new Problem("/srv/agents", reason));
  }

  static ScopedName id(String syncId) {
    return new ScopedName(syncId, Scope.NONE);
  }

  private static Set<String> names(String commas) {
    return commas.isEmpty() ? Set.of() : Set.of(commas.split(","));
  }

  private static SyncStatus point(
      String id,
      long generation,
      Set<String> required,
      Set<String> arrived,
      long age,
      long timeout,
      Optional<SyncOutcome> outcome,
      long ago) {
    TreeSet<String> missing = new TreeSet<>(required);
    missing.removeAll(arrived);
    Instant start = NOW.minusSeconds(age);
    SyncState state =
        outcome
            .map(end -> end.success() ? SyncState.COMPLETED : SyncState.ERROR)
            .orElse(arrived.isEmpty() ? SyncState.READY : SyncState.SYNCING);
    boolean started = state != SyncState.READY;
    return new SyncStatus(
        id,
        Optional.empty(),
        state,
        generation,
        new TreeSet<>(required),
        new TreeSet<>(arrived),
        missing,
        Set.of(),
        started ? Optional.of(start) : Optional.empty(),
        outcome.map(end -> NOW.minusSeconds(ago)),
        started && outcome.isEmpty() ? Optional.of(start.plusSeconds(timeout)) : Optional.empty(),
        outcome,
        Duration.ofSeconds(timeout),
        Duration.ofSeconds(outcome.isPresent() ? 2 : age),
        Optional.empty(),
        Optional.empty());
  }

  public static List<WaitStatus> barriers(SyncStatus... points) {
    return Stream.of(points).map(WaitStatus::barrier).toList();
  }

  /** Returns a snapshot without a verdict. */
  public static PollResult.Snapshot of(
      Instant at,
      StoreReport report,
      List<AgentEntry> agents,
      ProgressMark progress,
      Optional<WaitDiagnosis> diagnosis) {
    return new PollResult.Snapshot(
        at, report, agents, progress, diagnosis, Optional.empty(), Map.of());
  }

  /** Returns the list of some sync points. */
  public static ListReport list(
      String store, Instant now, List<Explanation> causes, List<WaitStatus> points) {
    return new ListReport(
        store,
        now,
        StoreReport.ofWaits(points, List.of(), causes, List.of()),
        causes,
        points,
        true,
        true,
        Optional.empty());
  }

  /** Returns an agent outside any job. */
  static AgentEntry entry(AgentInfo info) {
    return new AgentEntry(
        info, Scope.NONE, false, Scope.NONE, false, false, Optional.empty(), Optional.empty());
  }
}
