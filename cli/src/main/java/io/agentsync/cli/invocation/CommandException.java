package io.agentsync.cli.invocation;

/** Ends the tool with a message for people and an exit code for scripts. */
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode code;

  public CommandException(ExitCode code, String line) {
    super(line);
    this.code = code;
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
