package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputException;
import io.agentsync.cli.render.GatherReport;
import io.agentsync.model.text.ShellWord;
import java.util.List;

/** Prints the outcome of a gather for {@code gather} and {@code wait}. */
final class GatherOutput {

  private GatherOutput() {}

  /** Prints the outcome, and returns the exit code. If that fails, says how to get it again. */
  static ExitCode print(Invocation call, GatherReport report) {
    String again = howToGetResults(call, report.outcome().syncId());
    call.requireReader();
    try {
      call.print(report, false);
    } catch (CommandException e) {
      throw new CommandException(e.code(), "%s. %s".formatted(e.getMessage(), again));
    } catch (OutputException e) {
      String line = "cannot write the output: %s. %s".formatted(e.reason(), again);
      if (!e.readerGone()) {
        throw new CommandException(ExitCode.STORE, line);
      }
      // As with sync, a closed pipe does not change the exit code.
      call.printError(line);
    }
    report.warnings().forEach(warning -> call.printTrouble(List.of("warning: " + warning)));
    call.printTrouble(report.trouble());
    if (report.outcome().success()) {
      return ExitCode.DONE;
    }
    return report.outcome().open() ? ExitCode.OPEN : ExitCode.FINDINGS;
  }

  static String howToGetResults(Invocation call, String id) {
    String run = call.run().map(name -> " --run " + ShellWord.of(name)).orElse("");
    return call.inCommands(
        "To get the results, run `sync-diag wait %s%s`.".formatted(ShellWord.of(id), run));
  }
}
