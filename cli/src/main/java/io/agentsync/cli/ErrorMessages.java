package io.agentsync.cli;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Console;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.GlobalOptions;
import io.agentsync.cli.invocation.OutputException;
import io.agentsync.cli.render.stats.NagiosLine;
import io.agentsync.cli.text.TextEscaper;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.NotRequiredException;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.report.PlainAdvice;
import io.agentsync.model.text.Passwords;
import io.agentsync.model.text.Text;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Prints an error in one line, and returns its exit code.
 *
 * @param nagios whether the Nagios format was requested; Nagios reads errors from stdout
 */
record ErrorMessages(Console console, GlobalOptions options, boolean nagios, MisplacedUrls urls) {

  private static final Pattern FOR_NAGIOS =
      Pattern.compile("(?im)^(-[a-z]*o|--output)[=\n]?nagios$");

  /** Returns whether arguments request the Nagios format, even if they are otherwise invalid. */
  static boolean forNagios(List<String> arguments) {
    // What follows may belong to the command of exec or step.
    List<String> own =
        arguments.stream().takeWhile(argument -> !argument.matches("--|(--)?(exec|step)")).toList();
    return FOR_NAGIOS.matcher(String.join("\n", own)).find();
  }

  /**
   * Prints a failure.
   *
   * @throws OutOfMemoryError if that has caused the failure; {@link OutOfMemoryExit} reports it
   */
  int codeOf(Throwable failure) {
    OutOfMemoryError noMemory = OutOfMemoryExit.behind(failure);
    if (noMemory != null) {
      throw noMemory;
    }
    if (failure instanceof OutputException output) {
      return output.readerGone() && !nagios
          ? ExitCode.DONE.code()
          : print(ExitCode.STORE, "cannot write the output: " + output.reason());
    }
    printStack(failure);
    if (failure instanceof CommandException exception) {
      String message = String.valueOf(exception.getMessage());
      int code =
          message.isEmpty()
              ? exception.code().code()
              : print(exception.code(), message, exception.advice());
      exception.below().forEach(line -> console.printToStderr(Text.of("  ", line)));
      return code;
    }
    if (failure instanceof AgentSyncException known) {
      return print(code(known), String.valueOf(known.getMessage()));
    }
    return print(ExitCode.STORE, bug(failure));
  }

  /** Prints the failure of a background thread, which does not end the subcommand. */
  void printBug(Throwable failure) {
    printStack(failure);
    console.printToStderr("sync-diag: " + bug(failure));
  }

  private void printStack(Throwable failure) {
    if (options.verbose()) {
      Arrays.stream(failure.getStackTrace())
          .forEach(frame -> console.printToStderr("  at " + frame));
    }
  }

  private static String bug(Throwable failure) {
    return "internal error: "
        + failure
        + ". This is a bug. Please report it, and include the output of the same command with -v.";
  }

  private static ExitCode code(AgentSyncException failure) {
    if (failure instanceof NotRequiredException || failure instanceof UnknownSyncPointException) {
      return ExitCode.UNKNOWN;
    }
    if (failure instanceof InvalidRequestException) {
      return ExitCode.USAGE;
    }
    if (failure instanceof StoreBusyException) {
      return ExitCode.BUSY;
    }
    return failure instanceof StoreException ? ExitCode.STORE : ExitCode.FINDINGS;
  }

  int print(ExitCode code, String message) {
    return print(code, message, Text.EMPTY);
  }

  private int print(ExitCode code, String message, Text advice) {
    // A location that was not quoted, or lacks --store, is reported as a wrong argument.
    String safe = urls.keepOutOf(message);
    // A line break may be the very thing that is wrong with an argument, so it has to be visible.
    String line = code == ExitCode.USAGE ? TextEscaper.text(Passwords.mask(safe)) : safe;
    Text error = Text.of("sync-diag: ", PlainAdvice.of(line), advice);
    if (nagios) {
      NagiosLine unknown = NagiosLine.unknown(line);
      try {
        console.write(TextEscaper.message(unknown.text()) + "\n", StandardCharsets.UTF_8);
      } catch (OutputException e) {
        console.printToStderr(error);
      }
      return unknown.code();
    }
    console.printToStderr(error);
    return code.code();
  }
}
