package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.ErrorDetail;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Learns the error of the command of {@code exec} from what it has printed. */
public final class ExecStderr implements AutoCloseable {

  static final Duration OTHER_WRITERS = Duration.ofMillis(500);
  private static final Duration AFTER_A_STOP = Duration.ofSeconds(2);
  private static final Duration FOREVER = Duration.ofDays(3650);

  private final Invocation call;
  private final Supplier<String> output;
  private final StderrTail tail = new StderrTail();
  private Optional<OutputRelay> relay = Optional.empty();
  private Optional<ErrorDetail> detail = Optional.empty();
  private Duration waitForReader = AFTER_A_STOP;

  /**
   * Prepares to watch one command.
   *
   * @param output supplies the end of the standard output, or nothing if that is not captured
   */
  public ExecStderr(Invocation call, Supplier<String> output) {
    this.call = call;
    this.output = output;
  }

  /**
   * Decides whether to keep standard error, given the two options. Someone may be working with a
   * command in a terminal, and a pipe would change its behavior.
   */
  public static boolean isKept(Invocation call, boolean keep, boolean noKeep, boolean worker) {
    if (keep && noKeep) {
      throw CommandException.usage(
          "--keep-stderr conflicts with --no-keep-stderr; use only one of them");
    }
    boolean byDefault = call.scope().isJob() && (worker || !call.console().errIsTerminal());
    return keep || (byDefault && !noKeep);
  }

  /** Takes over the standard error of a command that is about to start, if that is possible. */
  void attachTo(ProcessBuilder command) {
    try {
      relay = Optional.of(OutputRelay.ofStderr(call, command, tail::append));
    } catch (IOException e) {
      call.messages()
          .printError(
              "warning: the command's standard error will not be kept: %s, or use --no-keep-stderr"
                  .formatted(e.getMessage()));
    }
  }

  void commandStarted(Process process, Predicate<ErrorDetail> store) {
    if (relay.isPresent()) {
      relay.get().start();
      Thread.ofPlatform()
          .daemon()
          .name("sync-diag-stderr")
          .start(() -> report(process, new StderrReporter(tail, store)));
    }
  }

  private static void report(Process process, StderrReporter reporter) {
    try {
      while (!process.waitFor(StderrReporter.TICK_SECONDS, TimeUnit.SECONDS)) {
        try {
          reporter.tick();
        } catch (AgentSyncException | IllegalStateException e) {
          // The store has failed or was just closed. The command does not depend on it.
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Reads the rest of what the command has written.
   *
   * @param stopped whether it was told to end, so that a blocked reader must not keep exec running
   */
  void commandEnded(boolean stopped) throws InterruptedException {
    waitForReader = stopped ? AFTER_A_STOP : FOREVER;
    if (relay.isPresent()) {
      relay.get().finish(OTHER_WRITERS);
    }
  }

  /** Returns what the command has printed. Call this only for a failure, because it takes time. */
  ErrorDetail detail(int exitCode) {
    if (relay.isEmpty()) {
      return ErrorDetail.STDERR_NOT_KEPT;
    }
    if (detail.isEmpty()) {
      detail = Optional.of(ErrorLine.detail(tail.text(), output.get(), exitCode));
    }
    return detail.get();
  }

  /** Waits for a slow reader, as the command itself would have had to. */
  @Override
  public void close() {
    if (relay.isEmpty()) {
      return;
    }
    try (OutputRelay open = relay.get()) {
      open.awaitPassedOn(waitForReader);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
