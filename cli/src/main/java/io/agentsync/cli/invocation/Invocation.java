package io.agentsync.cli.invocation;

import io.agentsync.AgentSynchronizer;
import io.agentsync.RunName;
import io.agentsync.StoreLocation;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.cli.live.UserEnvironment;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.SyncReport;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.journal.DatabaseUrl;
import io.agentsync.journal.Location;
import io.agentsync.model.Cause;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.text.Passwords;
import io.agentsync.model.text.Scope;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of the tool: opens the store, and prints results in the requested format. */
public final class Invocation {

  /** The environment variable that gives a command its agent ID. */
  public static final String AGENT_VARIABLE = "AGENT_SYNC_AGENT";

  private final Console console;
  private final GlobalOptions options;
  private final AnswerWriter answers;

  /** The working directory of the shells that run the suggested commands. */
  private Path shell;

  private boolean readerRequired;

  private volatile @Nullable AgentSynchronizer opened;

  public Invocation(Console console, GlobalOptions options) {
    this.console = console;
    this.options = options;
    this.answers = new AnswerWriter(console, options);
    this.shell = console.directory();
  }

  public Instant now() {
    AgentSynchronizer synchronizer = opened;
    if (synchronizer != null) {
      synchronizer.admin().refreshServerClock();
    }
    return time().now().wall();
  }

  /** Returns the clock: the server's, once a store on a server has been opened. */
  public TimeSource time() {
    TimeSource local = localTime();
    return () ->
        Optional.ofNullable(opened).flatMap(it -> it.admin().serverClock()).orElse(local).now();
  }

  /** Its monotonic readings cannot be compared across processes. */
  private TimeSource localTime() {
    return console
        .time()
        .orElse(() -> new Moment(Instant.now(), Optional.empty(), System.nanoTime()));
  }

  /** Returns whether the output is a terminal that can be used as a full screen. */
  public boolean hasScreen() {
    String type = console.environment().getOrDefault("TERM", "");
    return forPeople() && console.outIsTerminal() && !type.isEmpty() && !type.equals("dumb");
  }

  public InputStream input() {
    return console.in();
  }

  public boolean inputIsTerminal() {
    return console.inIsTerminal();
  }

  public Charset charset() {
    return console.charset();
  }

  public Path directory() {
    return console.directory();
  }

  public Optional<String> variable(String name) {
    return Optional.ofNullable(console.environment().get(name));
  }

  public Optional<Path> home() {
    return Location.home(console.environment()).map(Path::of);
  }

  public boolean hasOutfile() {
    return options.outfile.isPresent();
  }

  public boolean hasStoreOption() {
    return options.store.isPresent();
  }

  public boolean hasJobOption() {
    return options.job.isPresent();
  }

  boolean hasScopeOption() {
    return options.job.isPresent() || options.run.isPresent();
  }

  public Format format() {
    return options.format();
  }

  public boolean verbose() {
    return options.verbose;
  }

  public boolean quiet() {
    return options.quiet;
  }

  /** Returns whether the output is meant for people rather than programs. */
  public boolean forPeople() {
    return options.forPeople();
  }

  /** Returns whether to print progress. */
  public boolean showsProgress() {
    return console.errIsTerminal() && !options.quiet;
  }

  /** Opens an existing store. The default location may be absent: it then counts as empty. */
  public AgentSynchronizer open() {
    AgentSynchronizer synchronizer = openOrCreate();
    try {
      requireStore(synchronizer);
      SurveyCache.of(console.environment())
          .ifPresent(cache -> synchronizer.admin().saveSurveys(cache::read, cache::replace));
      return synchronizer;
    } catch (CommandException | StoreException e) {
      synchronizer.close();
      throw e;
    }
  }

  /** Fails if the user named a location that does not exist. */
  public void requireStore(AgentSynchronizer synchronizer) {
    if (storeLocation().given() && !synchronizer.admin().locationExists()) {
      throw new CommandException(ExitCode.STORE, noStore(synchronizer));
    }
  }

