package io.agentsync.admin;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.inspect.LaterSuccesses;
import io.agentsync.internal.inspect.VanishedFailures;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.StoreView;
import io.agentsync.model.Cause;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Diagnoses;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells what is wrong now from what is over. A failure stops counting once it has reached a certain
 * age and the same ID has succeeded in a later run. In a report on one run or job, every failure
 * counts.
 */
public final class HealthReports {
  private final StoreView store;
  private final TimeSource time;
  private final Scope scope;

  private HealthReports(StoreView store, TimeSource time, Scope scope) {
    this.store = store;
    this.time = time;
    this.scope = scope;
  }

  public static HealthReports of(StoreAdmin admin) {
    return new HealthReports(admin.combined, admin.time, admin.scope());
  }

  /**
   * Reads the causes that still count.
   *
   * @throws StoreException if part of the store cannot be read
   */
  public static List<Cause> currentCauses(StoreAdmin admin, Duration forgetAfter) {
    Survey survey = admin.reports().survey();
    StoreAdmin.requireReadable(survey.problems());
    return Explanation.causes(of(admin).current(survey, forgetAfter));
  }

  /** Returns the causes that still count. */
  public List<Explanation> current(Survey survey, Duration forgetAfter) {
    List<Explanation> causes = new ArrayList<>(survey.explanations());
    if (causes.stream().anyMatch(it -> isOld(it, forgetAfter))) {
      LaterSuccesses later = new LaterSuccesses(store, survey.points());
      causes.removeIf(
          it ->
              isOld(it, forgetAfter)
                  && haveSucceeded(
                      it.cause().syncIds(), it.scope(), it.cause().since().orElseThrow(), later));
    }
    return causes;
  }

  /** Returns the problems that still count. */
  public List<HealthProblem> current(List<Incident> all, Diagnoses found, Duration forgetAfter) {
    LaterSuccesses later = new LaterSuccesses(store, found.waits());
    Map<Scope, Set<String>> ids = new HashMap<>();
    found
        .waits()
        .forEach(
            it ->
                ids.computeIfAbsent(it.scope(), any -> new HashSet<>()).add(it.status().syncId()));
    return all.stream()
        .filter(
            it ->
                !(isOld(it.endedAt(), forgetAfter)
                    && isSuperseded(it, ids.getOrDefault(it.run(), Set.of()), later)))
        .map(Incident::problem)
        .toList();
  }

  private boolean isOld(Explanation found, Duration age) {
    return found.isFailure() && isOld(found.cause().since(), age);
  }

  private boolean isOld(Optional<Instant> end, Duration age) {
    return scope.run().isEmpty()
        && end.isPresent()
        && Duration.between(end.get(), time.now().wall()).compareTo(age) >= 0;
  }

  private static boolean isSuperseded(
      Incident failure, Set<String> waitsOfItsRun, LaterSuccesses later) {
    HealthProblem problem = failure.problem();
    Instant at = failure.endedAt().orElseThrow();
    if (problem.kind() == Kind.SYNC_POINT) {
      return haveSucceeded(problem.ids(), failure.run(), at, later);
    }
    // Later runs may have no agent of that name.
    return (!waitsOfItsRun.isEmpty() && haveSucceeded(waitsOfItsRun, failure.run(), at, later))
        || later.ofAgent(new ScopedName(problem.id(), failure.run()), at);
  }

  private static boolean haveSucceeded(
      Set<String> ids, Scope failed, Instant at, LaterSuccesses later) {
    return ids.stream().allMatch(id -> later.ofWait(new ScopedName(id, failed), at));
  }

  /** Returns the problems of any age that the current state shows. */
  public List<Incident> incidents(HealthCheck check, Diagnoses found, Roster roster) {
    List<HealthProblem> problems = check.problems(found, roster.agents());
    Map<ScopedName, WaitStatus> waits = new HashMap<>();
    found.waits().forEach(it -> waits.put(it.name(), it));
    Map<ScopedName, AgentEntry> agents = new HashMap<>();
    roster.agents().forEach(it -> agents.put(it.name(), it));
    StoreView batch =
        store.prefetch(
            problems.stream()
                .filter(it -> it.kind() == Kind.AGENT)
                .map(it -> AgentJournals.of(it.scope(), it.id()))
                .toList());
    List<Incident> incidents = new ArrayList<>();
    for (HealthProblem each : problems) {
      if (each.kind() == Kind.AGENT) {
        // The roster reports the agents that cannot be read.
        Optional<Registration> held =
            new AgentReader(batch, time, each.scope())
                .registrations(List.of(each.id()), (id, e) -> {})
                .getOrDefault(each.id(), Optional.empty());
        incidents.add(
            Incidents.ofAgent(
                each,
                Objects.requireNonNull(agents.get(new ScopedName(each.id(), each.scope()))),
                held));
      } else {
        List<WaitStatus> own =
            each.ids().stream()
                .map(id -> waits.get(new ScopedName(id, each.scope())))
                .filter(Objects::nonNull)
                .toList();
        incidents.add(
            Incidents.ofWaits(
                each,
                own.stream().map(WaitStatus::status),
                own.stream().flatMap(it -> it.gather().stream())));
      }
    }
    return incidents;
  }

  /**
   * Returns the failures since a time whose waits have been repeated, reopened or cleaned up, and
   * adds what cannot be read to {@code problems}.
   */
  public List<Incident> vanishedSince(
      Instant since, Diagnoses found, Collection<Problem> problems) {
    return new VanishedFailures(store, time, scope, since)
        .besides(found.waits(), problems).stream()
            .map(
                it ->
                    Incidents.ofWaits(
                        HealthCheck.ofCause(it.explanation(), Severity.ERROR),
                        Stream.of(it.status()),
                        it.gather().stream()))
            .toList();
  }
}
