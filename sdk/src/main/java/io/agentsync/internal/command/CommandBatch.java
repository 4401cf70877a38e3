package io.agentsync.internal.command;

import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.rerun.StageRerun;
import io.agentsync.model.text.WorkerLabels;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The tool's side of a fan-out whose workers run commands. Such a worker samples its command with
 * {@code StartedCommands.sample}, enforces its own timeout, and throws a {@link CommandFailure}.
 */
public interface CommandBatch {

  int MOST_INPUTS = WorkerNames.MOST;

  /**
   * One input of a batch.
   *
   * @param key the texts that its result depends on
   */
  record Input(List<String> key, String displayName) {}

  /**
   * What to run.
   *
   * @param command the words of the command as they were typed, without any input
   * @param timeout the limit for each command
   * @param failsFast whether no command is to start once the batch can no longer succeed
   */
  record Plan(
      String id,
      List<String> command,
      List<Input> inputs,
      int atATime,
      Duration timeout,
      Optional<Integer> atLeast,
      boolean failsFast) {}

  /** Runs the command for one input, and returns its result. */
  interface Worker {
    Courier.Made run(String worker, int index) throws CommandFailure, InterruptedException;
  }

  Plan plan();

  ResultReview review();

  /** Returns what receives each result as it is stored, with the index of its input. */
  Optional<BiConsumer<Integer, Object>> onResult();

  /**
   * Reports that another copy is running the batch, in a process such as {@code pid 42 on host}.
   */
  void waitsFor(String process);

  /** Reports a likely mistake that makes the results wrong. */
  void warn(String warning);

  /**
   * Reports that the batch is about to run.
   *
   * @param workers their names, in the order of the inputs
   * @param stored how many of them already have a result
   * @param rerun present if the batch has run before, and has work to do
   */
  void begins(List<String> workers, WorkerLabels labels, int stored, Optional<StageRerun> rerun);

  /** Returns where the workers count the writes that they are retrying. */
  DelayedWrites delayedWrites();
}
