package io.agentsync.cli.command.agent;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputException;
import io.agentsync.cli.render.FanoutReport;
import io.agentsync.cli.text.Pieces;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Prints and saves the results of {@code fanout}. */
final class FanoutOutput {

  private final Invocation call;
  private final String id;
  private final List<FanoutInput> inputs;
  private final Optional<ResultsDirectory> directory;

  FanoutOutput(
      Invocation call, String id, List<FanoutInput> inputs, Optional<ResultsDirectory> directory) {
    this.call = call;
    this.id = id;
    this.inputs = inputs;
    this.directory = directory;
  }

  /** Returns whether each result is to be passed to {@link #stream} as it arrives. */
  boolean streams() {
    return GatherOutput.streams(call);
  }

  /** Prints one result. Without a reader, the batch stops, and stays open as a gather would. */
  void stream(FanoutReport.Input input, Object result) {
    if (!write(() -> call.answers().print(input.line(id, Optional.of(result))))) {
      throw new CommandException(
          ExitCode.OPEN,
          "%s was stopped, because its output was closed. To continue, run the same command again."
              .formatted(id));
    }
  }

  /** Saves and prints the results of a batch that has ended. */
  void print(FanoutReport report) {
    Optional<List<String>> files = directory.map(it -> save(it, report));
    // A closed pipe does not change the exit code.
    write(() -> printResults(report, files));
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

  private void printResults(FanoutReport report, Optional<List<String>> files) {
    boolean success = report.gather().outcome().success();
    if (GatherOutput.streams(call)) {
      call.answers().print(report.outcomeLine());
    } else if (!call.forPeople()) {
      call.answers().print(report.forPrograms());
    } else if (success && files.isEmpty()) {
      call.answers().writeResults(report.results());
    } else if (success && !call.quiet()) {
      call.answers().writeResults(Pieces.ofLines(files.get()));
    }
  }

  /** Returns the files in the order of the inputs. */
  private List<String> save(ResultsDirectory directory, FanoutReport report) {
    int prefix = commonDirectory().length();
    Map<String, String> names = new LinkedHashMap<>();
    report.inputs().forEach(it -> names.put(it.worker(), it.text().substring(prefix)));
    Map<String, String> files = directory.save(report.gather(), names);
    return names.keySet().stream().filter(files::containsKey).map(files::get).toList();
  }

  /** Returns the directory that all input files are in, which their results' names leave out. */
  private String commonDirectory() {
    if (inputs.isEmpty() || !(inputs.get(0) instanceof FanoutInput.InFile)) {
      return "";
    }
    String common = inputs.get(0).text();
    common = common.substring(0, common.lastIndexOf('/') + 1);
    for (FanoutInput input : inputs) {
      while (!input.text().startsWith(common)) {
        common = common.substring(0, common.lastIndexOf('/', common.length() - 2) + 1);
      }
    }
    return common;
  }
}
