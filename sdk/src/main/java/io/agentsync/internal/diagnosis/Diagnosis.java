package io.agentsync.internal.diagnosis;

import static io.agentsync.model.text.Phrases.list;
import static io.agentsync.model.text.Phrases.others;
import static io.agentsync.model.text.Phrases.time;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.rules.LatecomerRules;
import io.agentsync.internal.diagnosis.rules.Present;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Names;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.CauseTraits.Trait;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Presents the causes at a sync point as findings, each with a stable code for programs. This class
 * draws no conclusions: {@link RootCauses} explains the waits, and {@link Remarks} adds the rest.
 */
public final class Diagnosis {

  /** The remarks that add nothing once the sync point has a cause. */
  private static final Set<String> COVERED_BY_ANY_CAUSE = Set.of("ended-badly", "damaged-records");

  static final String MISSING = "missing-agents";

  /**
   * Limits the error details, each of which takes a read of an agent's history. A gather's own come
   * with its journal.
   */
  private static final int MOST_FROM_REGISTRY = 10;

  private Diagnosis() {}

  /**
   * Returns the diagnosis of a sync point.
   *
   * @param found the causes of its waits and failures
   * @param lostLead the failure of a {@link LostLead}, which counts even in an abandoned gather
   * @param hints the findings that rest on other runs or jobs
   */
  public static WaitDiagnosis of(
      Facts facts,
      WaitStatus point,
      List<Explanation> found,
      List<Explanation> lostLead,
      List<HealthProblem> hints,
      Audience audience) {
    boolean abandoned = facts.gather().filter(it -> it.queries().abandoned()).isPresent();
    boolean inProgram = facts.gather().filter(Gather::isInProgram).isPresent();
    Set<String> id = Set.of(facts.status().syncId());
    List<Explanation> rated =
        abandoned
            ? AbandonedGathers.withoutAlarms(found, id, inProgram ? id : Set.of(), facts.registry())
            : found;
    List<Explanation> causes =
        CauseRanking.worstFirst(rated, facts.now()).stream().map(it -> it.to(audience)).toList();
    boolean unused = facts.status().state() == SyncState.READY && facts.gather().isEmpty();
    List<Explanation> shown =
        unused
            ? RootCauses.beforeFirstArrival(
                facts, point.ownDesertion().map(it -> it.waited().keySet()).orElse(Set.of()))
            : causes.stream().filter(it -> !hasARemark(it, point.gather())).toList();
    // Before the first arrival, nothing suggests that an agent is using another store.
    Audience reader = unused ? audience.withoutDescription() : audience;
    List<HealthProblem> ofCauses = shown.stream().map(it -> finding(it, facts, reader)).toList();
    List<HealthProblem> ofState =
        point.ownDesertion().isPresent() ? List.of() : state(facts, shown, reader);
    List<HealthProblem> findings =
        merged(
            ofCauses,
            Stream.of(hints.stream(), Remarks.on(facts, point, audience), ofState.stream())
                .flatMap(it -> it)
                .toList());
    if (abandoned) {
      findings = findings.stream().map(AbandonedGathers::withoutAlarm).toList();
    }

    Set<String> explained = new HashSet<>();
    if (!causes.isEmpty()) {
      explained.addAll(COVERED_BY_ANY_CAUSE);
      Stream.concat(ofCauses.stream(), ofState.stream()).forEach(it -> explained.add(it.code()));
    }
    for (Explanation each : lostLead) {
      HealthProblem failure =
          HealthProblem.finding(
              GatherRemarks.UNCOLLECTED,
              each.severity(),
              each.message(),
              each.evidence(),
              audience.text(each.advice()),
              each.agents());
      findings =
          Stream.concat(
                  Stream.of(failure),
                  findings.stream().filter(it -> !it.code().equals(GatherRemarks.UNCOLLECTED)))
              .toList();
      causes = Stream.concat(Stream.of(each.to(audience)), causes.stream()).toList();
      explained.add(GatherRemarks.UNCOLLECTED);
    }
    Optional<Explanation> givenUp =
        point.desertion().flatMap(Desertion::cause).map(Desertions::withEnding);
    if (givenUp.isPresent() && point.ownDesertion().isPresent()) {
      findings.stream()
          .filter(it ->
              it.severity() == Severity.INFO && it.code().equals(Remarks.codeOfDesertion(facts)))
          .forEach(it -> explained.add(it.code()));
    }
    List<Problem> problems = new ArrayList<>(facts.problems());
    List<Participant> participants = facts.participants();
    problems.addAll(facts.registry().problems());
    return new WaitDiagnosis(
        point,
        participants,
        // It comes last, and explains no finding that is an alarm.
        Stream.concat(causes.stream(), givenUp.stream()).toList(),
        findings,
        findings.stream().filter(it -> !explained.contains(it.code())).toList(),
        problems,
        LatecomerRules.missedGeneration(facts),
        errorDetails(facts, causes));
  }

