package io.agentsync.model.report;

import io.agentsync.model.CauseKind;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.HealthProblem.Status;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.CauseTraits.Trait;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Words the observations of one event as one cause, and chooses the causes and agents for screens.
 * {@link Marking} decides which of them count.
 *
 * <ul>
 *   <li>A process that has died at a step or a fan-out stands for its lead and its workers.
 *   <li>The same error in several workers of an open gather is one cause, and so are its queued
 *       workers.
 * </ul>
 */
public final class Grouping {
  private Grouping() {}

  /** Returns the causes and the agents with one entry for each event. */
  public static Troubles events(Troubles all, List<WaitStatus> points) {
    Map<ScopedName, Explanation> deaths = deaths(points);
    return new Troubles(
        ofWorkers(withDeaths(all.causes(), deaths), points),
        withDeaths(all.agents(), deaths, points));
  }

  /** Does the same for one wait, and leaves out the findings that only list its workers again. */
  public static WaitDiagnosis events(WaitDiagnosis found) {
    if (found.explanations().isEmpty()) {
      return found;
    }
    Set<String> failed = new HashSet<>();
    found.explanations().stream()
        .filter(it -> it.urgent() && it.kind() == CauseKind.FAILED)
        .forEach(it -> failed.addAll(it.agents()));
    return found.with(
        events(new Troubles(found.explanations(), List.of()), List.of(found.point())).causes(),
        found.unexplained().stream()
            .filter(it ->
                found.point().stage().isEmpty()
                    || it.agents().isEmpty()
                    || !failed.containsAll(it.agents()))
            .toList());
  }

  /** Keeps only the agents that matter, and that no urgent cause names. */
  public static Troubles besidesCauses(Troubles found) {
    Predicate<Explanation> leftBehind = leftBehind(found.agents());
    Predicate<AgentTrouble> named =
        namedBy(found.causes().stream().filter(it -> it.urgent() && !leftBehind.test(it)));
    return new Troubles(
        found.causes(),
        found.agents().stream()
            .filter(it -> it.concern() != Concern.NONE && !named.test(it))
            .toList());
  }

  /**
   * Returns what a brief diagnosis shows. A program that has died in a stage is shown as that
   * stage's cause, and any other failed program as an agent.
   */
  public static Troubles briefly(StoreReport report) {
    Troubles found = besidesCauses(report.grouped());
    Map<ScopedName, Explanation> deaths = deaths(report.points());
    Predicate<Explanation> isDeath = it -> it.equals(deaths.get(it.place()));
    Predicate<Explanation> leftBehind = leftBehind(found.agents(Concern.FAILS_ITS_JOB));
    Set<Scope> died =
        found.causes().stream().filter(isDeath).map(Explanation::scope).collect(Collectors.toSet());
    Predicate<AgentTrouble> isDeadProgram =
        it ->
            it.concern() == Concern.FAILS_ITS_JOB
                && it.died()
                && Programs.standsForProgram(it.id())
                && died.contains(it.worksIn());
    return new Troubles(
        found.causes().stream()
            .filter(isDeath.or(Grouping::isOwnEvent).or(leftBehind.negate()))
            .toList(),
        found.agents().stream().filter(isDeadProgram.negate()).toList());
  }

  /**
   * Returns the problems that bring their own remedy, unless the cause of an open wait shows them.
   */
  public static List<HealthProblem> standstills(StoreReport report, List<Explanation> shown) {
    Set<ScopedName> missing = new HashSet<>();
    shown.stream()
        .filter(it -> !it.over())
        .forEach(it -> it.agents().forEach(id -> missing.add(ScopedName.ofAgent(id, it.scope()))));
    return report.problems().stream()
        .filter(it -> it.type() != HealthProblem.Type.FINDING && !it.remedy().isEmpty())
        .filter(it ->
            it.isOfGuest()
                ? it.status() == Status.OWN
                : !it.isStuck() || !missing.contains(it.scopedName()))
        .toList();
  }

  private static Map<ScopedName, Explanation> deaths(List<WaitStatus> points) {
    Map<ScopedName, Explanation> deaths = new HashMap<>();
    points.forEach(wait -> wait.death().ifPresent(it -> deaths.put(wait.name(), it)));
    return deaths;
  }

  /** Replaces the causes that follow from each death. An error from before it stays. */
  private static List<Explanation> withDeaths(
      List<Explanation> causes, Map<ScopedName, Explanation> deaths) {
    Set<ScopedName> places = new LinkedHashSet<>();
    List<Explanation> others = new ArrayList<>();
    for (Explanation found : causes) {
      if (!deaths.containsKey(found.place()) || found.over() || isOwnEvent(found)) {
        others.add(found);
      } else if (found.urgent()) {
        places.add(found.place());
      }
    }
    return Stream.concat(places.stream().map(deaths::get), others.stream()).toList();
  }

