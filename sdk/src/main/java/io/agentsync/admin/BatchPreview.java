package io.agentsync.admin;

import io.agentsync.internal.command.CommandBatch;
import io.agentsync.internal.command.CommandBatch.Input;
import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.job.StageRecords;
import io.agentsync.internal.naming.InputDigest;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.rerun.StoredOrigins;
import io.agentsync.internal.rerun.StoredWorkers;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.ReopenOperation;
import io.agentsync.internal.syncpoint.ReopenOperation.Effect;
import io.agentsync.internal.syncpoint.ReopenOperation.Retry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What the next run of a batch would do.
 *
 * @param toRun the positions of the inputs whose commands it would start
 * @param stored how many inputs have a result
 * @param blocked why the other inputs would not run, if there are any
 */
public record BatchPreview(List<Integer> toRun, int stored, Optional<Block> blocked) {

  /** Why a run would not start the commands that have no result. */
  public enum Block {
    /** An operator has ended the batch, which only {@code reopen} undoes. */
    ENDED_BY_OPERATOR,
    /** The store has no room for further results of this batch. */
    FULL
  }

  static BatchPreview ofNewBatch(List<Input> inputs) {
    return new BatchPreview(
        IntStream.range(0, inputs.size()).boxed().toList(), 0, Optional.empty());
  }

  /** Takes the decisions of a run (JOB-10) without writing them. */
  static BatchPreview of(
      CommandBatch.Plan plan, Gather newest, ScopeContext context, ResultReview review) {
    List<Input> inputs = plan.inputs();
    ResultValues values = new ResultValues(context.store(), context.scope());
    StageRecords records =
        StageRecords.ofInputs(
            plan.id(), newest, inputs.stream().map(it -> named(plan.id(), it)).toList(), review);
    StoredOrigins found = records.found();
    ResultReview.Decision decision = records.judgedBy(review, context, Optional.empty());
    if (decision instanceof ResultReview.Stop stop) {
      throw stop.refusal();
    }
    Set<Integer> repeated = ((ResultReview.Proceed) decision).repeated();
    Set<Integer> adopted = ((ResultReview.Proceed) decision).adopted().keySet();
    Effect effect = ReopenOperation.of("", Retry.RESUMED, Optional.empty()).effectOn(newest);
    Set<String> lost =
        effect == Effect.ABORTED
            ? Set.of()
            : values.damaged(ResultValues.neededBy(newest)).keySet();
    List<Integer> toRun = new ArrayList<>();
    for (int at = 0; at < inputs.size(); at++) {
      StoredOrigins.Result result = found.results().get(at);
      if (result == null
          ? !adopted.contains(at)
          : repeated.contains(at) || lost.containsAll(result.names())) {
        toRun.add(at);
      }
    }
    int done = inputs.size() - toRun.size();
    Set<String> names = Set.copyOf(found.workers());
    if (toRun.isEmpty()) {
      return new BatchPreview(toRun, done, Optional.empty());
    }
    if ((effect == Effect.ABORTED || effect == Effect.PARTIAL)
        && lost.isEmpty()
        && repeated.isEmpty()
        && newest.accepts(
            new GatherPlan(names, names.size(), plan.atLeast(), Duration.ofMinutes(1)))) {
      return new BatchPreview(List.of(), done, Optional.of(Block.ENDED_BY_OPERATOR));
    }
    return StoredWorkers.of(newest, values).isFullWith(names)
        ? new BatchPreview(List.of(), done, Optional.of(Block.FULL))
        : new BatchPreview(toRun, done, Optional.empty());
  }

  private static StoredNames.Input named(String id, Input input) {
    return new StoredNames.Input(
        InputDigest.ofTexts(input.key(), input.key()),
        WorkerNames.labelOfName(id, input.displayName()));
  }
}