  /** Returns one finding for each code, the worst first. */
  private static List<HealthProblem> merged(
      List<HealthProblem> ofCauses, List<HealthProblem> others) {
    Map<String, HealthProblem> byCode = new LinkedHashMap<>();
    for (HealthProblem next : ofCauses) {
      byCode.merge(
          next.code(),
          next,
          (first, any) -> joined(first, next, bothRemedies(first, next), agentsOf(first, next)));
    }
    for (HealthProblem next : others) {
      byCode.merge(
          next.code(), next, (first, any) -> joined(first, next, first.remedy(), next.agents()));
    }
    return byCode.values().stream()
        .sorted(Comparator.comparing(HealthProblem::severity).reversed())
        .toList();
  }

  /** The wait cannot complete unless every agent with an error is dealt with. */
  private static Text bothRemedies(HealthProblem first, HealthProblem next) {
    return next.severity() == Severity.ERROR
        ? Text.each(List.of(first, next), HealthProblem::remedy)
        : first.remedy();
  }

  private static Set<String> agentsOf(HealthProblem one, HealthProblem other) {
    return Names.sorted(Stream.concat(one.agents().stream(), other.agents().stream()).toList());
  }

  /** Merges two findings, because programs expect each code to occur only once. */
  private static HealthProblem joined(
      HealthProblem first, HealthProblem next, Text remedy, Set<String> agents) {
    List<HealthProblem> both = List.of(first, next);
    return HealthProblem.finding(
        first.code(),
        Collections.max(List.of(first.severity(), next.severity())),
        Text.each(both, HealthProblem::message),
        Text.each(both, HealthProblem::evidence),
        remedy,
        agents);
  }

  private static HealthProblem finding(Explanation found, Facts facts, Audience audience) {

    return HealthProblem.finding(
        code(found, facts),
        found.severity(),
        found.kind() == CauseKind.ABORTED
            ? Text.of(found.message(), ": ", found.evidence())
            : found.message(),
        found.evidenceWithChain(),
        audience.text(found.advice()),
        found.over() && facts.gather().filter(it -> it.queries().endedEarly()).isEmpty()
            ? facts.status().missing()
            : found.agents());
  }

  private static String code(Explanation cause, Facts facts) {
    if (cause.over()) {
      return "ended-badly";
    }
    boolean missingHere = facts.status().missing().stream().anyMatch(cause.agents()::contains);
    boolean arrivedHere = facts.status().arrived().stream().anyMatch(cause.agents()::contains);
    CauseTraits traits = CauseTraits.of(cause.kind());
    if (traits.is(Trait.CIRCULAR)) {
      String downstream = cause.urgent() ? "can-never-complete" : "root-blocker";
      return arrivedHere ? traits.code().orElseThrow() : downstream;
    }
    boolean unnamed = cause.agents().isEmpty() && facts.unnamed() > 0;
    if (!missingHere && !unnamed && !traits.is(Trait.SAME_CODE_DOWNSTREAM)) {
      return traits.is(Trait.ENDED) ? "can-never-complete" : "root-blocker";
    }
    return traits
        .code()
        .filter(code -> !code.equals("never-registered") || facts.registryIsComplete())
        .orElse(facts.overdue() ? "overdue" : facts.nearDeadline() ? "deadline-near" : MISSING);
  }

