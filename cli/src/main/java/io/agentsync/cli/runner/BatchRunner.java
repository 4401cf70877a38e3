package io.agentsync.cli.runner;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.SampledCommand;
import io.agentsync.internal.machine.CommandProcesses;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.QuietCommand;
import io.agentsync.model.report.UnusableOutput;
import io.agentsync.model.text.ExitCodes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs the commands of {@code fanout} and {@code phases}, each on the thread of its agent. The SDK
 * holds those agents and records how they end, so unlike {@link CommandRun}, this class only
 * starts, captures and stops commands. After a signal, it interrupts the thread that has created
 * it. This class is thread-safe.
 */
public final class BatchRunner implements AutoCloseable {

  private static final int TIMED_OUT = 124;
  private static final Duration SIZE_CHECK = Duration.ofSeconds(1);

  /**
   * Java reports E2BIG only in its message. Unlike the words after it, the number is not
   * translated.
   */
  private static final Pattern ARGUMENTS_TOO_LONG = Pattern.compile("\\berror(=7,|: 7 )");

  /**
   * One command.
   *
   * @param name what messages call it
   * @param sharesProgram whether all commands of the batch run this program
   */
  public record Command(
      String worker, String name, List<String> words, File stdin, boolean sharesProgram) {}

  /**
   * What a command may use.
   *
   * @param largestOutput in bytes
   * @param stopsAtLargest whether a command is stopped once it has printed more than that
   */
  record Limits(Duration timeout, int largestOutput, boolean stopsAtLargest) {}

  private record Started(Process process, boolean programFound) {}

  private final Invocation call;
  private final StoreAdmin admin;
  private final Limits limits;
  private final BatchSignals signals;
  private final BlockingNode node;
  private final PrivateDirectory directory;
  private final AtomicInteger pipes = new AtomicInteger();
  private final Queue<CapturedOutput> idle = new ConcurrentLinkedQueue<>();
  private final Set<String> tooLong = ConcurrentHashMap.newKeySet();
  private final Queue<QuietCommand> quiet = new ConcurrentLinkedQueue<>();
  private final ExecutorService readers = Executors.newCachedThreadPool(BatchRunner::daemon);

  /** Finds what the commands that have ended have left running. */
  private final CommandProcesses all = new CommandProcesses(ProcessProbe.ofPlatform());

  /** Each running command holds the read lock. */
  private final ReadWriteLock running = new ReentrantReadWriteLock();

  private volatile @Nullable Process latest;
  private volatile boolean programFound;

  /** A thread has delivered its last result by the time it runs the next command. */
  @SuppressWarnings("ThreadLocalUsage") // It ends with the batch's own threads.
  private final ThreadLocal<HeldOutput> held = new ThreadLocal<>();

  /**
   * Begins to handle signals.
   *
   * @throws CommandException if no command could be run
   */
  public BatchRunner(Invocation call, StoreAdmin admin, Duration timeout) {
    this(
        call,
        admin,
        new Limits(timeout, admin.gathers().largestResult(), false),
        new PrivateDirectory(call, TemporaryFiles.FOR_PIPES));
  }

  /** Like the other form, with the directory for the pipes, which this instance closes. */
  BatchRunner(Invocation call, StoreAdmin admin, Limits limits, PrivateDirectory directory) {
    this.call = call;
    this.admin = admin;
    this.limits = limits;
    this.node = new BlockingNode(call);
    this.directory = directory;
    try {
      this.signals = new BatchSignals(call.time());
    } catch (IOException e) {
      throw notReady(e);
    }
  }

  BatchSignals signals() {
    return signals;
  }

  static CommandException notReady(IOException cause) {
    return new CommandException(ExitCode.STORE, cause.getMessage() + ". No command was run.");
  }

  private static Thread daemon(Runnable work) {
    return Thread.ofPlatform().daemon().name("sync-diag-output").unstarted(work);
  }

