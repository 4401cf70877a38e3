package io.agentsync.cli.runner;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.live.SignalHandlers;
import io.agentsync.cli.origin.CallLine;
import io.agentsync.cli.origin.OnChange;
import io.agentsync.cli.origin.ResumeRun;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.ProgramCommand;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.Stop;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.Programs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs the command of {@code resume}. The SDK holds its agent and records its end, so unlike {@link
 * CommandRun}, this class only starts, watches and stops it.
 */
public final class ProgramRunner implements ProgramCommand, AutoCloseable {

  private static final String NAME = "the job's program";

  private final Invocation call;
  private final List<String> command;
  private final boolean keepsStderr;
  private final OnChange changed;
  private final CallLine line;
  private final Consumer<ReopenReport> onPrepared;
  private final String jobId;
  private final ExecJob job;
  private final ExecStderr stderr;
  private final CompletableFuture<Process> started = new CompletableFuture<>();
  private final StopSignal signal;

  private Optional<SignalHandlers> handlers = Optional.empty();
  private int exitCode = ExitCode.INTERRUPTED.code();

  public ProgramRunner(
      Invocation call,
      AgentSynchronizer synchronizer,
      List<String> command,
      boolean keepsStderr,
      OnChange changed,
      CallLine line,
      Consumer<ReopenReport> onPrepared) {
    this.call = call;
    this.signal = new StopSignal(call.time());
    this.command = command;
    this.keepsStderr = keepsStderr;
    this.changed = changed;
    this.line = line;
    this.onPrepared = onPrepared;
    this.jobId = call.jobFor("resume");
    this.job = new ExecJob(call, synchronizer, NAME, ExecJob.KILL_AFTER);
    this.stderr = new ExecStderr(call, () -> "");
  }

  /** Returns the code with which {@code resume} exits, once {@link #run} has ended in any way. */
  public int exitCode() {
    return exitCode;
  }

  @Override
  public void waitsFor(String process) {
    call.messages()
        .printNote(
            "sync-diag: waiting for %s, which is already running job %s".formatted(process, jobId));
  }

  @Override
  public void prepared(ReopenReport report) {
    onPrepared.accept(report);
  }

  @Override
  public void run(String agent) throws CommandFailure, InterruptedException {
    ProcessBuilder builder = CommandRun.builder(call, command, true);
    call.prepareEnvironment(builder.environment(), agent);
    Programs.export(builder.environment(), jobId, call.time().now().wall());
    ResumeRun.export(call, changed, line, builder.environment());
    if (call.quiet()) {
      Programs.exportQuiet(builder.environment());
    }
    UnreadInput.exportInputOfResume(builder.environment());
    job.prepare(builder);
    if (keepsStderr) {
      stderr.attachTo(builder);
    }
    try (SignalWitness witness = SignalWitness.answering()) {
      // The handlers stay until the end has been recorded.
      handlers = Optional.of(SignalHandlers.forwardingTo(started, this::signaled));
      Process process = builder.start();
      started.complete(process);
      stderr.commandStarted(process, detail -> false);
      call.admin().commands().sample(agent, process, () -> false);
      witness.onSignal(this::signaled);
      Optional<Stop> stop = job.await(process, Optional.empty());
      witness.signalSoFar().ifPresent(signal::note);
      ended(process, stop);
    } catch (IOException e) {
      call.messages().printError("cannot start the command: " + e.getMessage());
      exitCode = ExitCodes.CANNOT_RUN;
      throw failure(ErrorDetail.NONE);
    }
  }

  private void signaled(String name) {
    signal.note(name);
    // The signal may end the parent by which a descendant is found.
    job.remember(started.join());
    job.giveUp();
  }

  private void ended(Process process, Optional<Stop> stop)
      throws CommandFailure, InterruptedException {
    exitCode = process.exitValue();
    boolean stopped = stop.isEmpty() && signal.hasStopped(process);
    if (stopped) {
      job.stop(process);
    }
    stderr.commandEnded(stopped || stop.isPresent());
    if (stop.isPresent()) {
      exitCode = ExecJob.codeOf(stop.get()).code();
      throw new InterruptedException("The job was canceled.");
    }
    if (stopped) {
      // A script may answer a signal by exiting with 0, halfway through its work.
      exitCode = exitCode == 0 ? ExitCode.afterSignal(signal.name().orElseThrow()) : exitCode;
      call.messages()
          .printNote(
              "sync-diag: job %s was stopped. To continue, run the same command again."
                  .formatted(jobId));
      throw new InterruptedException("The command was stopped.");
    }
    if (exitCode != 0) {
      throw failure(stderr.detail(exitCode));
    }
  }

  private CommandFailure failure(ErrorDetail detail) {
    return new CommandFailure(
        WorkerFailure.exited(exitCode, ExecWorker.describe(exitCode)), detail, Optional.empty());
  }

  @Override
  public void close() {
    handlers.ifPresent(SignalHandlers::close);
    stderr.close();
  }
}