  /** Describes the progress of an open generation, with the remedy for its first cause. */
  private static List<HealthProblem> state(
      Facts facts, List<Explanation> causes, Audience audience) {
    SyncStatus status = facts.status();
    if (!status.open() || causes.isEmpty()) {
      return List.of();
    }
    Explanation first = causes.get(0);
    Text remedy = audience.text(causes.get(0).advice());
    Text waited =
        facts.gather().isPresent()
            ? GatherRemarks.waited(status)
            : status.arrived().isEmpty()
                ? Text.of("no agent has arrived in " + facts.number())
                : waited(facts);
    String left = time(facts.untilDeadline().orElse(Duration.ZERO));
    boolean unlikely =
        first.urgent()
            && (first.kind() == CauseKind.DIED || first.kind() == CauseKind.NEVER_STARTED);
    Severity severity = unlikely || facts.nearDeadline() ? Severity.WARNING : Severity.INFO;
    List<HealthProblem> state = new ArrayList<>();
    if (facts.overdue()) {
      state.add(
          HealthProblem.finding(
              "overdue",
              Severity.ERROR,
              "the deadline passed %s ago".formatted(left),
              waited,
              remedy,
              Set.of()));
    } else if (facts.nearDeadline()) {
      state.add(
          HealthProblem.finding(
              "deadline-near",
              Severity.WARNING,
              "the deadline is in " + left,
              waited,
              remedy,
              Set.of()));
    }
    if (!first.circular()
        && first.syncIds().size() > 1
        && !first.agents().isEmpty()
        && !first.blocked().isEmpty()
        && first.kind() != CauseKind.DIED_WAITING
        && !code(first, facts).equals("can-never-complete")) {
      Text blocks =
          Text.of(
              Text.agents(first.agents(), it -> list(it, "is blocking", "are blocking")),
              " ",
              Text.agents(first.blocked(), Phrases::others));
      state.add(
          HealthProblem.finding(
              "root-blocker",
              severity,
              blocks,
              Text.join("; ", causes.get(0).waits()),
              remedy,
              first.agents()));
    }
    String count =
        facts.gather().isPresent()
            ? GatherRemarks.delivered(facts)
            : "%d of %s %s arrived"
                .formatted(
                    status.arrived().size(),
                    Phrases.count(status.required().size(), "agent"),
                    status.arrived().size() == 1 || status.required().size() == 1 ? "has" : "have");
    Text who =
        facts.gather().isPresent()
            ? GatherRemarks.missing(facts)
            : Text.of(Text.agents(status.missing(), it -> list(it, "is", "are")), " missing");
    // The causes with the same code come first in the message, and may have named them all.
    List<Explanation> same = causes.stream().filter(it -> code(it, facts).equals(MISSING)).toList();
    Set<String> named = new HashSet<>();
    same.forEach(it -> named.addAll(it.agents()));
    boolean said =
        !same.isEmpty()
            && named.containsAll(status.missing())
            && (facts.unnamed() == 0 || same.stream().anyMatch(it -> it.agents().isEmpty()));
    state.add(
        HealthProblem.finding(
            MISSING,
            severity,
            said ? count : Text.of(who, ": ", count),
            waited,
            remedy,
            status.missing()));
    return state;
  }

  /** Says who is waiting at a barrier where agents have arrived. */
  private static Text waited(Facts facts) {
    SyncStatus status = facts.status();
    if (facts.deserted()) {
      return Text.format(
          "%s died after arriving in %s", Text.agents(status.arrived()), facts.number());
    }
    Set<String> alive = new TreeSet<>(status.arrived());
    alive.removeAll(facts.diedWaiting());
    return Text.format(
        "%s %s been waiting for %s in %s",
        Text.agents(alive),
        alive.size() == 1 ? "has" : "have",
        time(status.waited()),
        facts.number());
  }

  /** Damage, and the failed workers of an open gather, have findings of their own. */
  private static boolean hasARemark(Explanation cause, Optional<GatherStatus> gather) {
    Set<String> failed = gather.map(it -> it.failures().keySet()).orElse(Set.of());
    return cause.kind() == CauseKind.DAMAGED
        || (!cause.over() && !Collections.disjoint(failed, cause.agents()));
  }

  /**
   * Returns the error details as they were when the wait ended, even if an agent has run again
   * since.
   */
  private static Map<String, ErrorDetail> errorDetails(Facts facts, List<Explanation> causes) {
    Map<String, ErrorDetail> details =
        new TreeMap<>(facts.gather().map(it -> it.queries().errorDetails()).orElse(Map.of()));
    Set<String> agents = new LinkedHashSet<>();
    for (Explanation cause : causes) {
      if (cause.kind() == CauseKind.DIED || cause.kind() == CauseKind.FAILED) {
        agents.addAll(cause.agents());
      }
    }
    // A wait that has ended has at most one cause, although other agents may have failed too.
    if (!facts.status().open() && (facts.scope().isJob() || !agents.isEmpty())) {
      agents.addAll(facts.status().missing());
    }
    facts.gather().ifPresent(gather -> agents.removeAll(gather.arrived()));
    Instant end = facts.status().endedAt().orElse(Instant.MAX);
    agents.stream()
        .filter(agent -> mayHaveFailed(facts, agent, end))
        .limit(MOST_FROM_REGISTRY)
        .forEach(agent -> details.put(agent, facts.registry().errorDetail(agent, end)));
    details.values().removeIf(ErrorDetail::isEmpty);
    Set<String> missing = new LinkedHashSet<>();
    causes.forEach(cause -> missing.addAll(cause.agents()));
    missing.addAll(facts.status().missing());
    missing.removeAll(facts.shown().arrived());
    missing.removeAll(details.keySet());
    missing.stream()
        .limit(MOST_FROM_REGISTRY)
        .forEach(agent -> details.put(agent, facts.registry().printed(agent, end)));
    details.values().removeIf(ErrorDetail::isEmpty);
    return details;
  }

  private static boolean mayHaveFailed(Facts facts, String agent, Instant end) {
    return facts
        .registry()
        .agent(agent)
        .map(it -> it.status() == AgentStatus.ERROR || Present.hasStartedSince(end, it))
        .orElse(true);
  }
}
