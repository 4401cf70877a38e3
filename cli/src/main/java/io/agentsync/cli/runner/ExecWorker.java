package io.agentsync.cli.runner;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathers;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.live.ReceiptReader;
import io.agentsync.cli.live.SignalHandlers;
import io.agentsync.cli.origin.StageOrigins;
import io.agentsync.cli.origin.WorkNotes;
import io.agentsync.cli.render.agent.JobReceipt;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Delivery;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.Text;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Speaks for a command that {@code exec --deliver-to} runs as a worker of a gather (G-6). */
final class ExecWorker {

  static final String NO_RESULT = "exited with code 0 but has no result: ";

  private final Invocation call;
  private final AgentSynchronizer synchronizer;
  private final Gathers gathers;
  private final String id;
  private final String agent;
  private final String label;
  private final CommandResult result;
  private final ExecStderr stderr;
  private final Courier courier;
  private final Optional<StageOrigins> origins;

  /** Keeps its notes to itself, because {@link #started} words them for a command. */
  private final Courier starter;

  private Optional<SignalHandlers> signals = Optional.empty();
  private Optional<StageOrigins.Watch> watch = Optional.empty();
  private boolean startedLate;
  private boolean undelivered;

  ExecWorker(
      Invocation call,
      AgentSynchronizer synchronizer,
      String id,
      String agent,
      CommandRun.Settings settings,
      CommandResult result,
      ExecStderr stderr) {
    this.call = call;
    this.synchronizer = synchronizer;
    this.gathers = synchronizer.gathers();
    this.id = id;
    this.agent = agent;
    this.label = settings.label();
    this.origins = settings.origins();
    this.result = result;
    this.stderr = stderr;
    this.courier =
        call.admin()
            .gathers()
            .courier(id, agent, call.messages()::printError)
            .inNotes(label, call.messages()::printError);
    this.starter = call.admin().gathers().courier(id, agent, note -> {});
    starter.running(settings.command(), settings.stopWhenEnded());
  }

  /**
   * Registers the worker, records its start, and starts its command.
   *
   * @param signaled receives the name of each signal before the command does
   * @throws CommandException if the command was not started because its result already counts, or
   *     its job does not need it, or its gather has no room for a result
   */
  Process start(
      String role, Set<String> capabilities, ProcessBuilder command, Consumer<String> signaled)
      throws IOException, InterruptedException {
    try {
      result.beforeCommand(command);
      Process process =
          call.admin().commands().supervise(starter, role, capabilities, command, this::started);
      result.commandStarted(process);
      signals =
          Optional.of(
              SignalHandlers.forwardingTo(
                  CompletableFuture.completedFuture(process),
                  name -> {
                    courier.stop();
                    signaled.accept(name);
                  }));
      return process;
    } catch (AgentConflictException e) {
      throw call.scope().isJob() && courier.isAssigned() ? stillWorking(e) : e;
    } catch (CommandException | InvalidRequestException e) {
      noRoom()
          .ifPresent(reason -> fail(() -> courier.failWithoutRoom(WorkerFailure.reported(reason))));
      deregister();
      throw e;
    } catch (IOException e) {
      fail(() ->
          courier.fail(
              WorkerFailure.reported("its command could not be started: " + e.getMessage())));
      deregister();
      throw e;
    }
  }

  /** A worker that has outlived its attempt delivers to the newest one (JOB-4). */
  private CommandException stillWorking(AgentConflictException conflict) {
    boolean ended = gathers.status(id).filter(it -> !it.point().open()).isPresent();
    return new CommandException(
        ExitCode.FINDINGS,
        "%s%s is still working on the gather \"%s\", and its result will count%s. The command was not run a second time. If that process hangs, stop it first."
            .formatted(
                agent,
                conflict.process().map(" (%s)"::formatted).orElse(""),
                id,
                ended ? " in a new attempt" : ""));
  }

  /** A success without a result needs no room. */
  private Optional<String> noRoom() {
    if (result.equals(CommandResult.NONE)) {
      return Optional.empty();
    }
    return starter
        .noRoom()
        .map(limit ->
            "was not started, because %s. Split the work among several gathers".formatted(limit));
  }

  private void started(Delivery start) {
    Optional<String> noRoom = noRoom();
    if (noRoom.isPresent()) {
      throw new CommandException(ExitCode.FINDINGS, "%s %s.".formatted(label, noRoom.get()));
    }
    if (start.status() == Delivery.Status.ALREADY_DELIVERED) {
      throw starter
          .conflictOfCommand()
          .map(CommandException::usage)
          .orElseGet(() -> new CommandException(ExitCode.DONE, whySkipped(start)));
    }
    Optional<JobReceipt> late = new ReceiptReader(synchronizer).lateReceipt(start);
    if (late.isPresent()) {
      throw new CommandException(
          ExecJob.codeOfSkipped(late.get()), call.withStore(late.get().notStarted()).toString());
    }
    startedLate = start.status() == Delivery.Status.LATE;
    if (!start.counts()) {
      // The result is still recorded (G-7, G-8), but the user may prefer to stop a long command.
      call.messages().printError(start.message() + " The command is run anyway.");
    }
    watch = origins.map(it -> it.watch(0));
  }

