package io.agentsync.cli.runner;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.StopWatcher;
import io.agentsync.model.report.UnusableOutput;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the commands of {@code phases} with a {@link BatchRunner}, one at a time, on the thread that
 * has created it. That thread is interrupted after a signal, or if its job is canceled. Create it
 * only while this process holds the member's name.
 */
public final class MemberRunner implements AutoCloseable {

  /** A member has no time limit, so a command that prints without end has to be stopped. */
  private static final BatchRunner.Limits LIMITS =
      new BatchRunner.Limits(Duration.ofNanos(Long.MAX_VALUE), TextSource.LONGEST, true);

  /** The exit code of a condition that is false. */
  private static final int FALSE = 1;

  private static final String MEMBERS = "AGENT_SYNC_MEMBERS";

  /** Linux starts no program with a longer variable. Its name, "=" and a final NUL count too. */
  private static final int LONGEST_MEMBERS = 128 * 1024 - MEMBERS.length() - 2;

  /**
   * What a command is told.
   *
   * @param results the team's latest payloads, as JSON
   */
  public record Turn(String phase, long round, Set<String> members, String results) {}

  private final String agent;
  private final LeftoverCommands leftovers;
  private final PrivateDirectory directory;
  private final BatchRunner runner;
  private final Optional<StopWatcher> watcher;
  private final GuestDeparture departure;
  private boolean first = true;

  /**
   * Stops the command that a killed predecessor has left, and begins to handle signals.
   *
   * @throws CommandException if no command could be run
   */
  public MemberRunner(Invocation call, String agent) throws InterruptedException {
    this.agent = agent;
    this.leftovers = new LeftoverCommands(call, agent);
    this.directory = leftovers.takeOver();
    this.runner = new BatchRunner(call, call.admin(), LIMITS, directory);
    this.departure = new GuestDeparture(call, agent, runner.signals());
    Thread member = Thread.currentThread();
    this.watcher =
        call.scope()
            .job()
            .map(any -> call.admin().job().watch(Optional.empty(), stop -> member.interrupt()));
  }

  /** Makes the first SIGTERM a request to leave. */
  public void actAsGuest() {
    runner.signals().divertFirstTerm(departure::request);
  }

  public GuestDeparture departure() {
    return departure;
  }

  /** Runs a shell command, and returns whether it has succeeded. */
  public boolean test(String condition, Turn turn) throws CommandFailure, InterruptedException {
    try {
      var _ = run(List.of("/bin/sh", "-c", condition), turn, false);
      return true;
    } catch (CommandFailure e) {
      if (e.failure().exitCode().isEmpty()) {
        String why = "its --until could not be checked, because " + e.getMessage();
        throw failure(ExitCode.FINDINGS.code(), why, why, "");
      }
      int code = e.failure().exitCode().orElseThrow();
      if (code == FALSE) {
        return false;
      }
      String what = "its --until " + e.getMessage();
      String line = what + e.detail().errorLine().map(": "::concat).orElse("");
      throw failure(
          code, what + "; it must exit with 0 or 1", line, e.detail().stderr().orElse(""));
    }
  }

  /** Runs the member's command, and returns what it has printed, if that is captured. */
  public String work(List<String> command, Turn turn, boolean capture)
      throws CommandFailure, InterruptedException {
    try {
      return run(command, turn, capture);
    } catch (CommandFailure e) {
      if (e.unusable().equals(Optional.of(UnusableOutput.TOO_LARGE))) {
        throw unusable(
            "its standard output is too large: a payload must fit into 256 KiB; write the data to a file, and print its path");
      }
      if (e.failure().exitCode().orElse(0) != 0) {
        throw e;
      }
      throw unusable(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the failure of a command whose output cannot be a payload. */
  public static CommandFailure unusable(String why) {
    return failure(ExitCode.USAGE.code(), why, why, "");
  }

  private static CommandFailure failure(int code, String message, String line, String stderr) {
    return new CommandFailure(
        WorkerFailure.exited(code, message),
        ErrorDetail.ofStderr(stderr, Optional.of(line)),
        Optional.empty());
  }

  private String run(List<String> words, Turn turn, boolean capture)
      throws CommandFailure, InterruptedException {
    if (first) {
      leftovers.stopAttemptsAt(turn);
      first = false;
    }
    Map<String, String> variables =
        Map.of(
            "AGENT_SYNC_PHASE", turn.phase(),
            "AGENT_SYNC_ROUND", Long.toString(turn.round()),
            "AGENT_SYNC_RESULTS", writeResults(turn.results()).toString());
    String members = String.join(",", turn.members());
    return (String)
        runner.run(
            new BatchRunner.Command(agent, agent, words, new File("/dev/null"), false),
            builder -> {
              builder.environment().putAll(variables);
              if (members.length() <= LONGEST_MEMBERS) {
                builder.environment().put(MEMBERS, members);
              } else {
                // A part of the list, or an enclosing team's, would divide the work wrongly.
                builder.environment().remove(MEMBERS);
              }
              leftovers.mark(turn, builder.environment());
              builder.redirectOutput(capture ? Redirect.PIPE : Redirect.INHERIT);
            },
            process -> leftovers.record(process, directory));
  }

  private Path writeResults(String json) {
    try {
      return directory.write("results.json", json);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.STORE,
          "cannot write the team's results to a temporary file: %s. Check that TMPDIR is writable and has enough room."
              .formatted(OutputFile.reason(e)));
    }
  }

  /** Stops whatever is left after a signal, and returns that signal, such as {@code INT}. */
  public Optional<String> finish() {
    watcher.ifPresent(StopWatcher::close);
    departure.end();
    return runner.finish();
  }

  @Override
  public void close() {
    runner.close();
  }
}