  /**
   * Runs a command, and returns what it has printed: a string, or a {@code StoredPayload} if it is
   * large. That can be read until this thread runs its next command.
   *
   * @throws InterruptedException once the command and its descendants have been stopped
   */
  public Object run(Command command) throws CommandFailure, InterruptedException {
    return run(command, builder -> {}, process -> {});
  }

  /** Like the other form, with steps to take just before and just after the command starts. */
  Object run(Command command, Consumer<ProcessBuilder> before, Consumer<Process> after)
      throws CommandFailure, InterruptedException {
    running.readLock().lockInterruptibly();
    try {
      stopAfterSignal();
      CapturedOutput output = output();
      try {
        return run(command, output, before, after);
      } finally {
        idle.add(output);
      }
    } catch (IOException e) {
      stopAfterSignal();
      if (ARGUMENTS_TOO_LONG.matcher(String.valueOf(e.getMessage())).find()) {
        tooLong.add(command.worker());
        throw new CommandFailure("its command could not be started: the arguments are too long");
      }
      throw new CommandFailure("its command could not be started: " + e.getMessage());
    } finally {
      running.readLock().unlock();
    }
  }

  /** Returns the workers whose arguments the system has refused as too long. */
  public Set<String> tooLong() {
    return Set.copyOf(tooLong);
  }

  /** Returns the commands that were quiet when they were stopped, after {@link #finish}. */
  public List<QuietCommand> quiet() {
    return List.copyOf(quiet);
  }

  private CapturedOutput output() throws IOException, InterruptedException {
    Path folder = directory.path();
    for (CapturedOutput next = idle.poll(); next != null; next = idle.poll()) {
      if (next.isReusableIn(folder)) {
        return next;
      }
      next.close();
    }
    return new CapturedOutput(call, readers, folder.resolve("pipe" + pipes.incrementAndGet()));
  }