  /** Under {@code resume}, skipping a worker is normal, and needs no note. */
  private String whySkipped(Delivery start) {
    return call.resumedSince().isPresent()
        ? ""
        : "The command was not run. " + starter.describeEarlierResult().orElseGet(start::message);
  }

  /** Delivers for the command that has ended, unless it did so itself. Returns exec's exit code. */
  int deliver(int exitCode) {
    ExitCode delivered = deliverOnce(exitCode);
    return exitCode == 0 ? delivered.code() : exitCode;
  }

  /**
   * Delivers for a command that was stopped, but never a failure. Exit code 0 alone is no result,
   * because many programs answer SIGTERM with it.
   */
  ExitCode deliverIfFinished(int exitCode) {
    if (exitCode == 0 && result.isFinished()) {
      return deliverOnce(0);
    }
    watch
        .flatMap(it -> it.end().work())
        .ifPresent(it -> WorkNotes.record(call.admin(), id, agent, it));
    signals.ifPresent(SignalHandlers::close);
    return ExitCode.DONE;
  }

  /** Returns whether the store has taken neither the result nor the failure. */
  boolean couldNotDeliver() {
    return undelivered;
  }

  private ExitCode deliverOnce(int exitCode) {
    try {
      // Even after a failure, the command may have delivered a result itself.
      watch.map(StageOrigins.Watch::end).ifPresent(courier::recordOrigin);
      origins
          .flatMap(StageOrigins::call)
          .filter(any -> exitCode == 0)
          .ifPresent(courier::recordCall);
      return courier
          .retrying(() -> ownReceipt().map(this::judgeOwn))
          .orElseGet(() -> handIn(exitCode));
    } catch (AgentSyncException e) {
      call.messages()
          .printError(
              Text.format(
                  "cannot deliver for %s to %s: %s. %s",
                  label, id, String.valueOf(e.getMessage()), redelivery(exitCode)));
      undelivered = true;
      return ExitCode.STORE;
    } finally {
      signals.ifPresent(SignalHandlers::close);
    }
  }

  /** After a cleanup, a start is not recorded, so the last receipt may be an earlier attempt's. */
  private Optional<Delivery> ownReceipt() {
    return gathers
        .receipt(id, agent)
        .filter(it -> !startedLate || it.status() == Delivery.Status.LATE);
  }

  /** Never suggests delivering a file that exec itself would refuse, such as a leftover. */
  private Text redelivery(int exitCode) {
    Redelivery again = new Redelivery(call, id, agent);
    if (exitCode != 0) {
      return again.ofFailure(
          describe(exitCode) + stderr.detail(exitCode).errorLine().map(": "::concat).orElse(""));
    }
    try {
      result.read();
      return result.redelivery(again);
    } catch (CommandException e) {
      return again.ofFailure(NO_RESULT + e.getMessage());
    }
  }

  /** Judges what the command has delivered itself, for which it has had its own receipt. */
  private ExitCode judgeOwn(Delivery own) {
    if (own.counts() && gathers.status(id).filter(it -> it.succeeded().contains(agent)).isEmpty()) {
      call.messages().printError("%s has delivered a failure to \"%s\".".formatted(agent, id));
      return ExitCode.FINDINGS;
    }
    return judge(own, JobReceipt::reason);
  }

  private ExitCode handIn(int exitCode) {
    if (exitCode != 0) {
      return judge(
          courier.fail(WorkerFailure.exited(exitCode, describe(exitCode)), stderr.detail(exitCode)),
          JobReceipt::reason);
    }
    try {
      Delivery delivery = courier.deliver(result.read().orElse(null));
      if (delivery.status() == Delivery.Status.RECORDED) {
        result.delivered();
      }
      return judge(delivery, late -> late.message(false));
    } catch (CommandException | InvalidRequestException e) {
      String reason = NO_RESULT + e.getMessage();
      call.messages().printError(label + " " + reason);
      judge(
          courier.failAfter(e, WorkerFailure.exited(0, reason), stderr.detail(0)),
          JobReceipt::reason);
      return ExitCode.FINDINGS;
    }
  }

  private ExitCode judge(Delivery delivery, Function<JobReceipt, CharSequence> lateInJob) {
    if (delivery.counts()) {
      return ExitCode.DONE;
    }
    Optional<JobReceipt> late = new ReceiptReader(synchronizer).lateReceipt(delivery);
    if (late.isPresent()) {
      call.messages().printTrouble(List.of(call.withStore(Text.of(lateInJob.apply(late.get())))));
      return ExecJob.codeOf(late.get());
    }
    call.messages().printError(delivery.message());
    return ExitCode.of(delivery);
  }

  static String describe(int exitCode) {
    return ExitCodes.describe(exitCode);
  }

  private void fail(Runnable delivery) {
    // No work was done, so this is not worth waiting for the store.
    courier.stop();
    try {
      delivery.run();
    } catch (AgentSyncException e) {
      call.messages()
          .printError("cannot deliver for %s to %s: %s".formatted(label, id, e.getMessage()));
    }
  }

  private void deregister() {
    try {
      synchronizer.registry().deregisterAgent(agent);
    } catch (AgentSyncException e) {
      // The agent ends with this process anyway, and the caller reports the first error.
    }
  }
}
