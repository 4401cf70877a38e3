package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.JobAdmin.StepAgents;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.origin.StageOrigins;
import io.agentsync.cli.runner.CommandResult;
import io.agentsync.cli.runner.CommandRun;
import io.agentsync.cli.runner.ExecJob;
import io.agentsync.cli.runner.ExecStderr;
import io.agentsync.cli.runner.PrintedResult;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Gathered;
import io.agentsync.model.Liveness;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Leads one attempt of a step, and runs its command unless another process does. The worker's name
 * decides between duplicates, because only one live process can hold it.
 */
final class StepAttempt {

  private static final long FIRST_POLL_MILLIS = 20;
  private static final long POLL_MILLIS = 1_000;

  private final Invocation call;
  private final AgentSynchronizer synchronizer;
  private final String id;
  private final StepAgents agents;
  private final StepInput input;
  private final StageOrigins origins;
  private Optional<CommandRun> run = Optional.empty();
  private Optional<Integer> gaveUp = Optional.empty();
  private boolean namedHolder;

  StepAttempt(
      Invocation call,
      AgentSynchronizer synchronizer,
      String id,
      StepAgents agents,
      StepInput input,
      StageOrigins origins) {
    this.call = call;
    this.synchronizer = synchronizer;
    this.id = id;
    this.agents = agents;
    this.input = input;
    this.origins = origins;
  }

  /** Returns the outcome, or nothing if this process leaves the attempt open. */
  Optional<Gathered<Object>> await(Duration timeout) throws InterruptedException {
    try (var _ = new ExitDelay()) {
      CompletableFuture<Gathered<Object>> outcome =
          call.admin().job().leadStep(id, agents, timeout);
      for (long pause = FIRST_POLL_MILLIS; ; pause = Math.min(2 * pause, POLL_MILLIS)) {
        if (!outcome.isDone() && run.isEmpty() && needsWorker()) {
          work();
        }
        if (gaveUp.isPresent()) {
          return Optional.empty();
        }
        try {
          return Optional.of(outcome.get(pause, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
          // The process that runs the command may have died meanwhile.
        } catch (CancellationException e) {
          return Optional.empty();
        } catch (ExecutionException e) {
          if (e.getCause() != null && e.getCause().getCause() instanceof CancellationException) {
            return Optional.empty();
          }
          throw e.getCause() instanceof RuntimeException known
              ? known
              : new IllegalStateException(e.getCause());
        }
      }
    }
  }

  /** Returns this process's run of the command, if there was one. */
  Optional<CommandRun> run() {
    return run;
  }

  int codeWithoutOutcome() {
    return gaveUp.orElse(ExitCode.INTERRUPTED.code());
  }

  /** The attempt names the worker only after a lead with this input has been admitted. */
  private boolean needsWorker() {
    try {
      if (synchronizer
          .gathers()
          .status(id)
          .filter(it -> it.point().open() && it.expected().isPresent())
          .filter(it -> it.point().missing().contains(agents.worker()))
          .isEmpty()) {
        return false;
      }
      Optional<AgentInfo> holder =
          synchronizer
              .registry()
              .getAgent(agents.worker())
              .filter(it -> it.liveness() != Liveness.DEAD);
      holder.flatMap(AgentInfo::process).ifPresent(this::nameHolder);
      return holder.isEmpty();
    } catch (StoreException e) {
      // The lead's wait reports an outage that lasts.
      return false;
    }
  }

  private void nameHolder(String process) {
    if (!namedHolder) {
      namedHolder = true;
      call.messages()
          .printNote(
              "sync-diag: waiting for %s, which is already running %s".formatted(process, id));
    }
  }

  private void work() throws InterruptedException {
    agents.rerun().ifPresent(it -> call.messages().printProgress("sync-diag: " + it.line()));
    CommandRun.Settings settings =
        new CommandRun.Settings(
            agents.worker(),
            id,
            List.of(),
            "",
            Set.of(),
            Optional.of(id),
            Optional.of(origins),
            /* keepsStderr= */ true,
            /* stopWhenEnded= */ true,
            ExecJob.KILL_AFTER,
            CommandRun.AfterSignal.LEAVE_UNDONE);
    try (CommandResult result = PrintedResult.ofStep(call, id, input.command());
        ExecStderr stderr = new ExecStderr(call, result::endOfOutput)) {
      CommandRun own = new CommandRun(call, synchronizer, settings, result, stderr);
      // The command has the file open by then, and SIGKILL would leave the file behind.
      own.afterStart(input::close);
      try {
        own.run(input.builder());
        run = Optional.of(own);
        if (own.couldNotDeliver()) {
          gaveUp = Optional.of(ExitCode.STORE.code());
        }
      } catch (CommandException | AgentConflictException e) {
        // Another process was first, or the attempt has just ended. The outcome says the rest.
      }
      own.signal().ifPresent(this::interrupted);
    }
  }

  private void interrupted(String signal) {
    call.messages()
        .printError(
            "the step %s was interrupted by SIG%s. To continue, run it again with the same job ID."
                .formatted(id, signal));
    gaveUp = Optional.of(ExitCode.afterSignal(signal));
  }
}
