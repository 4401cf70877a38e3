package io.agentsync.cli.runner;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.SuggestedCommand;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.cli.live.SignalHandlers;
import io.agentsync.cli.origin.StageOrigins;
import io.agentsync.cli.render.agent.DroppedDetails;
import io.agentsync.cli.runner.CommandFile.Verdict;
import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.internal.machine.InheritedDescriptors;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;
import io.agentsync.model.report.Stop;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a command once for {@code exec} or {@code step}, as an agent until it exits. */
public final class CommandRun {

  /** What becomes of a command after this process has passed a signal on to it. */
  public enum AfterSignal {
    /** The command decides when it ends, and its exit counts like any other. */
    RECORD_EXIT,
    /** The command is stopped, and nothing is delivered, so that another process can take over. */
    LEAVE_UNDONE
  }

  /**
   * How to run the command.
   *
   * @param label what messages call the agent
   * @param command the words by which a later run recognizes the same command; empty for a step,
   *     whose worker is named after them
   * @param gatherId the gather that receives the result
   * @param origins notes what the result is made from, if the gather is in a job
   * @param killAfter the time between SIGTERM and SIGKILL
   */
  public record Settings(
      String agent,
      String label,
      List<String> command,
      String role,
      Set<String> capabilities,
      Optional<String> gatherId,
      Optional<StageOrigins> origins,
      boolean keepsStderr,
      boolean stopWhenEnded,
      Duration killAfter,
      AfterSignal afterSignal) {}

  private final Invocation call;
  private final AgentSynchronizer synchronizer;
  private final Settings settings;
  private final String agent;
  private final CommandResult result;
  private final ExecStderr stderr;
  private final Optional<ExecJob> job;
  private final CompletableFuture<Process> started = new CompletableFuture<>();
  private final StopSignal signal;
  private final LeftoverSyncs syncs = new LeftoverSyncs();
  private Optional<ExecWorker> worker = Optional.empty();
  private boolean wasStopped;

  public CommandRun(
      Invocation call,
      AgentSynchronizer synchronizer,
      Settings settings,
      CommandResult result,
      ExecStderr stderr) {
    this.call = call;
    this.signal = new StopSignal(call.time());
    this.synchronizer = synchronizer;
    this.settings = settings;
    this.agent = settings.agent();
    this.result = result;
    this.stderr = stderr;
    this.job =
        call.scope().job().map(any -> new ExecJob(call, synchronizer, agent, settings.killAfter()));
  }

  /**
   * Prepares a command that inherits the streams of this process.
   *
   * @param showsOutput whether it will write to the standard output of this process, instead of
   *     having its output captured
   */
  public static ProcessBuilder builder(Invocation call, List<String> command, boolean showsOutput) {
    BlockingNode node = new BlockingNode(call);
    List<String> words =
        InheritedDescriptors.passedTo(
            TypedArguments.starting(showsOutput ? command : node.wrapped(command)),
            showsOutput,
            call.messages()::printError);
    return new ProcessBuilder(words).inheritIO();
  }

  /**
   * Runs the command, records its end, and returns the exit code for {@code exec}.
   *
   * @throws CommandException if the command is not needed, or is already running as this worker
   */
  public int run(ProcessBuilder builder) throws InterruptedException {
    try (var _ = SignalHandlers.forwardingTo(started, this::signaled);
        syncs) {
      SynchronizedAgentRegistry registry = synchronizer.registry();
      StartedCommands commands = call.admin().commands();
      commands.actAsExec();
      worker =
          settings
              .gatherId()
              .map(id -> new ExecWorker(call, synchronizer, id, agent, settings, result, stderr));
      call.prepareEnvironment(builder.environment(), agent);
      List<String> words = settings.command().isEmpty() ? builder.command() : settings.command();
      syncs.prepare(call, agent, worker.isPresent(), words, builder.environment());
      job.ifPresent(it -> it.prepare(builder));
      if (settings.keepsStderr()) {
        stderr.attachTo(builder);
      }
      Set<String> capabilities = settings.capabilities();
      Optional<AgentInfo> earlier =
          capabilities.isEmpty() ? Optional.empty() : CommandRegistration.read(registry, agent);
      Process process =
          worker.isPresent()
              ? worker.get().start(settings.role(), capabilities, builder, this::signaled)
              : registry.startAgent(agent, settings.role(), capabilities, builder);
      started.complete(process);
      result.onGroupSignal(this::signaled);
      stderr.commandStarted(process, detail -> commands.recordStderr(process, detail));
      syncs.started(process, synchronizer);
      CommandRegistration registration =
          new CommandRegistration(synchronizer, agent, worker.isPresent());
      DroppedDetails.between(earlier, registration.first())
          .ifPresent(it -> call.messages().printError("warning: " + it.sentence()));
      Optional<Stop> stop = await(process, registration);
      Moment exit = call.time().now();
      wasStopped = stop.isPresent();
      syncs.end(verdictOn(process.exitValue(), exit));
      finishOutput(process, wasStopped);
      if (wasStopped || (signal.name().isPresent() && leavesUndone())) {
        ExitCode stored =
            worker.map(it -> it.deliverIfFinished(process.exitValue())).orElse(ExitCode.DONE);
        recordEnd(registration::deregister);
        ExitCode stopped = stop.map(ExecJob::codeOf).orElse(ExitCode.INTERRUPTED);
        return (stored == ExitCode.STORE ? stored : stopped).code();
      }
      // The delivery comes first, so that a lead never finds the worker gone without it.
      int code = worker.map(it -> it.deliver(process.exitValue())).orElse(process.exitValue());
      if (registration.canStopCleanly()) {
        signal.awaitAfter(process);
      }
      recordEnd(() -> registration.recordExit(process, exit, signal, stderr::detail));
      return code;
    } catch (IOException e) {
      call.messages().printError("cannot start the command: " + e.getMessage());
      return ExitCodes.CANNOT_RUN;
    }
  }

