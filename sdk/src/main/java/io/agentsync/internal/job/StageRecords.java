package io.agentsync.internal.job;

import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.command.ResultReview.Decision;
import io.agentsync.internal.command.ResultReview.Former;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.rerun.JobStages;
import io.agentsync.internal.rerun.StoredOrigins;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.model.report.StageCall;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A copy of what a gather has for one call of a stage, to be shown to its review (JOB-16).
 *
 * @param former the other results of a batch, if the review may adopt them
 * @param unanswered the inputs that have never had a result. One that has lost its result to {@code
 *     redo} must not get an older one.
 */
public record StageRecords(
    StoredOrigins found,
    List<Former> former,
    Map<String, StoredPayload> formerValues,
    List<Integer> unanswered) {

  static StageRecords of(StoredOrigins found) {
    return new StageRecords(found, List.of(), Map.of(), List.of());
  }

  /** Finds the results for the inputs of a step or a batch. */
  public static StageRecords ofInputs(
      String id, Gather newest, List<StoredNames.Input> inputs, ResultReview review) {
    StoredOrigins found =
        StoredOrigins.ofInputs(id, newest, inputs, review.call().map(StageCall::run));
    if (!review.adopts()) {
      return of(found);
    }
    Map<String, StoredPayload> values = new HashMap<>();
    for (String worker : newest.origins().heldWorkers()) {
      newest.origins().heldResult(worker).ifPresent(it -> values.put(worker, it));
    }
    newest.results().allResults().forEach((worker, it) -> it.ifPresent(v -> values.put(worker, v)));
    found.results().values().forEach(it -> it.names().forEach(values::remove));
    Map<String, Long> asked = new HashMap<>();
    for (Gather attempt : newest.attempts()) {
      attempt.plan().ifPresent(it -> it.workers().forEach(w -> asked.put(w, attempt.number())));
    }
    Map<String, String> names = newest.displayNames();
    return new StageRecords(
        found,
        values.keySet().stream()
            .sorted()
            .map(it ->
                new Former(
                    it,
                    names.getOrDefault(it, ""),
                    newest.origins().of(it),
                    asked.getOrDefault(it, 0L)))
            .toList(),
        values,
        IntStream.range(0, inputs.size())
            .filter(at -> !found.results().containsKey(at))
            .filter(at ->
                newest.attempts().stream()
                    .noneMatch(it -> it.results().hasResultOf(found.workers().get(at))))
            .boxed()
            .toList());
  }

  boolean isEmpty() {
    return found.results().isEmpty() && former.isEmpty();
  }

  /**
   * Returns what a review decides, and changes nothing.
   *
   * @param command the digest of the command line, unless the workers' names stand for it
   */
  public Decision judgedBy(ResultReview review, ScopeContext context, Optional<String> command) {
    List<ResultReview.Stored> results = new ArrayList<>();
    found
        .results()
        .forEach((input, it) ->
            results.add(
                new ResultReview.Stored(
                    input,
                    it.names(),
                    it.origin(),
                    it.call(),
                    it.isOfOtherThan(command),
                    it.received())));
    Map<String, String> lost =
        former.isEmpty()
            ? Map.of()
            : new ResultValues(context.store(), context.scope()).damaged(formerValues);
    return review.judge(
        new ResultReview.Records(
            results,
            former.stream().filter(it -> !lost.containsKey(it.worker())).toList(),
            unanswered,
            found.works(),
            () ->
                new JobStages(context.store(), context.scope().id())
                    .histories(review.call().map(StageCall::run))));
  }
}
