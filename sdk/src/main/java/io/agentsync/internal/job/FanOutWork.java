package io.agentsync.internal.job;

import io.agentsync.internal.agent.JoinedAgent;
import io.agentsync.internal.command.CommandBatch;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.model.text.WorkerLabels;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the workers of a fan-out have to do, and how they are run.
 *
 * @param tasks the work, by worker, in the order of the inputs
 * @param labels what people call the workers, including those that have no work left
 * @param limit the timeout of each worker
 * @param atATime how many workers may run at the same time
 * @param command the command of a {@link CommandBatch}; empty if the workers run Java code
 * @param lastTried the workers that start after the others, in the order of these numbers
 */
record FanOutWork(
    Map<String, Task> tasks,
    WorkerLabels labels,
    Optional<Executor> executor,
    Optional<Duration> limit,
    Optional<Integer> atATime,
    List<String> command,
    ResultCheck results,
    DelayedWrites delays,
    Map<String, Long> lastTried) {

  /**
   * The work for the input at a position.
   *
   * @param displayName in its stored form
   * @param watch begins to watch the input's files
   */
  record Task(
      int index, Optional<String> displayName, Supplier<InputFiles.Watch> watch, Block block) {}

  /** The application's code for one input. */
  interface Block {
    @Nullable Object call(JoinedAgent me) throws Exception;
  }

  boolean commands() {
    return !command.isEmpty();
  }

  /** Returns the display names as they are stored, by worker. */
  Map<String, String> displayNames() {
    return displayNames(tasks);
  }

  static Map<String, String> displayNames(Map<String, Task> tasks) {
    Map<String, String> names = new HashMap<>();
    tasks.forEach((worker, task) ->
        task.displayName().filter(it -> !it.isBlank()).ifPresent(it -> names.put(worker, it)));
    return names;
  }

  FanOutWork withTasks(Map<String, Task> others) {
    return new FanOutWork(
        others, labels, executor, limit, atATime, command, results, delays, lastTried);
  }

  /** Returns the workers in the order in which they start. */
  List<String> queue() {
    return tasks.keySet().stream()
        .sorted(Comparator.comparingLong(worker -> lastTried.getOrDefault(worker, 0L)))
        .toList();
  }
}
