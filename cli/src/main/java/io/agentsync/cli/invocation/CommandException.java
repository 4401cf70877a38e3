package io.agentsync.cli.invocation;

import io.agentsync.model.text.Text;
import java.util.List;

/** Ends the tool with a message for people and an exit code for scripts. */
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitCode code;
  private final transient Text advice;
  private final transient List<Text> below;

  public CommandException(ExitCode code, String line) {
    this(code, line, Text.EMPTY);
  }

  /** Creates an exception whose line is followed by advice, which may contain a user's text. */
  public CommandException(ExitCode code, String line, Text advice) {
    this(code, line, advice, List.of());
  }

  private CommandException(ExitCode code, String line, Text advice, List<Text> below) {
    super(line);
    this.code = code;
    this.advice = advice;
    this.below = below;
  }

  /** Returns the lines that follow the message. */
  public List<Text> below() {
    return below;
  }

  public Text advice() {
    return advice;
  }

  /** Returns an exception for an invalid command line. */
  public static CommandException usage(String line) {
    return new CommandException(ExitCode.USAGE, line);
  }

  /** Like the other form, with lines that follow the message, such as a command to copy. */
  public static CommandException usage(String line, List<Text> below) {
    return new CommandException(ExitCode.USAGE, line, Text.EMPTY, below);
  }

  /** Returns the exit code. */
  public ExitCode code() {
    return code;
  }
}
