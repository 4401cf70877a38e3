package io.agentsync.cli.live;

import io.agentsync.admin.Reports;
import io.agentsync.cli.live.NewProblems.Notice;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.internal.machine.UserShell;
import io.agentsync.model.CauseKind;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a command once for each new problem that the health check finds. Not thread-safe. */
public final class CauseNotifier {

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
  private static final UserShell SHELL = UserShell.ofPlatform();

  private final String command;
  private final String store;
  private final boolean quiet;
  private final Consumer<String> failures;
  private final NewProblems problems = new NewProblems();

  /**
   * Creates a notifier.
   *
   * @param command the command for the {@link UserShell}
   * @param quiet whether the output of the command is dropped; otherwise it goes to stderr
   * @param failures receives what went wrong with the command
   */
  public CauseNotifier(String command, String store, boolean quiet, Consumer<String> failures) {
    this.command = command;
    this.store = store;
    this.quiet = quiet;
    this.failures = failures;
  }

  /** Checks the store, and runs the command for each problem that is new. */
  void check(Reports reports, Instant now) {
    problems.check(reports, now).forEach(this::run);
  }

  /** Runs the command if the store has just become unreadable. */
  void failed(PollResult.Failure failure) {
    problems.failed(failure.problem(), failure.at()).forEach(this::run);
  }

  private void run(Notice found) {
    ProcessBuilder shell =
        new ProcessBuilder(
            SHELL.running(SHELL == UserShell.POSIX ? "exec >&2; " + command : command));
    Map<String, String> environment = shell.environment();
    UserEnvironment.restore(environment);
    environment.put("AGENT_SYNC_STORE", store);
    ScopeOption.export(found.scope(), environment);
    environment.put("CAUSE", SHELL.inert(found.message()));
    environment.put("CAUSE_KIND", found.kind().map(CauseKind::name).orElse(""));
    environment.put("CAUSE_AGENTS", String.join(" ", found.agents()));
    environment.put("CAUSE_SYNC_POINTS", String.join(" ", found.syncIds()));
    environment.put("CAUSE_REMEDY", SHELL.inert(found.remedy()));
    shell.redirectInput(Redirect.from(Redirect.DISCARD.file()));
    shell.redirectError(quiet ? Redirect.DISCARD : Redirect.INHERIT);
    try {
      Process process = shell.start();
      if (SHELL == UserShell.CMD) {
        forwardOutput(process);
      }
      if (!process.waitFor(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly();
        failures.accept("the --notify command was killed because it ran for more than 30s");
      } else if (process.exitValue() != 0) {
        failures.accept("the --notify command failed with exit code " + process.exitValue());
      }
    } catch (IOException e) {
      failures.accept("cannot start the --notify command: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Copies the output to stderr, because cmd.exe cannot redirect itself as sh does. */
  private void forwardOutput(Process process) {
    OutputStream to =
        quiet ? OutputStream.nullOutputStream() : new FileOutputStream(FileDescriptor.err);
    Thread copier =
        new Thread(
            () -> {
              try (InputStream from = process.getInputStream()) {
                from.transferTo(to);
              } catch (IOException e) {
                // There is no other stream to report this to.
              }
            },
            "sync-diag-notify");
    copier.setDaemon(true);
    copier.start();
  }
}
