package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.diagnosis.text.EndedAgentText;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.Finding;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Phrases;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The findings that only a gather has, and its wording of some that sync points have too. */
record GatherRemarks(Facts facts, GatherSnapshot snapshot, GatherStatus gather, Audience audience) {

  /** Keeps the evidence readable if many workers have failed. */
  private static final int MOST_FAILURES = 3;

  private static final int LONGEST_MESSAGE = 200;

  static final String UNCOLLECTED = "uncollected-results";

  static Stream<Finding> on(Facts facts, Audience audience) {
    SyncStatus point = facts.status();
    return facts.gather().stream()
        .map(it -> GatherSnapshot.of(point.syncId(), point.run(), it, it.changedAt()))
        .flatMap(it -> new GatherRemarks(facts, it, it.status(), audience).all());
  }

  private Stream<Finding> all() {
    return Stream.of(
            failed(), unexpected(), late(), reopened().or(this::uncollected), forced(), cleanedUp())
        .flatMap(Optional::stream);
  }

  /** Returns how long the leads have been waiting. */
  static String waited(SyncStatus gather) {
    return gather.arrived().isEmpty()
        ? "the first lead came %s ago, but no lead is waiting now"
            .formatted(Phrases.time(gather.waited()))
        : "%s been waiting for %s"
            .formatted(
                Phrases.some(gather.arrived()) + (gather.arrived().size() == 1 ? " has" : " have"),
                Phrases.time(gather.waited()));
  }

  /** Returns which workers are missing, and how many. */
  static String missing(Facts facts) {
    Set<String> named = facts.status().missing();
    return "%s %s missing"
        .formatted(
            named.isEmpty()
                ? Phrases.count(facts.unnamed(), "worker")
                : Phrases.some(named, facts.unnamed()),
            named.size() + facts.unnamed() == 1 ? "is" : "are");
  }

  static String delivered(Facts facts) {
    int size = facts.gather().flatMap(Gather::plan).map(GatherPlan::size).orElse(0);
    int delivered = facts.shown().arrived().size();
    return "%d of %s %s delivered"
        .formatted(
            delivered, Phrases.count(size, "worker"), delivered == 1 || size == 1 ? "has" : "have");
  }

  private Optional<Finding> failed() {
    Map<String, WorkerFailure> failed = new TreeMap<>(gather.failures());
    failed
        .values()
        .removeIf(
            it -> it.kind() != WorkerFailure.Kind.FAILED && it.kind() != WorkerFailure.Kind.LOST);
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    boolean doomed = gather.point().open() && JournalCauses.isDoomed(snapshot);
    return Optional.of(
        new Finding(
            "failed-workers",
            doomed ? Severity.WARNING : Severity.INFO,
            Phrases.some(failed.keySet())
                + " ended without a result"
                + (doomed ? ", so the gather cannot succeed as it is" : "")
                + about(snapshot.awaitedRetries())
                    .map("; the gather is waiting for a retry of "::concat)
                    .orElse(""),
            Phrases.each(
                failed.entrySet().stream().limit(MOST_FAILURES).toList(),
                it ->
                    it.getKey()
                        + ": "
                        + FreeText.truncate(it.getValue().message(), LONGEST_MESSAGE)
                            .replaceAll("\\s+", " ")),
            afterFailures(failed.values()),
            failed.keySet()));
  }

  private String afterFailures(Collection<WorkerFailure> failures) {
    String again =
        gather.point().open()
            ? "restart the worker; its result replaces the failure as long as the gather is open"
            : howToRepeat();
    Limit limit = snapshot.limits().values().stream().findFirst().orElse(null);
    if (limit != null) {
      return EndedAgentText.wayOut(limit) + ", and " + again;
    }
    int limited = JournalCauses.rateLimited(gather).size();
    if (limited > 0) {
      return EndedAgentText.FEWER_AT_A_TIME
          + (limited < failures.size() ? ", fix the other errors, and " : ", and ")
          + (gather.point().open() ? "run the job again when the others have finished" : again);
    }
    if (!gather.point().open()) {
      return "the gather has ended, so " + again;
    }
    boolean stopped = failures.stream().allMatch(it -> ErrorClue.stopSignal(it).isPresent());
    return stopped ? again : "fix the error and " + again;
  }

