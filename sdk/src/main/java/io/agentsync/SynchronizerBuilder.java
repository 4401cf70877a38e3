package io.agentsync;

import io.agentsync.admin.DefaultStore;
import io.agentsync.admin.RunName;
import io.agentsync.internal.location.GitRepository;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.synchronizer.SynchronizerSettings;
import io.agentsync.journal.Location;
import io.agentsync.model.Durability;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.ResultMapper;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Configures and opens an {@link AgentSynchronizer}. Obtain a builder from {@link
 * AgentSynchronizer#builder}. This class is not thread-safe.
 */
public final class SynchronizerBuilder {
  private Optional<String> store = Optional.empty();
  private Optional<Supplier<String>> password = Optional.empty();
  private Scope scope = Scope.NONE;
  private Duration timeout = AgentSynchronizer.DEFAULT_TIMEOUT;
  private Duration shutdownGrace = Duration.ZERO;
  private Durability durability = Durability.POWER;
  private Optional<String> operator = Optional.empty();
  private Optional<Boolean> sampling = Optional.empty();
  final List<SyncListener> listeners = new ArrayList<>();
  private final List<WaitObserver> observers = new ArrayList<>();
  private final List<UnaryOperator<Runnable>> decorators = new ArrayList<>();
  private Optional<ResultMapper> resultMapper = Optional.empty();
  private TimeSource time = SystemTime.INSTANCE;
  private Map<String, String> environment = System.getenv();
  private Path directory = Path.of("");

  SynchronizerBuilder() {}

  /**
   * Uses a directory as the store.
   *
   * @throws InvalidRequestException if the path is not a valid location, such as {@code ~/agents},
   *     which only a shell can expand
   */
  public SynchronizerBuilder store(Path directory) {
    return store(Location.ofChecked(InternalModel.require("directory", directory), environment));
  }

  /**
   * Uses the store at a directory path or at a URI, such as {@code
   * postgresql://user@host/database}, {@code zookeeper://host/namespace} or, for tests, {@code
   * memory://name}. {@link StoreLocation} describes the default.
   *
   * <p>A PostgreSQL URI may start with {@code postgres://} and contain a password, like the {@code
   * DATABASE_URL} of a hosting service. The password is used only to log in, and is never shown.
   */
  public SynchronizerBuilder store(String location) {
    this.store = Optional.of(InternalModel.require("location", location));
    return this;
  }

  /**
   * Sets the source of the database password. The supplier is called for each new connection, from
   * any thread, so it can return a token that rotates. It takes precedence over a password in the
   * location, in {@code PGPASSWORD} or in a file.
   *
   * <p>Only PostgreSQL stores take a password. With the other built-in engines, {@link #build}
   * throws {@link InvalidRequestException}.
   */
  public SynchronizerBuilder password(Supplier<String> supplier) {
    this.password = Optional.of(InternalModel.require("password", supplier));
    return this;
  }

  /**
   * Sets the run, which names one execution by agents that may outlive it. The default is the value
   * of {@code AGENT_SYNC_RUN}, or no run if that is not set.
   *
   * <p>Sync points in different runs are independent. A run also remembers its completed
   * generations, so a restarted agent that repeats its calls receives the same outcomes again. Use
   * a new name for every execution. For many runs in one process, use {@link
   * AgentSynchronizer#inRun}.
   *
   * @throws InvalidRequestException if the name is not {@linkplain Names valid}
   */
  public SynchronizerBuilder run(String name) {
    this.scope = Scope.ofRun(Optional.of(Names.require("run name", name)));
    return this;
  }

  /**
   * Puts all agents and calls of the synchronizer into a job, instead of a {@linkplain #run run}.
   * The default is the value of {@code AGENT_SYNC_JOB}, which takes precedence over {@code
   * AGENT_SYNC_RUN}.
   *
   * @throws InvalidRequestException if the ID is not {@linkplain Names valid}
   */
  public SynchronizerBuilder job(String id) {
    this.scope = Scope.ofJob(Names.require("job ID", id));
    return this;
  }

  /**
   * Sets the timeout for calls that do not {@linkplain
   * io.agentsync.model.SyncOptions.Builder#timeout set their own}. The default is 30 seconds. At a
   * sync point, it applies only to the first agent to arrive. A later agent takes over the open
   * deadline.
   *
   * @throws InvalidRequestException if the timeout is shorter than 1 millisecond or longer than 10
   *     years
   */
  public SynchronizerBuilder timeout(Duration value) {
    this.timeout = InternalModel.requireTimeout(value);
    return this;
  }

  /**
   * Sets how long waits and jobs may continue once the JVM starts to shut down, for example after
   * SIGTERM. The shutdown is delayed until the synchronizer is closed or this grace period ends.
   * The default is zero, which withdraws waiting calls immediately.
   *
   * <p>Close the synchronizer in a shutdown hook, once the last request has been answered. It then
   * starts no more workers, and the running ones have the rest of the grace period to deliver, so
   * that the next run of their jobs repeats no call.
   *
   * @throws InvalidRequestException if the duration is negative or longer than 10 years
   */
  public SynchronizerBuilder shutdownGrace(Duration value) {
    boolean none = InternalModel.require("shutdown grace", value).isZero();
    this.shutdownGrace =
        none ? value : InternalModel.requireTimeout("A shutdown grace period", value);
    return this;
  }

  /**
   * Sets the durability to use if this synchronizer creates the store. The default is {@link
   * Durability#POWER}. An existing store keeps its setting.
   */
  public SynchronizerBuilder durability(Durability value) {
    this.durability = InternalModel.require("durability", value);
    return this;
  }

  /**
   * Sets the operator name that is recorded with repairs, which can be any text. The default is the
   * name of the user running the process.
   */
  public SynchronizerBuilder operator(String name) {
    this.operator = Optional.of(InternalModel.require("operator", name));
    return this;
  }

  /**
   * Sets whether this process records what its agents are doing when they stop making progress, so
   * that the agents that wait for them can report it. A sample contains the names of threads,
   * methods, programs and lock files, but no arguments or data. The default is true, unless the
   * environment variable {@code AGENT_SYNC_SAMPLING} is {@code off}.
   */
  public SynchronizerBuilder sampling(boolean enabled) {
    this.sampling = Optional.of(enabled);
    return this;
  }

  /** Adds a listener for results and causes. */
  public SynchronizerBuilder listener(SyncListener value) {
    listeners.add(InternalModel.require("listener", value));
    return this;
  }

  /** Adds an observer that is called when each wait begins and ends, for example for tracing. */
  public SynchronizerBuilder observer(WaitObserver value) {
    observers.add(InternalModel.require("observer", value));
    return this;
  }

  /**
   * Converts the results of workers and steps with the application's own mapper. The default mapper
   * handles records, beans, collections and {@code java.time}, but knows none of the application's
   * modules, mix-ins or settings.
   */
  public SynchronizerBuilder resultMapper(ResultMapper value) {
    this.resultMapper = Optional.of(InternalModel.require("result mapper", value));
    return this;
  }

  /**
   * Adds a decorator that carries thread-local context, such as a trace, into the workers of
   * fan-outs and steps. SLF4J's MDC is carried without one.
   *
   * <p>The decorator is called once for each worker, on the thread that starts the fan-out, where
   * it can capture the context. The task that it returns runs on the worker's thread. That task has
   * to run the worker on the same thread, and then restore the thread's own context. The decorator
   * that was added first is the outermost.
   */
  public SynchronizerBuilder workerDecorator(UnaryOperator<Runnable> value) {
    decorators.add(InternalModel.require("decorator", value));
    return this;
  }

  /**
   * Replaces the clock, so that a test can control time; see {@link io.agentsync.model.ManualTime}.
   */
  public SynchronizerBuilder time(TimeSource value) {
    this.time = InternalModel.require("time", value);
    return this;
  }

  /**
   * Sets the environment variables that are used to find the store and the run, and to turn off
   * {@linkplain #sampling(boolean) sampling}. The default is the environment of this process.
   */
  public SynchronizerBuilder environment(Map<String, String> variables) {
    InternalModel.requireAll("variables", InternalModel.require("variables", variables).keySet());
    InternalModel.requireAll("variables", variables.values());
    this.environment = Map.copyOf(variables);
    return this;
  }

  /**
   * Sets the directory in which the search for a Git repository's store starts. The default is the
   * working directory of this process.
   */
  SynchronizerBuilder workingDirectory(Path value) {
    this.directory = InternalModel.require("working directory", value);
    return this;
  }

  /**
   * Opens a synchronizer with these settings.
   *
   * @throws InvalidRequestException if the location or the run name is invalid, or if a password is
   *     set for a store that takes none
   * @throws StoreException if the location cannot be used as a store
   */
  public AgentSynchronizer build() {
    StoreLocation location = StoreLocation.find(store, environment, directory);
    Map<String, String> variables = environment;
    Path from = directory;
    return new AgentSynchronizer(
        location.open(durability, password, environment),
        RunName.scope(scope, environment),
        () -> {
          StoreLocation unnamed = StoreLocation.find(Optional.empty(), variables, from);
          String here = location.absolute();
          String description = location.describe(unnamed, from);
          return new Audience(
              Optional.of(here), Optional.of(() -> description), here.equals(unnamed.absolute()));
        },
        this);
  }

  String jobVariable() {
    return environment.getOrDefault(RunName.JOB_VARIABLE, "");
  }

  SynchronizerSettings settings(
      Supplier<Audience> audience, Optional<ListenerThread> listener, Optional<PolledRuns> polled) {
    List<WaitObserver> given = List.copyOf(observers);
    return new SynchronizerSettings(
        time,
        timeout,
        shutdownGrace,
        sampling.orElseGet(() -> samplingIn(environment)),
        operator(),
        audience,
        environment.getOrDefault(Programs.VARIABLE, ""),
        project(),
        resultMapper,
        List.copyOf(decorators),
        listener,
        scope ->
            polled.isEmpty()
                ? given
                : Stream.concat(given.stream(), Stream.of(polled.get().observerOf(scope)))
                    .toList());
  }

  private Optional<String> project() {
    if (store.isPresent()) {
      return Optional.empty();
    }
    StoreLocation found = StoreLocation.find(store, environment, directory);
    return DefaultStore.is(found.location(), found.given(), environment, directory)
        ? GitRepository.realPath(directory).map(Path::toString)
        : Optional.empty();
  }

  /** Accepts the other usual words for "off" too, since ignoring one would store unwanted data. */
  static boolean samplingIn(Map<String, String> environment) {
    String value = environment.getOrDefault("AGENT_SYNC_SAMPLING", "");
    return !Set.of("off", "false", "no", "0").contains(value.strip().toLowerCase(Locale.ROOT));
  }

  private String operator() {
    // Java returns "?" if the user has a numeric ID but no name.
    String name = operator.orElse(System.getProperty("user.name", ""));
    return name.isBlank() || name.equals("?") ? "unknown" : name;
  }
}
