package io.agentsync.cli.monitor;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.TeamLines;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Tally;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Everything that the monitor knows about a store.
 *
 * @param seen the newest snapshot; empty before the first one
 * @param failed the newest result, if the store could not be read
 * @param changes the changes of the newest result
 * @param log the changes since the first snapshot, the newest last
 */
public record MonitorState(
    String store,
    Optional<PollResult.Snapshot> seen,
    Optional<PollResult.Failure> failed,
    List<StoreChange> changes,
    List<StoreChange> log) {

  private static final int MAX_LOG = 500;
  private static final StoreReport NOTHING =
      StoreReport.ofWaits(List.of(), List.of(), List.of(), List.of());

  /** Returns the state before the first result. */
  public static MonitorState of(String store) {
    return new MonitorState(store, Optional.empty(), Optional.empty(), List.of(), List.of());
  }

  /** Returns the state after one more result. */
  public MonitorState take(PollResult result) {
    if (result instanceof PollResult.Failure failure) {
      boolean known = failed.filter(last -> last.problem().equals(failure.problem())).isPresent();
      return with(
          seen,
          Optional.of(failure),
          known
              ? List.of()
              : List.of(
                  StoreChange.of(failure.at(), StoreChange.Kind.UNREADABLE, failure.problem())));
    }
    PollResult.Snapshot snapshot = (PollResult.Snapshot) result;
    List<StoreChange> changes = new ArrayList<>();
    failed.ifPresent(last ->
        changes.add(StoreChange.of(result.at(), StoreChange.Kind.READABLE, last.problem())));
    changes.addAll(
        seen.map(last -> ChangeDetector.between(last, snapshot))
            .orElseGet(() -> ChangeDetector.first(snapshot)));
    return with(Optional.of(snapshot), Optional.empty(), changes);
  }

  /** Returns the same state with a newer diagnosis, for a paused display. */
  public MonitorState withDiagnosisOf(PollResult result) {
    return result instanceof PollResult.Snapshot later
        ? new MonitorState(
            store,
            seen.map(snapshot ->
                new PollResult.Snapshot(
                    snapshot.at(),
                    snapshot.report(),
                    snapshot.agents(),
                    snapshot.progress(),
                    later.diagnosis(),
                    snapshot.health(),
                    snapshot.firstGenerations())),
            failed,
            changes,
            log)
        : this;
  }

  /** Returns the report of the newest snapshot, or else an empty one. */
  StoreReport report() {
    return seen.map(PollResult.Snapshot::report).orElse(NOTHING);
  }

  /** Returns all sync points of the newest snapshot. */
  public List<WaitStatus> points() {
    return report().points();
  }

  TeamLines teamLines(Instant now) {
    return new TeamLines(points(), report().cleanedUp(), report().quietTeams(), causes(), now);
  }

  /** Returns the members that the quiet teams lack. */
  public Set<ScopedName> downMembers() {
    return report().quietTeams().stream()
        .flatMap(it -> it.down().stream().map(id -> new ScopedName(id, it.team().scope())))
        .collect(Collectors.toSet());
  }

  /** Returns why agents are waiting, or why their waits failed, the worst first. */
  List<Explanation> causes() {
    return report().causes();
  }

  /** Returns the changes of the newest result as people see them. */
  public List<StoreChange> shownChanges() {
    return ShownChanges.of(changes, points());
  }

  /** Returns the verdict, unless the store is empty, or cannot be read now. */
  public Optional<Tally> health() {
    return seen.filter(any -> failed.isEmpty()).flatMap(PollResult.Snapshot::health);
  }

  /** Returns the registered agents. */
  List<AgentEntry> agents() {
    return seen.map(PollResult.Snapshot::agents).orElse(List.of());
  }

  ProgressMark progress() {
    return seen.map(PollResult.Snapshot::progress).orElse(ProgressMark.NONE);
  }

  /** Returns whether the newest result is incomplete. */
  public boolean troubled() {
    return failed.isPresent() || !report().unreadableOrDamaged().isEmpty();
  }

  Optional<WaitDiagnosis> diagnosisOf(ScopedName point) {
    return seen.flatMap(PollResult.Snapshot::diagnosis)
        .filter(diagnosis -> diagnosis.point().name().equals(point));
  }

  /** Returns whether the newest result has a change of this sync point. */
  boolean fresh(WaitStatus point) {
    return changes.stream()
        .anyMatch(change ->
            change.kind() != StoreChange.Kind.FOUND
                && change.id().equals(Optional.of(point.name())));
  }

  private MonitorState with(
      Optional<PollResult.Snapshot> snapshot,
      Optional<PollResult.Failure> failure,
      List<StoreChange> latest) {
    List<StoreChange> news = new ArrayList<>();
    if (seen.isEmpty()) {
      snapshot.map(ChangeDetector::past).ifPresent(news::addAll);
    }
    latest.stream().filter(change -> change.kind() != StoreChange.Kind.FOUND).forEach(news::add);
    List<StoreChange> all = new ArrayList<>(log);
    all.addAll(ShownChanges.of(news, snapshot.map(it -> it.report().points()).orElse(List.of())));
    List<StoreChange> kept = StoreChange.latest(all, MAX_LOG, MAX_LOG / 2);
    return new MonitorState(store, snapshot, failure, List.copyOf(latest), kept);
  }
}