  /** Says that there is no store at the location that the user named. */
  String noStore(AgentSynchronizer synchronizer) {
    String named =
        options.store.isPresent()
            ? "--store"
            : "the environment variable " + StoreLocation.VARIABLE;
    return "no store at %s (set by %s). Check the location, or start an agent to create the store."
        .formatted(synchronizer.location(), named);
  }

  /** Fails if the user named a job that no agent has used. */
  public void requireJob(AgentSynchronizer synchronizer) {
    if (scope().isJob()) {
      requireKnown(synchronizer);
    }
  }

  /** Fails unless the job or run that the user named is in the store or its history. */
  public void requireKnown(AgentSynchronizer synchronizer) {
    if (!synchronizer.admin().stories().exists(scope())) {
      throw new CommandException(
          ExitCode.UNKNOWN, new TypedRun(this, synchronizer, scope()).unknown());
    }
  }

  /**
   * Opens an existing store for a command that writes, waits or checks, which needs exact names.
   */
  public AgentSynchronizer openExactly() {
    AgentSynchronizer synchronizer = open();
    try {
      requireJob(synchronizer);
      return synchronizer;
    } catch (RuntimeException e) {
      synchronizer.close();
      throw e;
    }
  }

  /**
   * Opens an existing store for a report. If the report is for people, {@code --job} and {@code
   * --run} may be a unique prefix, and {@link #scope} has the full name from then on. Formats for
   * programs and names from the environment are treated as in {@link #openExactly}. An unknown job
   * is an error, whereas an unknown run may not have begun yet, and counts as empty.
   */
  public AgentSynchronizer openForReport() {
    return openResolved(this::requireJob);
  }

  /**
   * Like {@link #openForReport}, for a report in which a mistyped run must not pass for healthy.
   */
  public AgentSynchronizer openForVerdict() {
    return openResolved(this::requireKnown);
  }

  private AgentSynchronizer openResolved(Consumer<AgentSynchronizer> ifUnknown) {
    if (!hasScopeOption() || scope().run().isEmpty() || !(forPeople() || format() == Format.HTML)) {
      return openExactly();
    }
    AgentSynchronizer synchronizer = open();
    try {
      TypedRun name = new TypedRun(this, synchronizer, scope());
      Optional<Scope> found = name.resolve();
      if (found.isEmpty()) {
        ifUnknown.accept(synchronizer);
      }
      if (found.isEmpty() || found.get().equals(scope())) {
        return synchronizer;
      }
      printWrapped(name.replacedBy(found.get()));
      options.select(found.get());
    } catch (RuntimeException e) {
      synchronizer.close();
      throw e;
    }
    synchronizer.close();
    return open();
  }

  /**
   * Returns the job that the user named.
   *
   * @param feature the subcommand or option that is refused outside a job
   */
  public String jobFor(String feature) {
    Scope scope = scope();
    String run =
        scope
            .run()
            .map(name -> ", but %s names the run %s".formatted(runNamedBy(), name))
            .orElse("");
    return scope
        .job()
        .orElseThrow(
            () ->
                CommandException.usage(
                    "%s needs a job%s; use --job JOB or set %s"
                        .formatted(feature, run, RunName.JOB_VARIABLE)));
  }

  /** Warns that a relative location names a different store in each working directory. */
  public void warnOfRelativeStore() {
    StoreLocation store = storeLocation();
    if (store.isRelative()) {
      printNote(
          "%s is a relative path, so it names a different store in each working directory. Use %s instead."
              .formatted(Passwords.mask(store.location()), location()));
    }
  }

  /**
   * Opens the store for a coding agent, which by default is the repository's store even if it does
   * not exist yet. From then on, suggested commands name the store, because people may run them in
   * any directory.
   */
  public AgentSynchronizer openForClient() {
    if (!storeLocation().given()) {
      options.store = StoreLocation.ofRepository(console.directory()).map(Location::of);
    }
    shell = Path.of("/");
    return openOrCreate();
  }