  /** Makes a batch that has died answer for its gather, as a program under {@code resume} does. */
  private static List<AgentTrouble> withDeaths(
      List<AgentTrouble> agents, Map<ScopedName, Explanation> deaths, List<WaitStatus> points) {
    Set<ScopedName> partOfIt = new HashSet<>();
    deaths
        .values()
        .forEach(
            death -> death.agents().forEach(it -> partOfIt.add(new ScopedName(it, death.scope()))));
    Map<ScopedName, WaitStatus> batches = new HashMap<>();
    points.stream()
        .filter(it -> it.stage().isPresent() && !it.missing().isEmpty())
        .forEach(it ->
            batches.put(new ScopedName(Programs.BATCH + it.status().syncId(), it.scope()), it));
    List<AgentTrouble> shown = new ArrayList<>();
    for (AgentTrouble agent : agents) {
      WaitStatus wait = agent.died() ? batches.get(agent.name()) : null;
      if (wait != null) {
        partOfIt.add(new ScopedName(wait.stage().orElseThrow().lead(), wait.scope()));
      }
      shown.add(wait == null ? agent : agent.diedDuring(wait));
    }
    shown.removeIf(it -> it.died() && partOfIt.contains(it.name()));
    return shown;
  }

  /** Returns whether a cause is a problem even if the program had lived. */
  private static boolean isOwnEvent(Explanation found) {
    return found.kind() == CauseKind.DAMAGED || found.kind() == CauseKind.FAILED;
  }

  private static List<Explanation> ofWorkers(List<Explanation> causes, List<WaitStatus> points) {
    Map<ScopedName, WaitStatus> gathers = new HashMap<>();
    points.stream()
        .filter(it -> it.gather().isPresent() && it.status().open())
        .forEach(it -> gathers.put(it.name(), it));
    Map<Object, List<Explanation>> groups = new LinkedHashMap<>();
    for (Explanation found : causes) {
      boolean isError =
          found.kind() == CauseKind.FAILED
              && !found.gist().isEmpty()
              && gathers.containsKey(found.place());
      Object key =
          isError ? List.of(found.place(), found.severity(), SameReason.of(found)) : groups.size();
      groups.computeIfAbsent(key, any -> new ArrayList<>()).add(found);
    }
    return groups.values().stream()
        .map(same ->
            same.size() > 1
                ? ofError(same)
                : ifQueued(same.get(0), gathers.get(same.get(0).place())))
        .toList();
  }

  private static Explanation ofError(List<Explanation> same) {
    Explanation first = same.get(0);
    Set<String> workers = new TreeSet<>();
    same.forEach(it -> workers.addAll(it.agents()));
    String summary = first.message().quotes().findFirst().map(Text.Quote::summary).orElse("");
    return first.toBuilder()
        .agents(workers)
        .message(
            Text.format(
                "%d workers have failed at %s (%s)",
                workers.size(), first.syncId(), Text.quote(first.gist(), summary)))
        .evidence(Text.agents(workers))
        .runningAgain(Optional.empty())
        .build();
  }

  private static Explanation ifQueued(Explanation found, @Nullable WaitStatus gather) {
    Set<String> workers = found.agents();
    if (gather == null
        || workers.size() < 2
        || found.urgent()
        || gather.stage().filter(it -> it.queued().containsAll(workers)).isEmpty()) {
      return found;
    }
    return found.toBuilder()
        .harmless()
        .message(Text.format("%d workers are queued at %s", workers.size(), found.syncId()))
        .evidence(Text.of("they start when others have finished"))
        .build();
  }

  /** Adds to a problem the names of the agents that have failed in the same way. */
  static HealthProblem withOthers(HealthProblem first, List<String> others) {
    return first.toBuilder()
        .message(
            Text.format("%s (so did %s)", first.message(), Phrases.some(NameOrder.sorted(others))))
        .build();
  }

  /** Tests whether a failed program stands for all of some waits. */
  static BiPredicate<Scope, Set<String>> waitsLeftBehind(List<AgentTrouble> agents) {
    Map<Scope, Set<String>> waits = new HashMap<>();
    agents.stream()
        .filter(it -> !it.leftBehind().isEmpty())
        .forEach(it -> waits.put(it.worksIn(), it.leftBehind().keySet()));
    return (scope, ids) -> waits.getOrDefault(scope, Set.of()).containsAll(ids);
  }

  /** Damage to the store is always a problem of its own. */
  private static Predicate<Explanation> leftBehind(List<AgentTrouble> agents) {
    BiPredicate<Scope, Set<String>> waits = waitsLeftBehind(agents);
    return it -> it.kind() != CauseKind.DAMAGED && waits.test(it.scope(), it.syncIds());
  }

  /** Selects the agents that some causes stand for. */
  static Predicate<AgentTrouble> namedBy(Stream<Explanation> alarms) {
    Map<ScopedName, Instant> named = new HashMap<>();
    for (Explanation cause : alarms.toList()) {
      // An agent may have ended since a wait for it failed. And that it has left must not hide the
      // exception of a block that has failed before the wait began.
      if (cause.over()
          ? CauseTraits.of(cause.kind()).is(Trait.ABOUT_THE_AGENT)
          : cause.kind() != CauseKind.LEFT) {
        // A later run may have used the name again.
        Instant until = cause.since().filter(any -> cause.over()).orElse(Instant.MAX);
        for (String id : cause.agents()) {
          named.merge(
              ScopedName.ofAgent(id, cause.scope()),
              until,
              BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
      }
    }
    return it -> !it.since().isAfter(named.getOrDefault(it.name(), Instant.MIN));
  }
}