  /** Runs an action as soon as the command has been started. */
  public void afterStart(Runnable action) {
    var _ = started.thenRun(action);
  }

  /** Returns the first signal that this process received during the run, such as {@code INT}. */
  public Optional<String> signal() {
    return signal.name();
  }

  /** Returns whether the command was stopped because its job no longer needed it. */
  public boolean wasStopped() {
    return wasStopped;
  }

  /** See {@link ExecWorker#couldNotDeliver}. */
  public boolean couldNotDeliver() {
    return worker.filter(ExecWorker::couldNotDeliver).isPresent();
  }

  /** Suggests another command if the program was not found, and looks like a whole command line. */
  public void explainShellSyntax(CommandSpec spec, List<String> command) {
    if (started.isDone()) {
      explainShellSyntax(call, spec, command, started.join().exitValue());
    }
  }

  /** Does the same for any command that has exited. */
  public static void explainShellSyntax(
      Invocation call, CommandSpec spec, List<String> command, int exitCode) {
    String program = command.get(0);
    if (exitCode == ExitCodes.NOT_FOUND
        && command.size() == 1
        && program.contains(" ")
        && !new File(program).exists()) {
      List<String> words = SuggestedCommand.typed(spec);
      words.addAll(words.size() - 1, List.of("sh", "-c"));
      call.messages()
          .printError(
              Text.of(
                  spec.name(),
                  " expects a program and its arguments, not a shell command in one string; did you mean: ",
                  Text.syncDiag(
                      Scope.NONE,
                      words.stream().map(SuggestedCommand::shown).toArray(String[]::new))));
    }
  }

  private boolean leavesUndone() {
    return settings.afterSignal() == AfterSignal.LEAVE_UNDONE;
  }

  private void signaled(String name) {
    result.signaled(name);
    signal.note(name);
    // The signal may end the parent by which a descendant is found. The command can already have
    // descendants while this process is still recording its start.
    job.ifPresent(it -> it.remember(started.join()));
    if (leavesUndone()) {
      job.ifPresent(ExecJob::giveUp);
    }
  }

  /** Waits for the end of the command, and returns why it was stopped, if it was. */
  private Optional<Stop> await(Process process, CommandRegistration registration)
      throws InterruptedException {
    // Stopping a command can take minutes, and without heartbeats it would look frozen meanwhile.
    Thread heartbeats =
        Thread.ofPlatform()
            .daemon()
            .name("sync-diag-heartbeats")
            .start(() -> registration.sendHeartbeats(process, syncs::touch));
    Optional<String> watched = settings.stopWhenEnded() ? settings.gatherId() : Optional.empty();
    Optional<Stop> stop = job.isPresent() ? job.get().await(process, watched) : Optional.empty();
    process.waitFor();
    // No heartbeat may follow the record of the end.
    heartbeats.join();
    return stop;
  }

  private Verdict verdictOn(int exitCode, Moment exit) {
    // A script that ends with a pipe into head has not been signaled.
    int code = ExitCodes.signalName(exitCode).equals(Optional.of("SIGPIPE")) ? 1 : exitCode;
    if (StopSignal.isRequest(code) || signal.explains(code, exit)) {
      return Verdict.TERMINATED;
    }
    return ExitCodes.isSignal(code) ? Verdict.KILLED : Verdict.CONTINUE;
  }

  /** Reads the rest of the output, after stopping the writers that a signal has left behind. */
  private void finishOutput(Process process, boolean stopped) throws InterruptedException {
    if (!stopped && job.isPresent() && signal.hasStopped(process)) {
      job.get().stop(process);
    }
    stderr.commandEnded(stopped || ExitCodes.isSignal(process.exitValue()));
    result.commandEnded();
    result.signal().ifPresent(signal::note);
    if (signal.name().isPresent() && job.isPresent()) {
      job.get().stop(process);
    }
  }

  private void recordEnd(Runnable update) {
    try {
      update.run();
    } catch (AgentConflictException e) {
      // A process that the command started has just registered the agent itself.
    } catch (AgentSyncException e) {
      call.messages()
          .printError("cannot record that %s has exited: %s".formatted(agent, e.getMessage()));
    }
  }
}
