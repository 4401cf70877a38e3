package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Format;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.cli.origin.CallLine;
import io.agentsync.cli.origin.OnChange;
import io.agentsync.cli.origin.Stage;
import io.agentsync.cli.origin.StageOrigins;
import io.agentsync.internal.command.CommandBatch;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Names;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a command for each line or file, and prints the stored results in order. */
@Command(
    name = "fanout",
    aliases = "--fanout",
    description = "Run a command for each line or file, and store each result.",
    footer =
        """
        Requires --job or $$AGENT_SYNC_JOB. The inputs are the lines of standard input, or the files
        after --files. Each {} in the command is replaced by the input. Without {}, a line becomes the
        last argument. A file is also the command's standard input, unless you add --no-stdin.

        No shell is involved. If you need one, pass the input as an argument, and never inside the
        script: `sh -c 'pdftotext "$1" - | llm' sh {}`

        Unlike the command of `exec`, these commands inherit no file descriptors such as `3<file` or
        `<(...)`. Give them a file's path instead.

        A result is what the command prints, as for `step`. If the batch succeeds, `fanout` prints all
        results in the order of the inputs. Otherwise, it prints none, lists the failures, and exits
        with 1. The commands' standard error is passed on in whole lines. With -o jsonl, the results are
        printed as they arrive, and each line has the position of its input.

        With {} in --outfile, as in --outfile 'de/{}', each result is written to its own path, even if
        the batch fails, and a batch that succeeds prints the paths. Directories are created, and nothing is
        deleted. A file that you have edited stays until its result changes. It is then renamed to
        NAME.bak, like any file that `fanout` did not write.

        To continue after a failure, Ctrl-C or a crash, run the same command again. It needs no
        `resume`. Only new, changed and failed inputs run. An input is recognized by its final arguments
        and by the contents of its files, as with --files or `cat {}.txt`. If another file that the
        command mentions has changed, such as your script, the batch stops with exit code 2, and prints
        the line with --changed keep or --changed repeat. It also stops at its end if you have saved
        such a file meanwhile. The batch's own output does not count. It does not notice a change to a
        file that the command finds by itself, or to the environment of another run.

        If two copies run at the same time, the second waits and shares the first one's outcome. Other
        subcommands show the batch as a gather with one worker for each input.
        """)
