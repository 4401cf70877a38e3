package io.agentsync.cli.live;

import io.agentsync.admin.NewCauses;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.internal.machine.UserShell;
import io.agentsync.model.Cause;
import io.agentsync.model.Remedy;
import io.agentsync.model.report.Explanation;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a command once for each new cause that needs attention. Not thread-safe. */
public final class CauseNotifier {

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
  private static final UserShell SHELL = UserShell.ofPlatform();

  private final String command;
  private final String store;
  private final boolean quiet;
  private final Consumer<String> failures;
  private final NewCauses causes = new NewCauses();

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

  /** Runs the command for each cause in the result that is new. */
  public void accept(PollResult result) {
    if (!(result instanceof PollResult.Snapshot snapshot)) {
      return;
    }
    causes.amongExplanations(snapshot.survey().explanations(), snapshot.at()).forEach(this::run);
  }

  private void run(Explanation found) {
    Cause cause = found.cause();
    ProcessBuilder shell =
        new ProcessBuilder(
            SHELL.running(SHELL == UserShell.POSIX ? "exec >&2; " + command : command));
    Map<String, String> environment = shell.environment();
    UserEnvironment.restore(environment);
    environment.put("AGENT_SYNC_STORE", store);
    ScopeOption.export(found.scope(), environment);
    environment.put("CAUSE", SHELL.inert(cause.message()));
    environment.put("CAUSE_KIND", cause.kind().name());
    environment.put("CAUSE_AGENTS", String.join(" ", cause.agents()));
    environment.put("CAUSE_SYNC_POINTS", String.join(" ", cause.syncIds()));
    environment.put(
        "CAUSE_REMEDY", SHELL.inert(found.fix().map(found::remedy).map(Remedy::line).orElse("")));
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
