package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates the results that callers get. */
final class SyncResults {

  private SyncResults() {}

  /** Returns the outcome of a generation to an observer, which had no part in it. */
  static SyncResult of(String syncId, Generation ended) {
    End end = ended.end().orElseThrow();
    return result(syncId, ended, end.outcome(), false, end.reason(), end.actor());
  }

  /** Returns the outcome of a generation to an agent that has not waited for it. */
  static SyncResult late(String syncId, Generation ended) {
    End end = ended.end().orElseThrow();
    return result(syncId, ended, end.outcome(), true, end.reason(), end.actor());
  }

  /**
   * Returns the outcome of a generation, which is the same for all callers. Only {@code late} and
   * the mention of failed generations before it differ.
   */
  static SyncResult of(
      JoinRequest request, Generation ended, boolean late, List<EndedGeneration> missed) {
    End end = ended.end().orElseThrow();
    Optional<String> reason = end.reason();
    if (!missed.isEmpty() && !missed.stream().allMatch(EndedGeneration::diedOut)) {
      String mention =
          missed.stream()
              .filter(it -> !it.diedOut())
              .map(SyncResults::mention)
              .collect(Collectors.joining("; "));
      reason = Optional.of(reason.map(said -> said + "; " + mention).orElse(mention));
    }
    return result(request.syncId(), ended, end.outcome(), late, reason, end.actor());
  }

  /** Returns the step to the outcome of a generation, which may have to be read again first. */
  static Step<SyncResult> stepTo(
      EndedGeneration ended,
      SyncPoint point,
      boolean late,
      List<EndedGeneration> missed,
      JoinOperation asking) {
    return point
        .oldOutcomes()
        .whole(ended)
        .<Step<SyncResult>>map(whole -> new Step.Done<>(of(asking.request(), whole, late, missed)))
        .orElseGet(() -> new Step.ReadAgain<>(ended, asking));
  }

  /** Returns the result of a call that gave up while that generation was open, or none was. */
  static SyncResult withdrawn(JoinRequest request, long number, Optional<Generation> generation) {
    return withdrawn(request, number, generation, request.agent() + " gave up");
  }

  /** Returns the result of a call that has given up after it was taken for dead (SP-26). */
  static SyncResult takenForDead(JoinRequest request, Generation generation) {
    String reason =
        "%s was taken for dead while it was cut off from the store".formatted(request.agent());
    return withdrawn(request, generation.number(), Optional.of(generation), reason);
  }

  private static SyncResult withdrawn(
      JoinRequest request, long number, Optional<Generation> generation, String why) {
    SyncOutcome outcome = SyncOutcome.WITHDRAWN;
    Optional<String> reason = Optional.of(why);
    return generation
        .map(open -> result(request.syncId(), open, outcome, false, reason, Optional.empty()))
        .orElseGet(() -> withoutArrivals(request, number, outcome, request.expected(), reason));
  }

  /**
   * Returns the result of a call that a generation has refused, with the agents that wait there.
   */
  static SyncResult mismatched(JoinRequest request, Generation generation) {
    SyncResult refusal = mismatched(request, generation.number(), generation.spec());
    return generation.open()
        ? new SyncResult(
            request.syncId(),
            generation.number(),
            SyncOutcome.MISMATCH,
            false,
            refusal.required(),
            generation.arrived(),
            generation.missing(),
            generation.excused(),
            Map.of(),
            refusal.reason(),
            Optional.empty(),
            Duration.ZERO)
        : refusal;
  }

  /** Returns the result of a call with a view that does not agree with the spec. */
  static SyncResult mismatched(JoinRequest request, long number, Spec spec) {
    String reason =
        Phrases.difference(request.expected(), spec.required())
            + "%s %s generation %d of \"%s\" requires %s"
                .formatted(
                    request.agent(),
                    request
                        .view()
                        .map(view -> "expects " + words(view) + ", but")
                        .orElse("is not in the team:"),
                    number,
                    request.syncId(),
                    words(spec));
    return withoutArrivals(
        request, number, SyncOutcome.MISMATCH, spec.required(), Optional.of(reason));
  }

  private static SyncResult result(
      String syncId,
      Generation generation,
      SyncOutcome outcome,
      boolean late,
      Optional<String> reason,
      Optional<String> actor) {
    return new SyncResult(
        syncId,
        generation.number(),
        outcome,
        late,
        generation.spec().required(),
        generation.arrived(),
        generation.missing(),
        generation.excused(),
        generation.payloads(),
        reason,
        actor,
        Duration.ZERO);
  }

  private static SyncResult withoutArrivals(
      JoinRequest request,
      long number,
      SyncOutcome outcome,
      Set<String> required,
      Optional<String> reason) {
    return new SyncResult(
        request.syncId(),
        number,
        outcome,
        false,
        required,
        Set.of(),
        required,
        Set.of(),
        Map.of(),
        reason,
        Optional.empty(),
        Duration.ZERO);
  }

  private static String mention(EndedGeneration failed) {
    return "missed generation %d, which ended with %s".formatted(failed.number(), failed.outcome());
  }

  private static String words(Spec spec) {
    String agents = "{" + Phrases.few(spec.required()) + "}";
    return spec.rule() instanceof CompletionRule.Quorum quorum
        ? quorum.least() + " of " + agents
        : agents;
  }
}
