package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputException;
import io.agentsync.cli.render.agent.FanoutReport;
import io.agentsync.cli.text.Pieces;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Prints and saves the results of {@code fanout}. */
final class FanoutOutput {

  private final Invocation call;
  private final String id;
  private final OptionalInt firstBlank;
  private final Optional<BatchFiles> destination;

  /**
   * Checks where the results are to go, and writes nothing.
   *
   * @throws CommandException if they cannot go there
   */
  FanoutOutput(
      Invocation call,
      String id,
      List<FanoutInput> inputs,
      OptionalInt firstBlank,
      Optional<Path> resultsDir,
      String placeholder) {
    this.call = call;
    this.id = id;
    this.firstBlank = firstBlank;
    Path template = call.outfile().filter(it -> it.toString().contains(placeholder)).orElse(null);
    if (template == null) {
      destination =
          resultsDir.map(it -> new BatchFiles.InDirectory(new ResultsDirectory(call, it), inputs));
    } else if (resultsDir.isEmpty()) {
      call.bypassOutfile();
      destination =
          Optional.of(new OutfileTemplate(call, template.toString(), placeholder, inputs));
    } else {
      throw CommandException.usage(
          "--outfile with %s conflicts with --results-dir; use one of them".formatted(placeholder));
    }
  }

  /** Creates the directory for the results, if there is one. */
  void open() {
    destination.ifPresent(BatchFiles::create);
  }

  /** Returns whether each result is to be passed to {@link #stream} as it arrives. */
  boolean streams() {
    return GatherOutput.streams(call);
  }

  /** Prints one result. Without a reader, the batch stops, and stays open as a gather would. */
  void stream(FanoutReport.Input input, int at, Object result) {
    if (!write(() -> call.answers().print(input.line(id, at, Optional.of(result))))) {
      throw new CommandException(
          ExitCode.OPEN,
          "%s was stopped, because its output was closed. To continue, run the same command again."
              .formatted(id));
    }
  }

  /** Saves and prints the results of a batch that has ended. */
  void print(FanoutReport report, boolean newWork) {
    Optional<List<String>> files =
        destination.map(
            it -> SavedResults.noting(call, report.gather(), it.path(), () -> it.save(report)));
    // A closed pipe does not change the exit code.
    write(() -> printResults(report, files, newWork));
  }

  /** Writes output, and returns false if the reader has closed the pipe. */
  private boolean write(Runnable output) {
    call.answers().requireReader();
    try {
      output.run();
      return true;
    } catch (OutputException e) {
      if (e.readerGone()) {
        return false;
      }
      throw new CommandException(
          ExitCode.STORE,
          "cannot write the output: %s. The results are stored; to get them, run the same command again."
              .formatted(e.reason()));
    }
  }

  private void noteMismatch(String why) {
    call.messages()
        .printNote(
            "sync-diag: the output's lines do not match the inputs, because %s. To pair each result with its input, use -o jsonl."
                .formatted(why));
  }

  private void printResults(FanoutReport report, Optional<List<String>> files, boolean newWork) {
    boolean success = report.gather().outcome().success();
    if (GatherOutput.streams(call)) {
      call.answers().print(report.outcomeLine());
    } else if (!call.forPeople()) {
      call.answers().print(report.forPrograms());
    } else if (success && files.isEmpty()) {
      LinePairing pairing = new LinePairing(report);
      call.answers().writeResults(pairing.results());
      if (newWork && !call.isInQuietResume()) {
        pairing.mismatch(firstBlank).ifPresent(this::noteMismatch);
      }
    } else if (success && !call.quiet()) {
      call.answers().writeResults(Pieces.ofLines(files.get()));
    }
  }
}
