package io.agentsync.cli.invocation;

import io.agentsync.model.text.Text;

/** Ends the tool with a message for people and an exit code for scripts. */
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode code;
  private final transient Text advice;

  public CommandException(ExitCode code, String line) {
    this(code, line, Text.EMPTY);
  }

  /** Creates an exception whose line is followed by advice, which may contain a user's text. */
  public CommandException(ExitCode code, String line, Text advice) {
    super(line);
    this.code = code;
    this.advice = advice;
  }

  public Text advice() {
    return advice;
  }

  /** Returns an exception for an invalid command line. */
  public static CommandException usage(String line) {
    return new CommandException(ExitCode.USAGE, line);
  }

  /** Returns the exit code. */
  public ExitCode code() {
    return code;
  }
}