  /** Opens the store for an agent, which creates it if necessary. */
  public AgentSynchronizer openOrCreate() {
    AgentSynchronizer synchronizer = openIn(scope());
    opened = synchronizer;
    if (options.verbose) {
      toStderr("sync-diag: using store " + synchronizer.location());
    }
    return synchronizer;
  }

  /** Opens one job or run of the store, whichever the user named. */
  public AgentSynchronizer openIn(Scope scope) {
    SynchronizerBuilder builder = builder();
    scope.run().ifPresent(scope.isJob() ? builder::job : builder::run);
    return builder.build();
  }

  private SynchronizerBuilder builder() {
    SynchronizerBuilder builder =
        AgentSynchronizer.builder()
            .environment(console.environment())
            .workingDirectory(shell)
            .store(storeLocation().location());
    console.time().ifPresent(builder::time);
    return builder;
  }

  /** Runs a query about one sync point. If it does not exist, the error suggests similar ones. */
  public <T> T ask(AgentSynchronizer synchronizer, String syncId, Supplier<T> question) {
    try {
      return question.get();
    } catch (UnknownSyncPointException e) {
      throw new CommandException(
          ExitCode.UNKNOWN, new UnknownSyncPoint(this, synchronizer, syncId).line());
    }
  }

  /** Like {@link #ask}, for an arrival, which can create the sync point if it names the team. */
  public <T> T arrive(AgentSynchronizer synchronizer, String syncId, Supplier<T> arrival) {
    try {
      return arrival.get();
    } catch (UnknownSyncPointException e) {
      throw new UnknownSyncPoint(this, synchronizer, syncId).forArrival();
    }
  }

  /** Returns the agent that the user named, by option or by variable. */
  public String agent(Optional<String> option) {
    return option
        .or(this::agentFromVariable)
        .filter(name -> !name.isEmpty())
        .orElseThrow(
            () ->
                CommandException.usage(
                    "no agent was specified; use --agent AGENT or set " + AGENT_VARIABLE));
  }

  private Optional<String> agentFromVariable() {
    String what = "agent ID (from the environment variable " + AGENT_VARIABLE + ")";
    return variable(AGENT_VARIABLE)
        .filter(name -> !name.isEmpty())
        .map(name -> Names.require(what, name));
  }

  /** Returns the job or run that the user named. */
  public Scope scope() {
    return options.scope(console);
  }

  /** Returns the option or variable that named the job or run. */
  String runNamedBy() {
    return hasScopeOption()
        ? "--" + scope().noun()
        : "the environment variable " + (scope().isJob() ? RunName.JOB_VARIABLE : RunName.VARIABLE);
  }

  /** Adds the agent, the store and the job or run to the environment of a child process. */
  public void prepareEnvironment(Map<String, String> environment, String agent) {
    UserEnvironment.restore(environment);
    environment.put(AGENT_VARIABLE, agent);
    environment.put(StoreLocation.VARIABLE, withInheritedPassword(storeLocation().absolute()));
    ScopeOption.export(scope(), environment);
  }

  /** Restores the password that a child process would have inherited, so that it can log in. */
  public String withInheritedPassword(String location) {
    return DatabaseUrl.withPasswordOf(variable(StoreLocation.VARIABLE).orElse(""), location);
  }

  public void print(Report report) {
    toReader(() -> answers.print(report));
  }

  /** Prints a report. With {@code -q}, the table format is printed only if {@code important}. */
  public void print(Report report, boolean important) {
    if (!forPeople() || !quiet() || important) {
      print(report);
    }
  }

  /** Prints one line of {@code -o jsonl} immediately. */
  public void print(JsonFields line) {
    toReader(() -> answers.writeJson(List.of(line)));
  }

  /** Prints the outcome of a sync point, and returns the exit code. */
  public ExitCode printOutcome(SyncReport report) {
    print(report, false);
    printTrouble(report.trouble());
    if (report.success()) {
      return ExitCode.DONE;
    }
    return report.open() ? ExitCode.OPEN : ExitCode.FINDINGS;
  }

