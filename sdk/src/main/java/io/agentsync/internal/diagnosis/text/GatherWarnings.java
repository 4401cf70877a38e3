package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.EndedAgent.ResultTooLarge;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.syncpoint.FirstResult;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.model.Names;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Warns a lead or a worker that a result may not be the one that it expects (G-12). */
public final class GatherWarnings {

  static final String NEW_ID =
      "Unless this is a restart, put the round into the ID, or use a new job ID";

  /** A job that runs again replays every step that has completed. */
  static final String REPLAY_IN_JOB =
      "That is expected when a job is restarted or reopened. In a loop, put the round into the ID";

  /** Outside a run, a result that is this much older than its lead may be from another job. */
  private static final Duration OLD = Duration.ofHours(1);

  private final GatherSnapshot gather;
  private final SyncStatus point;
  private final Instant now;

  private GatherWarnings(GatherSnapshot gather, Instant now) {
    this.gather = gather;
    this.point = gather.status().point();
    this.now = now;
  }

  /** Tells a worker that starts again how old its result is. */
  public static String ofSkippedWork(
      String id, Scope scope, String worker, FirstResult first, Instant now) {
    if (first.carriedOver()) {
      return "The result of %s in \"%s\" was carried over from an earlier attempt."
          .formatted(worker, id);
    }
    return "The result of %s in \"%s\" was delivered %s ago. %s."
        .formatted(worker, id, Phrases.since(first.at(), now), afterReplay(scope));
  }

  /** Tells a worker that the lead will not get what it has just delivered. */
  public static String ofDroppedResult(String id, String worker, FirstResult first, Instant now) {
    return "This delivery was dropped: %s delivered a different result to \"%s\" %s ago, and the lead gets that one. %s."
        .formatted(worker, id, Phrases.since(first.at(), now), NEW_ID);
  }

  /** Returns the warnings for a lead that has received an outcome, the most important first. */
  public static List<String> forLead(Answer answer, Scope scope, Instant now) {
    GatherWarnings about = new GatherWarnings(answer.gather(), now);
    List<String> warnings = new ArrayList<>();
    if (answer.replayed() || answer.latecomer()) {
      boolean firstToCollect = !answer.replayed() && answer.gather().collectors() <= 1;
      if (scope.isJob() && firstToCollect) {
        about.earlierFailure().ifPresent(warnings::add);
      } else {
        warnings.add(about.earlierOutcome(scope, answer.replayed()));
      }
    }
    about.retries().ifPresent(warnings::add);
    about.returns().ifPresent(warnings::add);
    about.oldResults().ifPresent(warnings::add);
    about.surplus().ifPresent(warnings::add);
    about.noRoom().ifPresent(warnings::add);
    return warnings;
  }

  private static String afterReplay(Scope scope) {
    return scope.isJob() ? REPLAY_IN_JOB : NEW_ID;
  }

  /** Explains why a lead has failed without waiting. */
  private Optional<String> earlierFailure() {
    return gather
        .result()
        .filter(it -> !it.success())
        .map(
            any ->
                "The gather \"%s\" ended %s ago, before this call."
                    .formatted(point.syncId(), Phrases.since(gather.due(), now)));
  }

  private String earlierOutcome(Scope scope, boolean replayed) {
    return "These are the earlier results of \"%s\", which already ended %s ago%s. %s."
        .formatted(
            point.syncId(),
            Phrases.since(gather.due(), now),
            point
                .run()
                .filter(any -> replayed && !scope.isJob())
                .map(": run %s is being reused"::formatted)
                .orElse(""),
            scope.isJob() && point.state() == SyncState.ERROR
                ? "A failed gather keeps its outcome until it is reopened"
                : afterReplay(scope));
  }

  private Optional<String> retries() {
    if (gather.retrying().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s had failed and started again, but \"%s\" ended before the retry had delivered. Use a job (AGENT_SYNC_JOB), whose gathers wait for a retry."
            .formatted(Phrases.some(Names.sorted(gather.retrying())), point.syncId()));
  }

  private Optional<String> returns() {
    Map<String, Instant> results = results(it -> it.cameAgain() && !it.carriedOver());
    if (results.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s came again after %s had counted, so \"%s\" has the earlier %s. %s."
            .formatted(
                Phrases.some(results.keySet()),
                results.size() == 1 ? "its result" : "their results",
                point.syncId(),
                withAge(results),
                NEW_ID));
  }

  /** A lead that is quicker than its workers ends the gather before they can come again. */
  private Optional<String> oldResults() {
    Instant limit = gather.due().minus(point.waited()).minus(OLD);
    Map<String, Instant> results = results(it -> !it.cameAgain() && it.at().isBefore(limit));
    if (results.isEmpty() || point.run().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s delivered to \"%s\" long before the lead came. An earlier job may have left the %s. Give each job its own job ID (AGENT_SYNC_JOB)."
            .formatted(Phrases.some(results.keySet()), point.syncId(), withAge(results)));
  }

  private Optional<String> surplus() {
    if (gather.surplus().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "The lead of \"%s\" expected %s, so the outcome leaves out %s, which also started or delivered. Check the number of workers, or name them."
            .formatted(
                point.syncId(),
                Phrases.count(gather.status().expected().orElseThrow(), "worker"),
                Phrases.some(gather.surplus())));
  }

  private Optional<String> noRoom() {
    List<String> workers =
        gather.status().failures().entrySet().stream()
            .filter(
                it -> StoredReasons.ofDelivery(it.getValue().message()) instanceof ResultTooLarge)
            .map(Map.Entry::getKey)
            .toList();
    return workers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "\"%s\" had no room left for %s, so %s."
                .formatted(point.syncId(), Phrases.some(workers), EndedAgentText.DELIVER_A_PATH));
  }

  /** Returns when the matching results that count were delivered, by worker. */
  private Map<String, Instant> results(Predicate<FirstResult> wanted) {
    Map<String, Instant> found = new TreeMap<>();
    gather
        .firstResults()
        .forEach(
            (worker, first) -> {
              if (wanted.test(first) && gather.status().succeeded().contains(worker)) {
                found.put(worker, first.at());
              }
            });
    return found;
  }

  private String withAge(Map<String, Instant> results) {
    return (results.size() == 1 ? "result, from " : "results, from up to ")
        + Phrases.since(Collections.min(results.values()), now)
        + " ago";
  }
}
