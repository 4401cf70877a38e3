package io.agentsync.internal.registry;

import io.agentsync.model.ErrorDetail;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The exception with which an agent's block ended.
 *
 * @param error the exception's class and message
 * @param run the run in which the block ran, if any
 * @param passedOn the sync point at which the agent's own wait failed, if the exception says so
 * @param ofCommand whether the error says how a process has exited, and is no exception
 */
public record AgentFailure(
    String error,
    Optional<String> run,
    Optional<String> passedOn,
    ErrorDetail detail,
    boolean ofCommand) {
  private static final String EXIT_CODE = "exit code ";
  private static final Pattern EXIT_ACTION = Pattern.compile(EXIT_CODE + "(\\d{1,15})");

  public AgentFailure(
      String error, Optional<String> run, Optional<String> passedOn, ErrorDetail detail) {
    this(error, run, passedOn, detail, false);
  }

  public AgentFailure(String error, Optional<String> run, Optional<String> passedOn) {
    this(error, run, passedOn, ErrorDetail.NONE);
  }

  /** Returns the last action of an agent whose command has failed. */
  public static String exitAction(int code) {
    return EXIT_CODE + code;
  }

  /** Reads the exit code from such an action, which is the only place where it is stored. */
  public static Optional<Long> exitCode(String action) {
    Matcher exit = EXIT_ACTION.matcher(action);
    return exit.matches() ? Optional.of(Long.parseLong(exit.group(1))) : Optional.empty();
  }
}
