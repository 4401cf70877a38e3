package io.agentsync.cli.runner;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.live.ReceiptReader;
import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.render.agent.JobReceipt;
import io.agentsync.internal.machine.CommandProcesses;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.Stop;
import io.agentsync.model.report.StopWatcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Keeps the command of {@code exec} from running when its job no longer needs it (JOB-6). */
public final class ExecJob {

  /** How often the command's descendants are noted, in case their parents end. */
  private static final long REMEMBER_SECONDS = 20;

  public static final Duration KILL_AFTER = Duration.ofSeconds(5);

  private final Invocation call;
  private final AgentSynchronizer synchronizer;
  private final String agent;
  private final Duration grace;
  private final CommandProcesses tree = new CommandProcesses(ProcessProbe.ofPlatform());
  private final Semaphore news = new Semaphore(0);
  private boolean stopped;

  /**
   * Prepares to watch one command.
   *
   * @param grace the time between SIGTERM and SIGKILL
   */
  ExecJob(Invocation call, AgentSynchronizer synchronizer, String agent, Duration grace) {
    this.call = call;
    this.synchronizer = synchronizer;
    this.agent = agent;
    this.grace = grace;
  }

  /**
   * Returns the exit code for a command that was stopped. After a cancellation, a script must not
   * continue as if the work were done. After the end of a gather, the lead reports the outcome, and
   * a launcher has nothing to retry.
   */
  static ExitCode codeOf(Stop stop) {
    return switch (stop) {
      case CANCELED -> ExitCode.FINDINGS;
      case GATHER_ENDED -> ExitCode.DONE;
    };
  }

  /** Returns the exit code for a worker that is late. */
  static ExitCode codeOf(JobReceipt late) {
    if (late.expired()) {
      return ExitCode.FINDINGS;
    }
    return codeOf(late.cancellation().isPresent() ? Stop.CANCELED : Stop.GATHER_ENDED);
  }

  /**
   * Returns the exit code for a late worker whose command was not run. Running a failed step again
   * must not turn it into a success.
   */
  static ExitCode codeOfSkipped(JobReceipt late) {
    return late.workerMayHaveFailed() ? ExitCode.FINDINGS : codeOf(late);
  }

  /**
   * Marks a command that is about to start.
   *
   * @throws CommandException if the job is canceled
   */
  void prepare(ProcessBuilder command) {
    Optional<Cancellation> canceled = call.admin().job().cancellation();
    if (canceled.isPresent()) {
      throw new CommandException(
          codeOf(Stop.CANCELED),
          "%s The command of %s was not run.".formatted(JobAdvice.canceled(canceled.get()), agent));
    }
    tree.mark(command.environment());
  }

  /**
   * Waits until the command has ended, and stops it if necessary.
   *
   * @param gatherId the gather whose end stops the command too
   * @return why the command did not finish, if the reason lies with the job
   */
  Optional<Stop> await(Process process, Optional<String> gatherId) throws InterruptedException {
    var _ = process.onExit().thenRun(news::release);
    Optional<Stop> stop;
    try (StopWatcher watcher = call.admin().job().watch(gatherId, any -> news.release())) {
      while (!news.tryAcquire(REMEMBER_SECONDS, TimeUnit.SECONDS)) {
        remember(process);
      }
      stop = watcher.stop();
    }
    // The command's own wait may notice a cancellation first, and make the command fail.
    stop = stop.or(() -> new ReceiptReader(synchronizer).cancellation().map(any -> Stop.CANCELED));
    if (stop.isEmpty()) {
      if (!process.waitFor(grace.toMillis(), TimeUnit.MILLISECONDS)) {
        stop(process);
        process.waitFor();
      }
      return stop;
    }
    boolean running = process.isAlive();
    if (running && !call.quiet()) {
      String reason =
          switch (stop.get()) {
            case CANCELED -> "job %s was canceled".formatted(call.admin().job().id());
            case GATHER_ENDED -> "the gather \"%s\" has ended".formatted(gatherId.orElseThrow());
          };
      call.messages().printTrouble(List.of("stopping %s, because %s".formatted(agent, reason)));
    }
    stop(process);
    return process.waitFor() == 0 && !running ? Optional.empty() : stop;
  }

  /** Makes {@link #await} stop the command, unless it ends by itself within the grace period. */
  void giveUp() {
    news.release();
  }

  /** Notes the command's present descendants. Any thread may call this. */
  synchronized void remember(Process process) {
    tree.remember(process);
  }

  /** Stops the command and its descendants, unless that has been done. */
  synchronized void stop(Process process) throws InterruptedException {
    if (stopped) {
      return;
    }
    stopped = true;
    stop(call, tree, process, grace, agent);
  }

  /** Stops a command and its descendants, and reports those that cannot be stopped. */
  static void stop(
      Invocation call, CommandProcesses tree, Process process, Duration grace, String agent)
      throws InterruptedException {
    for (ProcessUsage left : tree.stop(process, grace)) {
      call.messages()
          .printError(
              "cannot stop %s (pid %d), which %s started. Stop it by hand."
                  .formatted(left.program(), left.pid(), agent));
    }
  }
}