  /**
   * Waits at a sync point, and meanwhile prints each new urgent cause, unless {@code -q} is given.
   */
  public <T> T tellingCauses(AgentSynchronizer synchronizer, String syncId, Supplier<T> waiting) {
    Consumer<Cause> print =
        cause ->
            printTrouble(
                List.of(
                    "still waiting at %s: %s".formatted(syncId, cause.summary().get(0)),
                    cause.summary().get(1)));
    return quiet() ? waiting.get() : synchronizer.admin().tellingCauses(syncId, print, waiting);
  }

  public void printTrouble(List<String> lines) {
    lines.stream().limit(1).forEach(line -> printWrapped("sync-diag: " + line));
    lines.stream().skip(1).forEach(line -> printWrapped("  " + line));
  }

  /** Returns whether a prompt would reach a person. */
  public boolean canAsk() {
    return console.errIsTerminal() && console.outIsTerminal() && !options.noInput;
  }

  /** Asks a question, and returns whether the answer is yes. */
  public boolean agrees(String question) {
    toStderr(question + " [y/N]");
    try {
      String answer =
          new BufferedReader(new InputStreamReader(console.in(), console.charset())).readLine();
      return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    } catch (IOException e) {
      throw new CommandException(ExitCode.STORE, "cannot read your reply: " + e.getMessage());
    }
  }

  public Console console() {
    return console;
  }

  /** Prints a line for people to stdout. */
  public void printLine(String line) {
    String shown = style().shown(line);
    toReader(() -> console.write(shown + "\n", console.charset()));
  }

  /** Prints output that exists only in a form for people. */
  public void printLines(List<String> lines) {
    toReader(() -> answers.write(lines.stream().map(style()::shown).toList()));
  }

  /** Writes text as it is, for other programs. */
  public void write(String text) {
    toReader(() -> answers.write(text));
  }

  /** Makes a closed pipe end the subcommand, because it has no purpose without its reader. */
  public void requireReader() {
    readerRequired = true;
  }

  /** By default a closed pipe is ignored, so that it cannot turn a failure into exit code 0. */
  private void toReader(Runnable write) {
    try {
      write.run();
    } catch (OutputException e) {
      if (readerRequired || !e.readerGone() || options.format() == Format.NAGIOS) {
        throw e;
      }
    }
  }

  /** Prints a note for people, such as why the output is empty. */
  public void printNote(String line) {
    if (forPeople() && !options.quiet) {
      printWrapped(line);
    }
  }

  /** Prints a message to stderr, wrapped if it goes to a terminal that is too narrow for it. */
  private void printWrapped(String line) {
    (console.errIsTerminal() ? style().message(line) : List.of(line)).forEach(this::toStderr);
  }

  private void toStderr(String line) {
    console.printToStderr(line, style().store());
  }

  /** Prints progress. */
  public void printProgress(String line) {
    if (showsProgress()) {
      toStderr(line);
    }
  }

  /** Suggests the next command, on a terminal. */
  public void printNext(String command) {
    if (forPeople() && showsProgress() && console.outIsTerminal()) {
      toStderr(inCommands("Next: sync-diag " + command));
    }
  }

  /** Adds the store to the commands in a text, so that they work wherever they are pasted. */
  public String inCommands(String text) {
    return storeLocation().inCommands(text, find(Optional.empty(), shell));
  }

  /** Prints an error. */
  public void printError(String line) {
    toStderr("sync-diag: " + line);
  }

  /** Prints what could not be read. The JSON formats include that in the output instead. */
  public ExitCode printProblems(Collection<Problem> problems) {
    if (!options.format().forPrograms()) {
      problems.forEach(problem -> printError(problem.path() + ": " + problem.reason()));
    }
    return problems.stream().allMatch(Problem::unused) ? ExitCode.DONE : ExitCode.STORE;
  }

  /** Returns the location of the store, whether it can be opened or not. */
  public String location() {
    return options.location(console);
  }

  StoreLocation storeLocation() {
    return find(options.store, console.directory());
  }

  private StoreLocation find(Optional<String> named, Path directory) {
    return StoreLocation.find(named, console.environment(), directory);
  }

  public TextStyle style() {
    return answers.style();
  }
}
