package io.agentsync.cli.invocation;

import io.agentsync.InternalAccess;
import io.agentsync.StoreLocation;
import io.agentsync.admin.DefaultStore;
import io.agentsync.admin.RunName;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.live.UserEnvironment;
import io.agentsync.cli.render.agent.SyncReport;
import io.agentsync.cli.text.ScopeOption;
import io.agentsync.internal.location.DatabaseUrl;
import io.agentsync.internal.location.GitRepository;
import io.agentsync.journal.Location;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One run of the tool: what the user asked for with the global options and the environment. Its
 * parts open the {@link #store}, and write the {@link #answers} and the {@link #messages}.
 */
public final class Invocation {

  /** The environment variable that gives a command its agent ID. */
  public static final String AGENT_VARIABLE = "AGENT_SYNC_AGENT";

  /** Tells a command that the store in its environment is a repository's, which nobody named. */
  private static final String REPOSITORY_STORE = "SYNC_DIAG_REPOSITORY_STORE";

  private final Console console;
  private final GlobalOptions options;
  private final AnswerWriter answers;
  private final MessageWriter messages;
  private final StoreAccess store;

  /** The working directory of the shells that run the suggested commands. */
  private Path shell;

  public Invocation(Console console, GlobalOptions options) {
    this.console = console;
    this.options = options;
    this.messages = new MessageWriter(this, console, options);
    this.answers = new AnswerWriter(console, options, messages);
    this.store = new StoreAccess(this, console, options);
    this.shell = console.directory();
  }

  public StoreAccess store() {
    return store;
  }

  /** Returns the reports and repairs of the {@link #store} that the subcommand has open. */
  public StoreAdmin admin() {
    return InternalAccess.admin(store.opened().orElseThrow());
  }

  public AnswerWriter answers() {
    return answers;
  }

  public MessageWriter messages() {
    return messages;
  }

  public Instant now() {
    store.opened().ifPresent(it -> InternalAccess.admin(it).refreshServerClock());
    return time().now().wall();
  }

  /** Returns the clock: the server's, once a store on a server has been opened. */
  public TimeSource time() {
    TimeSource local = localTime();
    return () ->
        store.opened().flatMap(it -> InternalAccess.admin(it).serverClock()).orElse(local).now();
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

  public Optional<Path> outfile() {
    return options.outfile;
  }

  /** Sends the output to stdout, for a subcommand that gives {@code --outfile} another meaning. */
  public void bypassOutfile() {
    options.outfile = Optional.empty();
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

  boolean noInput() {
    return options.noInput;
  }

  /** Returns whether the output is meant for people rather than programs. */
  public boolean forPeople() {
    return options.forPeople();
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
        .orElseThrow(() ->
            CommandException.usage(
                "%s needs a job%s; use --job JOB or set %s"
                    .formatted(feature, run, RunName.JOB_VARIABLE)));
  }

  /** Returns when the {@code resume} began that runs this process's script, if one does. */
  public Optional<Instant> resumedSince() {
    String calls = variable(Programs.VARIABLE).orElse("");
    return scope().job().stream()
        .flatMap(job -> Programs.enclosing(calls, job).stream())
        .reduce((outer, inner) -> inner);
  }

  /** Returns whether this process runs under {@code resume -q}, as from cron. */
  public boolean isInQuietResume() {
    return Programs.isQuiet(variable(Programs.VARIABLE).orElse(""));
  }

  /** Returns the causes with one for each event, unless programs read them. */
  public List<Explanation> causesIn(StoreReport report) {
    return (forPeople() ? report.grouped() : report.all()).causes();
  }

  /** Returns the agent that the user named, by option or by variable. */
  public String agent(Optional<String> option) {
    return option
        .or(this::agentFromVariable)
        .filter(name -> !name.isEmpty())
        .orElseThrow(() ->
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
    if (usesOwnDefaultStore()) {
      environment.put(DefaultStore.VARIABLE, storeLocation().absolute());
    } else {
      environment.remove(DefaultStore.VARIABLE);
    }
    environment.compute(
        REPOSITORY_STORE, (name, old) -> usesRepositoryStore() ? storeLocation().absolute() : null);
    ScopeOption.export(scope(), environment);
  }

  /**
   * Returns whether the store is the one that the worktrees of this repository share by default.
   */
  public boolean usesRepositoryStore() {
    StoreLocation store = storeLocation();
    Optional<String> location = Optional.of(store.location());
    return (!store.given() || (!hasStoreOption() && variable(REPOSITORY_STORE).equals(location)))
        && GitRepository.store(directory()).map(Location::of).equals(location);
  }

  /** Returns whether the store is the one that all of a user's projects get if they name none. */
  public boolean usesOwnDefaultStore() {
    StoreLocation store = storeLocation();
    return !hasStoreOption()
        && DefaultStore.is(store.location(), store.given(), console.environment(), directory());
  }

  /** Returns the user's directory for files that the tool can create again. */
  public Optional<Path> cacheDirectory() {
    return SurveyCache.directory(console.environment());
  }

  /** Restores the password that a child process would have inherited, so that it can log in. */
  public String withInheritedPassword(String location) {
    return DatabaseUrl.withPasswordOf(variable(StoreLocation.VARIABLE).orElse(""), location);
  }

  /** Prints the outcome of a sync point, and returns the exit code. */
  public ExitCode printOutcome(SyncReport report) {
    answers.print(report, false);
    if (resumedSince().isEmpty() || !report.isReplay()) {
      messages.printTrouble(report.trouble());
    }
    if (report.success()) {
      return ExitCode.DONE;
    }
    return report.open() ? ExitCode.OPEN : ExitCode.FINDINGS;
  }

  public Console console() {
    return console;
  }

  Path shell() {
    return shell;
  }

  void setShell(Path directory) {
    shell = directory;
  }

  /** Adds the store to the commands in a text, so that they work wherever they are pasted. */
  public Text withStore(Text text) {
    String store = storeLocation().absolute();
    return store.equals(find(Optional.empty(), shell).absolute()) ? text : text.withStore(store);
  }

  /** Returns a command of this tool for the same store. */
  public Text command(Scope scope, String... arguments) {
    return withStore(Text.syncDiag(scope, arguments));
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
}
