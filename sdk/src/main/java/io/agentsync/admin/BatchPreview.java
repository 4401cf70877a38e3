package io.agentsync.admin;

import io.agentsync.internal.command.CommandBatch.Input;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.naming.InputDigest;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.rerun.StoredWorkers;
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
import java.util.stream.Collectors;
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
      String id,
      List<Input> inputs,
      Optional<Integer> atLeast,
      Gather newest,
      StoredWorkers stored,
      ResultValues values) {
    Effect effect = ReopenOperation.of("", Retry.RESUMED, Optional.empty()).effectOn(newest);
    Set<String> lost =
        effect == Effect.ABORTED
            ? Set.of()
            : values.damaged(ResultValues.neededBy(newest)).keySet();
    Set<String> results =
        stored.results().keySet().stream()
            .filter(it -> !lost.contains(it))
            .collect(Collectors.toSet());
    List<StoredNames.Worker> workers =
        new StoredNames(id, stored.planned(), results, any -> true)
            .workersFor(inputs.stream().map(it -> named(id, it)).toList(), true);
    List<Integer> toRun = new ArrayList<>();
    for (int at = 0; at < workers.size(); at++) {
      if (!results.contains(workers.get(at).name()) && workers.get(at).copies() == null) {
        toRun.add(at);
      }
    }
    int done = inputs.size() - toRun.size();
    Set<String> names = workers.stream().map(StoredNames.Worker::name).collect(Collectors.toSet());
    if (toRun.isEmpty()) {
      return new BatchPreview(toRun, done, Optional.empty());
    }
    if ((effect == Effect.ABORTED || effect == Effect.PARTIAL)
        && lost.isEmpty()
        && newest.accepts(new GatherPlan(names, names.size(), atLeast, Duration.ofMinutes(1)))) {
      return new BatchPreview(List.of(), done, Optional.of(Block.ENDED_BY_OPERATOR));
    }
    return stored.isFullWith(names)
        ? new BatchPreview(List.of(), done, Optional.of(Block.FULL))
        : new BatchPreview(toRun, done, Optional.empty());
  }

  private static StoredNames.Input named(String id, Input input) {
    return new StoredNames.Input(
        InputDigest.ofTexts(input.key(), input.key()),
        WorkerNames.labelOfName(id, input.displayName()));
  }
}
