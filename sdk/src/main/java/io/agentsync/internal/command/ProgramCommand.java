package io.agentsync.internal.command;

import io.agentsync.model.report.ReopenReport;

/** The tool's side of a {@code resume} whose program is a command. */
public interface ProgramCommand {

  /** Reports that another copy is running the job, in a process such as {@code pid 42 on host}. */
  void waitsFor(String process);

  /** Reports what has been done to the job's gathers. */
  void prepared(ReopenReport report);

  /**
   * Runs the command, and returns if it has succeeded.
   *
   * @param agent the agent that stands for it, which the caller holds
   * @throws InterruptedException if the command has been stopped
   */
  void run(String agent) throws CommandFailure, InterruptedException;
}
