package io.agentsync.cli.live;

import io.agentsync.admin.NewCauses;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.model.Cause;
import io.agentsync.model.Remedy;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a command once for each new cause that needs attention. Not thread-safe. */
public final class CauseNotifier {

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);

  private final String command;
  private final String store;
  private final boolean quiet;
  private final Consumer<String> failures;
  private final NewCauses causes = new NewCauses();

  /**
   * Creates a notifier.
   *
   * @param command the command for {@code sh}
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
    causes.among(snapshot.survey().causes(), snapshot.at()).forEach(this::run);
  }

  private void run(Cause cause) {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", "exec >&2; " + command);
    Map<String, String> environment = shell.environment();
    UserEnvironment.restore(environment);
    environment.put("AGENT_SYNC_STORE", store);
    environment.remove("AGENT_SYNC_RUN");
    cause.run().ifPresent(run -> environment.put("AGENT_SYNC_RUN", run));
    environment.put("CAUSE", cause.message());
    environment.put("CAUSE_KIND", cause.kind().name());
    environment.put("CAUSE_AGENTS", String.join(" ", cause.agents()));
    environment.put("CAUSE_SYNC_POINTS", String.join(" ", cause.syncIds()));
    environment.put("CAUSE_REMEDY", cause.fix().map(Remedy::line).orElse(""));
    shell.redirectInput(Redirect.from(new File("/dev/null")));
    shell.redirectError(quiet ? Redirect.DISCARD : Redirect.INHERIT);
    try {
      Process process = shell.start();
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
}
