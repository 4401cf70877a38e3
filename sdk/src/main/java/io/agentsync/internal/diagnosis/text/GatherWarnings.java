package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.reason.RunningAgent;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.syncpoint.FirstResult;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.Durations;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Names;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Outcomes;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Warns a lead or a worker that a result may not be the one that it expects (G-12). */
public final class GatherWarnings {

  static final String NEW_ID =
      "Unless this is a restart, put the round into the ID, or use a new job ID";

  /** Explains why a later attempt may have no room for a small result (G-10). */
  public static final String SUPERSEDED =
      "The results of earlier attempts count toward the limit too, even if they are superseded. To start without them, use a new job ID.";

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
    return "The result of %s in \"%s\" was delivered %s ago. %s."
        .formatted(
            worker, id, Phrases.since(first.at(), now), afterReplay(scope, id + " " + worker));
  }

  /** Tells a worker that the lead will not get what it has just delivered. */
  public static String ofDroppedResult(
      String id, Scope scope, String worker, String label, FirstResult first, Instant now) {
    return "This delivery was dropped: %s delivered a different result to \"%s\" %s ago, and the lead gets that one. %s."
        .formatted(
            label, id, Phrases.since(first.at(), now), afterReplay(scope, id + " " + worker));
  }

  /** Returns the error for a worker that has already delivered a different result. */
  public static String ofRefusedResult(
      String id, Scope scope, String worker, FirstResult first, Instant now) {
    return "This delivery was refused, because %s delivered a different result to %s %s ago. The lead gets that one. %s."
        .formatted(
            worker,
            scope.inLog('"' + id + '"'),
            Phrases.since(first.at(), now),
            scope.isJob()
                ? "To replace it, use `redo %s %s` and deliver again. For other work, use a new gather ID or job ID"
                    .formatted(id, worker)
                : "For other work, use a new gather ID or a new job");
  }

  /** Returns the error for a worker outside a job whose result is from another command. */
  public static String ofOtherCommand(String id, String worker, FirstResult first, Instant now) {
    return "%s was started with another command before, and delivered a result to \"%s\" %s ago. The lead gets that result, and this command was not run. For other work, use a new gather ID, or give all workers and the lead a job (--job), where a changed command replaces the result."
        .formatted(worker, id, Phrases.since(first.at(), now));
  }

  /** Warns a program that calling a step again only returns the stored result. */
  public static String ofRepeatedStep(String id) {
    return "The step %1$s has already been called with the same input in this run, so it returns the same result without doing the work. In a loop, put the round into the ID, as in \"%1$s-2\"."
        .formatted(id);
  }

  /** Warns a script that calling a batch again only returns the stored results. */
  public static String ofRepeatedBatch(String id) {
    return "The batch %1$s has already been completed with the same command and inputs in this run, so it returns the same results without doing the work. In a loop, put the round into the ID, as in \"%1$s-2\"."
        .formatted(id);
  }

  /** Tells a lead that the gather had ended before its call, if that is worth saying. */
  public static Optional<String> ofEarlierOutcome(Answer answer, Scope scope, Instant now) {
    GatherWarnings about = new GatherWarnings(answer.gather(), now);
    if (isReplay(answer, scope)) {
      return Optional.of(about.earlierOutcome(scope, answer.replayed()));
    }
    return answer.latecomer() ? about.earlierFailure() : Optional.empty();
  }

  /** Returns whether a lead gets results that may have been used before. */
  public static boolean isReplay(Answer answer, Scope scope) {
    return answer.replayed()
        || (answer.latecomer() && (!scope.isJob() || answer.gather().collectors() > 1));
  }

  /** Tells a lead that its replay is older than the results of the given earlier gathers. */
  public static String ofOutdatedReplay(GatherSnapshot gather, Set<String> changed, Instant now) {
    return "These results of \"%s\" are from %s ago and may be outdated, because %s ended before them and %s changed since. To repeat the work, use `redo %1$s`. A step runs again whenever its input changes."
        .formatted(
            gather.status().point().syncId(),
            Phrases.since(gather.due(), now),
            Phrases.some(changed),
            changed.size() == 1 ? "has" : "have");
  }

  /** Names the workers that a signal has stopped, if the gather has succeeded without them. */
  public static Optional<Text> ofStoppedWorkers(GatherSnapshot gather) {
    GatherStatus status = gather.status();
    Map<String, String> signals = new TreeMap<>();
    status
        .failures()
        .forEach((worker, failure) ->
            ErrorClue.stopSignal(failure).ifPresent(it -> signals.put(worker, it)));
    if (signals.isEmpty() || !Outcomes.isPartial(status)) {
      return Optional.empty();
    }
    return Optional.of(
        Text.format(
            "\"%s\" has no result from %s, which %s stopped by %s.",
            status.point().syncId(),
            Text.agents(signals.keySet()),
            signals.size() == 1 ? "was" : "were",
            String.join(" or ", new TreeSet<>(signals.values()))));
  }

  /** Names the processes that have outlived the deadline, and would block the next attempt. */
  public static Optional<Text> ofRunningWorkers(GatherSnapshot gather) {
    if (gather.endedEarly() || gather.status().point().actor().isPresent()) {
      return Optional.empty();
    }
    List<Text> running = new ArrayList<>();
    for (String worker : NameOrder.shown(gather.status().point().missing())) {
      Optional.ofNullable(gather.evidence().get(worker))
          .filter(
              any -> !gather.unstarted().contains(worker) && !gather.stopping().contains(worker))
          .map(StoredReasons::read)
          .filter(it -> it.reason() instanceof RunningAgent && it.agents().equals(Set.of(worker)))
          .flatMap(it -> it.reason().sign().process())
          .ifPresent(process -> running.add(Text.format("%s (%s)", Text.agent(worker), process)));
    }
    return running.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Text.format(
                "Still running when \"%s\" ended: %s. Such a worker cannot start a second time, so if it hangs, stop its process before you run the job again.",
                gather.status().point().syncId(), Text.list(running, Phrases::some)));
  }

  /** Returns the warnings about the results of a gather, the most important first. */
  public static List<Text> ofResults(GatherSnapshot gather, Scope scope, Instant now) {
    GatherWarnings about = new GatherWarnings(gather, now);
    List<Text> warnings = new ArrayList<>();
    about.retries().ifPresent(warnings::add);
    about.returns(scope).ifPresent(warnings::add);
    about.oldResults().ifPresent(warnings::add);
    about.surplus().ifPresent(warnings::add);
    about.noRoom().ifPresent(warnings::add);
    return warnings;
  }

  /** Says how to get new results, given the arguments for {@code redo}. */
  static String afterReplay(Scope scope, String what) {
    return scope.isJob()
        ? "To repeat the work, use `redo %s`. In a loop, put the round into the ID, and for other work, use a new job ID"
            .formatted(what)
        : NEW_ID;
  }

  /** Explains why a lead has failed without waiting. */
  private Optional<String> earlierFailure() {
    return gather
        .result()
        .filter(it -> !it.success())
        .map(any ->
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
                ? "A failed gather keeps its outcome until it gets a new attempt"
                : afterReplay(scope, point.syncId()));
  }

  private Optional<Text> retries() {
    if (gather.retrying().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Text.format(
            "%s had failed and started again, but \"%s\" ended before the retry had delivered. Use a job (AGENT_SYNC_JOB), whose gathers wait for a retry.",
            Text.agents(Names.sorted(gather.retrying())), point.syncId()));
  }

  private Optional<Text> returns(Scope scope) {
    Map<String, Instant> results = results(it -> it.cameAgain() && !it.carriedOver());
    if (results.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Text.format(
            "%s came again after %s had counted, so \"%s\" has the earlier %s. %s.",
            Text.agents(results.keySet()),
            results.size() == 1 ? "its result" : "their results",
            point.syncId(),
            withAge(results),
            afterReplay(scope, point.syncId())));
  }

  /** A lead that is quicker than its workers ends the gather before they can come again. */
  private Optional<Text> oldResults() {
    Instant limit = gather.due().minus(point.waited()).minus(OLD);
    Map<String, Instant> results = results(it -> !it.cameAgain() && it.at().isBefore(limit));
    if (results.isEmpty() || point.run().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        Text.format(
            "%s delivered to \"%s\" long before the lead came. An earlier job may have left the %s. Give each job its own job ID (AGENT_SYNC_JOB).",
            Text.agents(results.keySet()), point.syncId(), withAge(results)));
  }

  private Optional<Text> surplus() {
    if (gather.surplus().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Text.format(
            "The lead of \"%s\" expected %s, so the outcome leaves out %s, which also started or delivered. Check the number of workers, or name them.",
            point.syncId(),
            Phrases.count(gather.status().expected().orElseThrow(), "worker"),
            Text.agents(gather.surplus())));
  }

  private Optional<Text> noRoom() {
    return noRoom(Limit.JOURNAL).or(() -> noRoom(Limit.ATTEMPT));
  }

  private Optional<Text> noRoom(Limit limit) {
    List<String> workers =
        gather.limits().entrySet().stream()
            .filter(it -> it.getValue() == limit)
            .map(Map.Entry::getKey)
            .toList();
    return workers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Text.format(
                "\"%s\" had no room left for %s, so %s.%s",
                point.syncId(),
                Text.agents(NameOrder.sorted(workers)),
                EndedAgentText.wayOut(limit),
                limit == Limit.JOURNAL && point.generation() > Gather.NUMBER
                    ? " " + SUPERSEDED
                    : ""));
  }

  /** Returns when the matching results that count were delivered, by worker. */
  private Map<String, Instant> results(Predicate<FirstResult> wanted) {
    Map<String, Instant> found = new TreeMap<>();
    gather
        .firstResults()
        .forEach((worker, first) -> {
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

  /** Says that a worker is retrying a write, given what it cannot do, such as "deliver to". */
  public static String ofRetry(
      String worker,
      String verb,
      String id,
      Duration time,
      boolean orDeadline,
      StoreException cause) {
    String longer = orDeadline ? ", or until the gather's deadline if that is later" : "";
    return "%s cannot %s \"%s\" yet, and is retrying for %s%s. Cause: %s"
        .formatted(worker, verb, id, Durations.format(time), longer, cause.getMessage());
  }

  public static String ofLoneSurrogate(String worker, int half, String id) {
    return "The delivery of %s contains a lone surrogate (U+%04X), which is half of a character such as an emoji. It was stored unchanged, but a strict parser such as jq 1.6 may reject all results of \"%s\". Cut text only between whole characters."
        .formatted(worker, half, id);
  }
}
