package io.agentsync.model.report;

import io.agentsync.model.Blocker;
import io.agentsync.model.Cause;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.HealthProblem.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one pass has found in a store, a run or a job. Every screen and format selects from it.
 *
 * @param points the barriers and gathers
 * @param diagnoses those that were asked for, or else those with a warning besides their causes
 * @param all the causes and agents one by one, as programs get them
 * @param grouped the same for people, with one entry for each event
 * @param cleanedUp the running teams that no wait shows, because a cleanup has removed their phases
 * @param problems the one list of problems, with a problem of the store itself first
 * @param unreadable what has kept sync points from being read
 * @param damage what is ignored in the journals of the other sync points
 * @param lastFailedRuns by job, the latest time at which a run of its program may have failed
 */
public record StoreReport(
    Optional<String> run,
    List<WaitStatus> points,
    List<WaitDiagnosis> diagnoses,
    Troubles all,
    Troubles grouped,
    Roster roster,
    List<QuietTeam> quietTeams,
    List<Team> cleanedUp,
    List<HealthProblem> problems,
    List<Problem> unreadable,
    List<Problem> damage,
    Map<String, Instant> lastFailedRuns) {

  /** Returns a report on some waits, without agents or a verdict. */
  public static StoreReport ofWaits(
      List<WaitStatus> points,
      List<WaitDiagnosis> diagnoses,
      List<Explanation> causes,
      List<Problem> unreadable) {
    Troubles all = new Troubles(causes, List.of());
    return new StoreReport(
        Optional.empty(),
        points,
        diagnoses,
        all,
        Grouping.events(all, points),
        Roster.EMPTY,
        List.of(),
        List.of(),
        List.of(),
        unreadable,
        List.of(),
        Map.of());
  }

  public StoreReport with(List<HealthProblem> others) {
    return new StoreReport(
        run,
        points,
        diagnoses,
        all,
        grouped,
        roster,
        quietTeams,
        cleanedUp,
        others,
        unreadable,
        damage,
        lastFailedRuns);
  }

  /** Returns the causes for people. */
  public List<Explanation> causes() {
    return grouped.causes();
  }

  /** Returns the problems that make the store unhealthy. */
  public List<HealthProblem> counting() {
    return problems.stream().filter(HealthProblem::counts).toList();
  }

  /** Returns those of them that no cause of a wait describes. */
  public List<HealthProblem> besidesCauses() {
    return counting().stream().filter(it -> it.cause().isEmpty()).toList();
  }

  /** Returns the {@linkplain HealthProblem#isRecurring recurring} problem of each agent. */
  public Map<ScopedName, HealthProblem> recurring() {
    Map<ScopedName, HealthProblem> byAgent = new LinkedHashMap<>();
    for (HealthProblem each : problems) {
      if (each.isRecurring() && each.kind() == Kind.AGENT) {
        byAgent.put(each.scopedName(), each);
      } else if (each.isRecurring()) {
        each.culprits().forEach(it -> byAgent.putIfAbsent(it.name(), each));
      }
    }
    return byAgent;
  }

  public List<HealthProblem> problems(Status status) {
    return problems.stream().filter(it -> it.status() == status).toList();
  }

  /** Returns the verdict. Each part of the store that may be {@link #hidden} is an error. */
  public Tally tally() {
    return Tally.of(problems, hidden().size());
  }

  /** Returns whether no wait has a problem, and no agent has failed its job or run. */
  public boolean waitsAreHealthy() {
    return counting().stream()
        .noneMatch(it -> it.kind() == Kind.SYNC_POINT || it.fails().isPresent());
  }

  /**
   * Returns whether {@code diagnose} exits with 0. It does so beside quiet programs, and beside
   * agents that have ended without failing a wait or a job.
   */
  public boolean passesDiagnosis() {
    return waitsAreHealthy() && counting().stream().noneMatch(HealthProblem::blocksWithoutWait);
  }

  /** Returns why no agent can write to the store, as a lowercase clause. */
  public Optional<String> unwritable() {
    return problems.stream()
        .limit(1)
        .filter(it -> it.type() == HealthProblem.Type.UNWRITABLE_STORE)
        .map(it -> it.message().toString())
        .findFirst();
  }

  /** Returns the journals and folders of sync points and agents that cannot be read. */
  public List<Problem> hidden() {
    return Stream.concat(unreadable.stream(), roster.problems().stream())
        .filter(it -> !it.unused())
        .distinct()
        .toList();
  }

  public List<Problem> unreadableOrDamaged() {
    return Stream.concat(unreadable.stream(), damage.stream()).toList();
  }

  public List<Team> teams() {
    return Stream.concat(Team.among(points).stream(), cleanedUp.stream()).toList();
  }

  public StoreSurvey toStoreSurvey() {
    List<SyncStatus> statuses = points.stream().map(WaitStatus::status).toList();
    List<Cause> causes = Explanation.toCauses(all.causes());
    return new StoreSurvey(run, statuses, Blocker.among(causes), unreadableOrDamaged(), causes);
  }

  public StoreDiagnosis toStoreDiagnosis(String location) {
    List<Problem> found = new ArrayList<>(unreadable);
    // The store may have no sync point whose findings could say so.
    unwritable()
        .ifPresent(it -> found.add(0, new Problem(location, new UnwritableStore(it).sentence())));
    List<Cause> causes = Explanation.toCauses(all.causes());
    return new StoreDiagnosis(
        diagnoses.stream().map(it -> WaitReport.of(it, unwritable()).toSyncDiagnosis()).toList(),
        Blocker.among(causes),
        found,
        causes);
  }
}