  private String howToRepeat() {
    if (!facts.scope().isJob()) {
      return "repeat that work with a new ID; in a job (AGENT_SYNC_JOB), a gather can be reopened instead";
    }
    if (snapshot.reopened()) {
      return "see its next attempt";
    }
    Action next = Action.nextAttempt(facts.scope(), gather, snapshot.inProgram());
    return "run the job again if you need that work"
        + (next.command().isEmpty() ? "" : ", starting with: " + audience.line(next));
  }

  private Optional<Finding> reopened() {
    SyncStatus point = gather.point();
    if (!point.open() || point.generation() == Gather.NUMBER || gather.expected().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            "reopened",
            Severity.INFO,
            "the gather has been reopened, and attempt %d has no lead yet"
                .formatted(point.generation()),
            "it holds %s, and has no deadline until a lead comes"
                .formatted(Phrases.count(gather.succeeded().size(), "result")),
            "start the lead and the workers again; only the workers without a result repeat their work",
            Set.of()));
  }

  private Optional<Finding> unexpected() {
    boolean named =
        facts.gather().flatMap(Gather::plan).filter(it -> !it.workers().isEmpty()).isPresent();
    return about(gather.unexpected())
        .map(
            workers ->
                new Finding(
                    "unexpected-workers",
                    named && gather.point().open() ? Severity.WARNING : Severity.INFO,
                    "the lead did not ask for " + workers,
                    "such a delivery is kept, but does not count",
                    named
                        ? "check the names in the lead and the workers for a typo"
                        : "check the number of workers that the lead expects",
                    gather.unexpected()));
  }

  private Optional<Finding> late() {
    return about(gather.late())
        .map(
            workers ->
                new Finding(
                    "late-deliveries",
                    Severity.INFO,
                    workers + " delivered after the end",
                    "a late delivery is kept, but does not count",
                    afterLateDelivery(),
                    gather.late()));
  }

  private String afterLateDelivery() {
    if (snapshot.endedEarly()) {
      return "nothing to do; the gather was meant to end before its last worker";
    }
    return facts.scope().isJob()
        ? "give slow workers a longer timeout; a late result counts once the job is resumed"
        : "give slow workers a longer timeout, and give each job its own run or ID";
  }

  private static Optional<String> about(Set<String> workers) {
    return workers.isEmpty() ? Optional.empty() : Optional.of(Phrases.some(workers));
  }

  private Optional<Finding> uncollected() {
    boolean open = gather.point().open();
    if (facts.cleanedUp()
        || snapshot.reopened()
        || gather.collected()
        || (open && !gather.leads().isEmpty())) {
      return Optional.empty();
    }
    String message =
        !open
            ? "the results have not been collected"
            : gather.expected().isEmpty()
                ? "no lead has come yet"
                : "the lead is no longer waiting";
    return Optional.of(
        new Finding(
            UNCOLLECTED,
            Severity.INFO,
            message,
            "the gather holds %s, and loses nothing without a lead"
                .formatted(Phrases.count(gather.succeeded().size(), "result")),
            open
                ? "start the lead to collect the results"
                : "read the results with: "
                    + audience.line(new Action.Collect(gather.point().syncId(), facts.scope())),
            Set.of()));
  }

  private Optional<Finding> forced() {
    SyncStatus point = gather.point();
    return point
        .outcome()
        .filter(SyncOutcome.FORCED::equals)
        .map(
            any ->
                new Finding(
                    "forced-through",
                    Severity.INFO,
                    "the gather ended with %s%s"
                        .formatted(
                            Phrases.count(gather.succeeded().size(), "result"),
                            about(gather.failures().keySet()).map(", without "::concat).orElse("")),
                    point.actor().map(actor -> "ended by " + actor + ": ").orElse("")
                        + Phrases.reason(point.reason()),
                    "nothing to do; later deliveries do not count",
                    gather.failures().keySet()));
  }

  private Optional<Finding> cleanedUp() {
    return Optional.of(
            new Finding(
                "cleaned-up",
                Severity.INFO,
                "the gather has been cleaned up",
                "its ID stays spent as long as its history exists",
                "nothing to do; use a new run or a new ID for the next job",
                Set.of()))
        .filter(any -> facts.cleanedUp());
  }
}
