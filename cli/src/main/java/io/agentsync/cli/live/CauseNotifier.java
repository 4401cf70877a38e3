package io.agentsync.cli.live;

import io.agentsync.cli.live.NewProblems.Notification;
import io.agentsync.cli.monitor.PollResult;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.internal.alert.CheckResult;
import io.agentsync.internal.machine.UserShell;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Durations;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs a command for each new problem that the health check finds, until it has succeeded once or
 * the problem is over. Not thread-safe.
 */
public final class CauseNotifier {

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);
  private static final UserShell SHELL = UserShell.ofPlatform();

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

  /** A problem for which the command has yet to succeed, and the pause after its next failure. */
  private record Pending(Notification notification, Instant noticed, Instant due, Duration pause) {}

  private final Deque<Pending> pending = new ArrayDeque<>();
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

  /**
   * Takes the verdict of a poll, and runs the command for each problem that is new or due again.
   */
  void check(CheckResult check) {
    send(problems.check(check), check.now());
  }

  /** Does the same for a poll that could not read the store. */
  void failed(PollResult.Failure failure) {
    send(problems.failed(failure.problem(), failure.at()), failure.at());
  }

  private void send(List<Notification> news, Instant now) {
    pending.removeIf(it -> !problems.lasts(it.notification(), it.noticed(), now));
    news.forEach(it -> pending.add(new Pending(it, now, now, FIRST_PAUSE)));
    for (int left = pending.size(); left > 0; left--) {
      Pending next = pending.remove();
      if (next.due().isAfter(now)) {
        pending.add(next);
      } else {
        run(next.notification()).ifPresent(failure -> retryLater(next, failure, now));
      }
    }
  }

  private void retryLater(Pending failed, String failure, Instant now) {
    failures.accept(
        "%s. It will be tried again in %s, unless the problem is over."
            .formatted(failure, Durations.format(failed.pause())));
    Duration longer = Collections.min(List.of(failed.pause().multipliedBy(2), LONGEST_PAUSE));
    pending.add(
        new Pending(failed.notification(), failed.noticed(), now.plus(failed.pause()), longer));
  }

  /** Runs the command, and returns how it has failed, if it has. */
  private Optional<String> run(Notification found) {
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
        return Optional.of("the --notify command was killed because it ran for more than 30s");
      } else if (process.exitValue() != 0) {
        return Optional.of("the --notify command failed with exit code " + process.exitValue());
      }
    } catch (IOException e) {
      return Optional.of("cannot start the --notify command: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  /** Copies the output to stderr, because cmd.exe cannot redirect itself as sh does. */
  private void forwardOutput(Process process) {
    OutputStream to =
        quiet ? OutputStream.nullOutputStream() : new FileOutputStream(FileDescriptor.err);
    Thread.ofPlatform()
        .daemon()
        .name("sync-diag-notify")
        .start(() -> {
          try (InputStream from = process.getInputStream()) {
            from.transferTo(to);
          } catch (IOException e) {
            // There is no other stream to report this to.
          }
        });
  }
}
