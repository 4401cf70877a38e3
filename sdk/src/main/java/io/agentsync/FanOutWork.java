package io.agentsync;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * What the workers of a fan-out have to do, and how they are run.
 *
 * @param tasks the work, by worker, in the order of the inputs
 * @param limit the timeout of each worker
 */
record FanOutWork(
    Map<String, Task> tasks,
    Optional<Executor> executor,
    Optional<Duration> limit,
    ResultCheck results) {

  /** The work for the input at a position. */
  record Task(int index, Block block) {}

  /** The application's code for one input. */
  interface Block {
    @Nullable Object call(Agent me) throws Exception;
  }

  FanOutWork withTasks(Map<String, Task> others) {
    return new FanOutWork(others, executor, limit, results);
  }
}
