package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.CommandBatch;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.model.Names;
import io.agentsync.model.Timeouts;
import io.agentsync.model.text.Phrases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command for each line or file, and prints the stored results in order. */
@Command(
    name = "fanout",
    aliases = "--fanout",
    description = "Run a command for each line or file, and store each result.",
    footer =
        """
        Requires --job or $$AGENT_SYNC_JOB. The inputs are the lines of standard input, or the files
        after --files. Each {} in the command is replaced by the input. Without {}, a line becomes the
        last argument. A file is also the command's standard input.

        No shell is involved. If you need one, pass the input as an argument, and never inside the
        script: sh -c 'pdftotext "$1" - | llm' sh {}

        Unlike the command of `exec`, these commands inherit no file descriptors such as 3<file or
        <(...). Give them a file's path instead.

        A result is what the command prints, as for `step`. If the batch succeeds, `fanout` prints all
        results in the order of the inputs. Otherwise, it prints none, lists the failures, and exits
        with 1. The commands' standard error is passed on in whole lines.

        To continue after a failure, Ctrl-C or a crash, run the same command again. It needs no
        `resume`. Only new, changed and failed inputs run. An input is recognized by its final arguments
        and, with --files, by the file's contents. A changed script or environment is not noticed.

        If two copies run at the same time, the second waits and shares the first one's outcome. Other
        subcommands show the batch as a gather with one worker for each input.
        """)
public final class FanoutCommand extends Subcommand<Integer> {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);

  @Parameters(index = "0", paramLabel = "ID", description = "Name of the batch within its job.")
  String id = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description =
          "Program to run, and its arguments. Any options after the program are passed to it.")
  List<String> command = List.of();

  @Option(
      names = "--files",
      description = "Use the files that follow, up to --, instead of standard input.")
  boolean fromFiles;

  /** The words after {@code --files}, which may look like options. */
  @Option(names = "--file", hidden = true)
  List<String> files = List.of();

  @Option(
      names = {"-0", "--null"},
      description = "The inputs end in NUL instead of a line break, as with find -print0.")
  boolean separatedByNul;

  @Option(
      names = {"-P", "--at-a-time"},
      paramLabel = "N",
      description = "How many commands run at the same time (default: 4).")
  int atATime = 4;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "How long each command may take, from its own start (default: 30m).")
  Optional<Duration> timeout = Optional.empty();

  @Option(
      names = "--at-least",
      paramLabel = "N",
      description =
          "Succeed, and print the results that there are, if at least N inputs have succeeded.")
  Optional<Integer> atLeast = Optional.empty();

  @Option(
      names = "--fail-fast",
      description =
          "Start no more commands once the batch can no longer succeed. Running ones finish, and their results are stored.")
  boolean failFast;

  @Option(
      names = "--results-dir",
      paramLabel = "DIR",
      description =
          "Write each result to DIR/INPUT.txt, and print the paths instead of the results. Outdated results are deleted. Any other file that is in the way is renamed to NAME.bak.")
  Optional<Path> resultsDir = Optional.empty();

  public FanoutCommand(Invocation call) {
    super(call);
  }

  @Override
  public Integer call() throws InterruptedException {
    call.jobFor("fanout");
    Names.require("fan-out ID", id);
    TypedArguments.refuseLost(command);
    Duration limit = Timeouts.require(timeout.orElse(DEFAULT_TIMEOUT));
    if (atATime < 1) {
      throw CommandException.usage("-P must be 1 or more, but is " + atATime);
    }
    List<FanoutInput> inputs = inputs();
    if (atLeast.filter(least -> least < 1 || least > inputs.size()).isPresent()) {
      throw CommandException.usage(
          "--at-least %d is not possible with %s"
              .formatted(atLeast.get(), Phrases.count(inputs.size(), "input")));
    }
    Optional<ResultsDirectory> directory = resultsDir.map(it -> new ResultsDirectory(call, it));
    FanoutOutput output = new FanoutOutput(call, id, inputs, directory);
    FanoutRun.Settings settings =
        new FanoutRun.Settings(id, atATime, limit, atLeast, failFast, template());
    try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      return new FanoutRun(call, synchronizer, settings, inputs, output).run();
    }
  }

  private CommandTemplate template() {
    return new CommandTemplate(command, CommandTemplate.DEFAULT_PLACEHOLDER);
  }

  private List<FanoutInput> inputs() {
    if (!fromFiles && !files.isEmpty()) {
      throw CommandException.usage("fanout has no option --file; use --files");
    }
    if (fromFiles && separatedByNul) {
      throw CommandException.usage(
          "-0 conflicts with --files; either pipe the inputs in, or name the files");
    }
    List<String> texts =
        fromFiles ? files : InputLines.read(call, separatedByNul, CommandBatch.MOST_INPUTS);
    if (texts.size() > CommandBatch.MOST_INPUTS) {
      throw CommandException.usage(
          "there are more than %d inputs, which is the limit; split them into batches with different IDs. No command was run."
              .formatted(CommandBatch.MOST_INPUTS));
    }
    return texts.stream()
        .<FanoutInput>map(
            text ->
                fromFiles
                    ? FanoutInput.InFile.read(text, template(), call.directory(), true)
                    : new FanoutInput.Line(text, template()))
        .toList();
  }
}
