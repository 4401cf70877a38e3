package io.agentsync.admin;

import io.agentsync.internal.command.CommandBatch;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.ProgramCommand;
import io.agentsync.internal.job.BatchRun;
import io.agentsync.internal.job.JobFanOuts;
import io.agentsync.internal.job.ResumedRun;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.Gathered;

/** Runs the tool's commands in a job. Closing it stops the workers that are still running. */
public final class JobCommands implements AutoCloseable {

  private final JobFanOuts job;

  JobCommands(ScopeContext context) {
    this.job = new JobFanOuts(context.in(context.scope()));
  }

  /** Runs a command as the job's program, as {@code SyncJob.resume} runs a block. */
  @SuppressWarnings("exports")
  public void resume(ProgramCommand command) throws CommandFailure, InterruptedException {
    ResumedRun.ofCommand(job, command).call();
  }

  /** Runs a batch inside a {@code resume} that covers only its gather, and returns the outcome. */
  @SuppressWarnings("exports")
  public Gathered<Object> run(CommandBatch batch, CommandBatch.Worker worker)
      throws InterruptedException {
    return BatchRun.await(job, batch, worker);
  }

  @Override
  public void close() {
    job.close();
  }
}