  private Object run(
      Command command,
      CapturedOutput output,
      Consumer<ProcessBuilder> before,
      Consumer<Process> after)
      throws IOException, CommandFailure, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(node.wrapped(command.words())).redirectInput(command.stdin());
    boolean mayBeNode = node.addTo(builder.environment(), command.words());
    call.prepareEnvironment(builder.environment(), command.worker());
    CommandProcesses tree = new CommandProcesses(ProcessProbe.ofPlatform());
    tree.mark(builder.environment());
    all.mark(builder.environment());
    Optional.ofNullable(held.get()).ifPresent(HeldOutput::close);
    held.set(new HeldOutput(call, limits.largestOutput()));
    before.accept(builder);
    Started started = start(builder, output, mayBeNode);
    Process process = started.process();
    latest = process;
    after.accept(process);
    SampledCommand sampled = admin.commands().sample(command.worker(), process, signals::anySent);
    try {
      if (!awaitExit(process)) {
        String where = sampled.whereBlocked().map(": "::concat).orElse("");
        boolean tooLarge = hasPrintedTooMuch();
        stop(tree, process, command.name());
        output.finish();
        throw tooLarge
            ? new CommandFailure(
                WorkerFailure.reported("printed too much"), UnusableOutput.TOO_LARGE)
            : CommandFailure.timedOut(limits.timeout(), where, output.detail(TIMED_OUT));
      }
      boolean complete = output.finish();
      // A command may answer the signal by exiting with 0, halfway through its output.
      if (signals.haveStopped(process)) {
        awaitInterrupt();
      }
      if (!complete) {
        call.messages().printError(PrintedResult.stillOpen("the command for " + command.name()));
      }
      return result(command, started, output);
    } catch (InterruptedException e) {
      sampled.ifQuiet().ifPresent(quiet::add);
      stop(tree, process, command.name());
      output.finish();
      throw e;
    }
  }

  /** Returns false if the command has exceeded one of its limits. */
  private boolean awaitExit(Process process) throws InterruptedException {
    long began = System.nanoTime();
    long limit = limits.timeout().toNanos();
    long step = limits.stopsAtLargest() ? SIZE_CHECK.toNanos() : limit;
    while (!process.waitFor(step, TimeUnit.NANOSECONDS)) {
      if (hasPrintedTooMuch() || System.nanoTime() - began >= limit) {
        return false;
      }
    }
    return true;
  }

  private boolean hasPrintedTooMuch() {
    return limits.stopsAtLargest() && held.get().isTooLarge();
  }

  /** Tries without {@code env} first, which takes as long to start as a small command. */
  private Started start(ProcessBuilder builder, CapturedOutput output, boolean mayBeNode)
      throws IOException, InterruptedException {
    List<String> words = builder.command();
    boolean found;
    // Java knows no assignments, and without a PATH, it would search the current directory.
    if (!words.get(0).contains("=") && builder.environment().containsKey("PATH")) {
      stopAfterSignal();
      try {
        return new Started(output.start(builder, held.get(), mayBeNode), true);
      } catch (IOException notStarted) {
        // The second attempt gives the usual message and exit code.
        found = false;
      }
    } else {
      found = TypedArguments.program(words).flatMap(ProgramSearch::find).isPresent();
    }
    stopAfterSignal();
    return new Started(
        output.start(builder.command(TypedArguments.startingText(words)), held.get(), mayBeNode),
        found);
  }

  private Object result(Command command, Started started, CapturedOutput output)
      throws CommandFailure, InterruptedException {
    int code = started.process().exitValue();
    // A shell that has started exits with the same codes if it cannot run one input.
    if (!started.programFound() && ExitCodes.isFailureToStart(code)) {
      if (command.sharesProgram() && !programFound) {
        throw new CommandFailure(
            WorkerFailure.exited(code, ExecWorker.describe(code)),
            output.detail(code),
            Optional.of("the command could not be run"));
      }
    } else {
      programFound = true;
    }
    if (code != 0) {
      throw failure(WorkerFailure.exited(code, ExecWorker.describe(code)), output.detail(code));
    }
    try {
      return output.result();
    } catch (CommandException e) {
      if (Thread.interrupted()) {
        // That has closed the output's file.
        throw new InterruptedException();
      }
      WorkerFailure failure = WorkerFailure.exited(0, ExecWorker.NO_RESULT + e.getMessage());
      UnusableOutput why = output.whyUnusable().orElse(null);
      throw why == null ? failure(failure, ErrorDetail.NONE) : new CommandFailure(failure, why, e);
    }
  }

  private static CommandFailure failure(WorkerFailure failure, ErrorDetail detail) {
    return new CommandFailure(failure, detail, Optional.empty());
  }

  private void stopAfterSignal() throws InterruptedException {
    if (signals.anySent()) {
      awaitInterrupt();
    }
  }

  /** Waits for the fan-out's interrupt, because any other end would count as a failure. */
  private void awaitInterrupt() throws InterruptedException {
    if (signals.interruptsThisThread()) {
      throw new InterruptedException();
    }
    new CountDownLatch(1).await();
  }

  /** Stops processes on another thread, so that an interrupt cannot leave any of them running. */
  private void stop(CommandProcesses tree, Process process, String name) {
    Runnable stop =
        () -> {
          try {
            ExecJob.stop(call, tree, process, ExecJob.KILL_AFTER, name);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    CompletableFuture.runAsync(stop, readers).join();
  }

  /**
   * Waits until the workers have stopped their commands. The fan-out must have ended.
   *
   * @return the signal that has ended it, such as {@code INT}
   */
  public Optional<String> finish() {
    signals.stopListening();
    running.writeLock().lock();
    Process any = latest;
    if (any != null && signals.first().isPresent()) {
      stop(all, any, "a command");
    }
    return signals.first();
  }

  @Override
  public void close() {
    signals.close();
    idle.forEach(CapturedOutput::close);
    readers.shutdown();
    directory.close();
  }
}
