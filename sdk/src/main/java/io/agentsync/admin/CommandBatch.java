package io.agentsync.admin;

import io.agentsync.internal.naming.WorkerNames;
import java.util.List;
import java.util.Optional;

/**
 * The tool's side of a fan-out whose workers run commands. Such a worker samples its command with
 * {@link JobAdmin#sample}, enforces its own timeout, and throws a {@link CommandFailure}.
 */
public interface CommandBatch {

  int MOST_INPUTS = WorkerNames.MOST;

  /**
   * Reports that another copy is running the batch, in a process such as {@code pid 42 on host}.
   */
  void waitsFor(String process);

  /**
   * Reports that the batch is about to run.
   *
   * @param workers their names, in the order of the inputs
   * @param stored how many of them already have a result
   * @param rerun present if the batch has run before, and has work to do
   */
  void begins(List<String> workers, int stored, Optional<StageRerun> rerun);

  /** Returns the words of the command as they were typed, without any input. */
  List<String> command();

  /** Returns how many inputs can fail without failing the batch. */
  int spare();

  /** Returns whether no command is to start once more than {@link #spare} inputs have failed. */
  boolean failsFast();

  /** Returns where the workers count the writes that they are retrying. */
  DelayedWrites delayedWrites();
}