public final class FanoutCommand extends Subcommand<Integer> {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);

  @Spec CommandSpec spec = CommandSpec.create();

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
      description =
          "Use the files that follow, up to --, as the inputs. With --files -, read their names from standard input.")
  boolean fromFiles;

  /** The words after {@code --files}, which may look like options. */
  @Option(names = "--file", hidden = true)
  List<String> files = List.of();

  @Option(
      names = "--no-stdin",
      description =
          "Do not pass each file as standard input. Use this if the command opens the file itself.")
  boolean withoutStdin;

  @Option(
      names = "--stdin",
      description = "Confirm that each file is also standard input, which is the default.")
  boolean withStdin;

  @Option(
      names = "-I",
      paramLabel = "STRING",
      description = "Replace STRING with the input, instead of {}.")
  Optional<String> placeholder = Optional.empty();

  @Option(
      names = "--dry-run",
      description = "Only print the commands that would run, and say how many results are stored.")
  boolean dryRun;

  @Option(
      names = {"-0", "--null"},
      description = "The inputs end in NUL instead of a line break, as with `find -print0`.")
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
          "Write each result to DIR/INPUT.txt, and print the paths instead of the results. This job's outdated results are deleted, and another job's are moved to DIR/.agent-sync-backups, unless there are no inputs. Other files are kept as with --outfile, but their backups go there too.")
  Optional<Path> resultsDir = Optional.empty();

  @Option(
      names = OnChange.OPTION,
      paramLabel = OnChange.LABEL,
      completionCandidates = OnChange.Candidates.class,
      description =
          OnChange.HELP
              + " `keep-all` is like `keep`, but also accepts the results of the previous command, as after a change of port.")
  List<String> changed = List.of();

  public FanoutCommand(Invocation call) {
    super(call);
  }

  @Override
  public Integer call() throws InterruptedException {
    call.jobFor("fanout");
    Names.require("fan-out ID", id);
    TypedArguments.refuseLost(command);
    Duration limit = InternalModel.requireTimeout(timeout.orElse(DEFAULT_TIMEOUT));
    if (atATime < 1) {
      throw CommandException.usage("-P must be 1 or more, but is " + atATime);
    }
    requireConsistentOptions();
    OnChange onChange = OnChange.of(call, changed, command, true);
    InputLines.Rows rows = rows();
    List<FanoutInput> inputs = inputs(rows.texts());
    if (atLeast.filter(least -> least < 1 || least > inputs.size()).isPresent()) {
      throw CommandException.usage(
          "--at-least %d is not possible with %s"
              .formatted(atLeast.get(), Phrases.count(inputs.size(), "input")));
    }
    FanoutOutput output =
        new FanoutOutput(call, id, inputs, rows.firstBlank(), resultsDir, template().placeholder());
    FanoutRun.Settings settings =
        new FanoutRun.Settings(id, atATime, limit, atLeast, failFast, template(), notes(inputs));
    StageOrigins origins =
        new StageOrigins(call, stage(inputs), onChange, CallLine.of(call, spec), SavedResults::in);
    try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      if (dryRun) {
        // The file is for the results, which a preview must not replace.
        call.bypassOutfile();
        new FanoutPreview(call, settings, inputs, origins).print();
        return ExitCode.DONE.code();
      }
      return new FanoutRun(call, synchronizer, settings, inputs, output, origins).run();
    }
  }

  private Stage stage(List<FanoutInput> inputs) {
    CommandTemplate template = template();
    List<String> words = new ArrayList<>(command);
    if (!fromFiles && !template.hasPlaceholder()) {
      words.add(template.placeholder());
    }
    return new Stage.Batch(
        id,
        words,
        template.placeholder(),
        inputs.stream()
            .map(it ->
                new Stage.Input(
                    it.text(),
                    it instanceof FanoutInput.InFile file
                        ? Optional.of(file.file().digest())
                        : Optional.empty()))
            .toList());
  }

  private CommandTemplate template() {
    return new CommandTemplate(command, placeholder.orElse(CommandTemplate.DEFAULT_PLACEHOLDER));
  }

  private void requireConsistentOptions() {
    if (!fromFiles && !files.isEmpty()) {
      throw CommandException.usage("fanout has no option --file; use --files");
    }
    if (fromFiles && separatedByNul && !readsFileNames()) {
      throw CommandException.usage(
          "-0 conflicts with the files after --files; to read their names from standard input, use --files -");
    }
    if (files.size() > 1 && files.contains("-") && !hasFileNamedDash()) {
      throw CommandException.usage(
          "--files - reads all names from standard input, so no other file can follow --files");
    }
    if (withStdin && withoutStdin) {
      throw CommandException.usage("--stdin conflicts with --no-stdin; use one of them");
    }
    if (withStdin && !fromFiles) {
      throw CommandException.usage(
          "--stdin needs --files; without that, each line is passed as an argument");
    }
    if (placeholder.filter(String::isEmpty).isPresent()) {
      throw CommandException.usage("-I needs a text that is not empty, such as -I @@");
    }
    requireUsablePaths();
    if (dryRun && !call.forPeople() && call.format() != Format.PLAIN) {
      throw CommandException.usage("--dry-run prints shell commands; remove -o or --json");
    }
  }

  /** A placeholder that is not replaced would silently become part of a file's name. */
  private void requireUsablePaths() {
    String own = template().placeholder();
    String file = call.outfile().map(Path::toString).orElse("");
    String directory = resultsDir.map(Path::toString).orElse("");
    boolean confirmed = placeholder.isPresent() && file.contains(own);
    String stray = confirmed ? null : template().otherPlaceholderIn(file).orElse(null);
    if (stray != null) {
      throw CommandException.usage(
          "fanout replaces only %s, and not the %s in --outfile. For a file for each input, use --outfile %s. No command was run."
              .formatted(own, stray, ShellWord.of(template().withOwnPlaceholder(file))));
    }
    if (template().otherPlaceholderIn(directory).isPresent()
        || directory.contains(CommandTemplate.DEFAULT_PLACEHOLDER)) {
      throw CommandException.usage(
          "--results-dir takes no placeholder. For a path for each input, use --outfile %s. No command was run."
              .formatted(ShellWord.of(template().withOwnPlaceholder(directory))));
    }
  }

  private boolean readsFileNames() {
    return files.equals(List.of("-")) && (separatedByNul || !hasFileNamedDash());
  }

  /** A pattern such as {@code *} may have matched such a file. */
  private boolean hasFileNamedDash() {
    return Files.isRegularFile(call.directory().resolve("-"));
  }

  /** Returns one line for each likely mistake in the command line. */
  private List<String> notes(List<FanoutInput> inputs) {
    if (inputs.isEmpty()) {
      return fromFiles && files.isEmpty()
          ? List.of(
              "sync-diag: no file follows --files. To read the names from standard input, use --files -")
          : List.of();
    }
    CommandTemplate template = template();
    List<String> notes = new ArrayList<>();
    if (fromFiles && template.hasPlaceholder() && !withStdin && !withoutStdin) {
      notes.add(
          "sync-diag: each file is also the command's standard input. If the command opens it by name, add --no-stdin, which does not reuse the results made without it. Otherwise, add --stdin to confirm.");
    }
    if (placeholder.isEmpty() && template.hasPlaceholderInText()) {
      notes.add(
          "sync-diag: {} is also replaced inside a longer argument. To keep it there, choose another placeholder with -I, or confirm with -I {}.");
    }
    if (placeholder.isEmpty()) {
      template
          .syntaxOfParallel()
          .map(
              "sync-diag: fanout replaces only {}, so every command gets %s as it is. To confirm that, add -I {}."
                  ::formatted)
          .ifPresent(notes::add);
    }
    return notes;
  }

  private InputLines.Rows rows() {
    return fromFiles && !readsFileNames()
        ? new InputLines.Rows(files, OptionalInt.empty())
        : InputLines.read(call, separatedByNul, CommandBatch.MOST_INPUTS);
  }

  private List<FanoutInput> inputs(List<String> texts) {
    if (texts.size() > CommandBatch.MOST_INPUTS) {
      throw CommandException.usage(
          "there are more than %d inputs, which is the limit; split them into batches with different IDs. No command was run."
              .formatted(CommandBatch.MOST_INPUTS));
    }
    CommandTemplate template = template();
    if (!fromFiles) {
      return texts.stream().<FanoutInput>map(text -> new FanoutInput.Line(text, template)).toList();
    }
    // The command may name a single file itself. Appending the name would change its identity.
    if (withoutStdin && !template.hasPlaceholder() && texts.stream().distinct().count() > 1) {
      throw CommandException.usage(
          "with --no-stdin, the command gets a file only through %1$s. Put %1$s where it expects the file's name, as in: %2$s. No command was run."
              .formatted(
                  template.placeholder(),
                  ShellWord.of(command.get(0)) + " " + ShellWord.of(template.placeholder())));
    }
    return FanoutInput.InFile.readAll(texts, template, call, !withoutStdin);
  }
}
