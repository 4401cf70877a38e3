package io.agentsync;

import io.agentsync.admin.RemedyCommands;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Location;
import io.agentsync.model.Arguments;
import io.agentsync.model.Durability;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the settings of an {@link AgentSynchronizer}; not safe for several threads. */
public final class SynchronizerBuilder {
  private Optional<String> store = Optional.empty();
  private Optional<String> run = Optional.empty();
  Duration timeout = AgentSynchronizer.DEFAULT_TIMEOUT;
  Duration shutdownGrace = Duration.ZERO;
  private Durability durability = Durability.POWER;
  private Optional<String> operator = Optional.empty();
  final List<SyncListener> listeners = new ArrayList<>();
  TimeSource time = SystemTime.INSTANCE;
  private Map<String, String> environment = System.getenv();
  private Path directory = Path.of("");

  SynchronizerBuilder() {}

  /**
   * Uses a directory as the store.
   *
   * @throws InvalidRequestException if the path would be refused as a string, such as {@code
   *     ~/agents}
   */
  public SynchronizerBuilder store(Path directory) {
    return store(Location.ofChecked(Arguments.require("directory", directory), environment));
  }

  /** Uses the store at a path or a URI. */
  public SynchronizerBuilder store(String location) {
    this.store = Optional.of(Arguments.require("location", location));
    return this;
  }

  /**
   * Sets the run; {@code AGENT_SYNC_RUN} by default, or none. Sync points of different runs are
   * independent. A run remembers its completed generations: an agent that is restarted and repeats
   * its calls receives the same outcomes again.
   *
   * @throws InvalidRequestException if the name breaks the rule for ids
   */
  public SynchronizerBuilder run(String name) {
    this.run = Optional.of(Names.require("run", name));
    return this;
  }

  /**
   * Sets the default of the maximum time from the first arrival to the end of a generation; 30 s by
   * default.
   *
   * @throws InvalidRequestException if it is zero, negative, or longer than 10 years
   */
  public SynchronizerBuilder timeout(Duration value) {
    this.timeout = Timeouts.require(value);
    return this;
  }

  /**
   * Sets how long waiting calls may continue when the JVM exits, for example after SIGTERM. By
   * default they are withdrawn at once. The JVM stays until the synchronizer is closed, at most for
   * that time.
   *
   * @throws InvalidRequestException if it is negative, or longer than 10 years
   */
  public SynchronizerBuilder shutdownGrace(Duration value) {
    boolean none = Arguments.require("shutdown grace", value).isZero();
    this.shutdownGrace = none ? value : Timeouts.require("A shutdown grace", value);
    return this;
  }

  /** Sets the durability of a store that this synchronizer creates; {@code POWER} by default. */
  public SynchronizerBuilder durability(Durability value) {
    this.durability = Arguments.require("durability", value);
    return this;
  }

  /** Sets the name that repairs record, any text; the user of the process by default. */
  public SynchronizerBuilder operator(String name) {
    this.operator = Optional.of(Arguments.require("operator", name));
    return this;
  }

  /** Adds a listener, which receives outcomes and causes. */
  public SynchronizerBuilder listener(SyncListener value) {
    listeners.add(Arguments.require("listener", value));
    return this;
  }

  /** Sets the clock, for tests; see {@link io.agentsync.model.ManualTime}. */
  public SynchronizerBuilder time(TimeSource value) {
    this.time = Arguments.require("time", value);
    return this;
  }

  /**
   * Sets the environment variables that name the store and the run; those of the process by
   * default.
   */
  public SynchronizerBuilder environment(Map<String, String> variables) {
    Arguments.requireAll("variables", Arguments.require("variables", variables).keySet());
    Arguments.requireAll("variables", variables.values());
    this.environment = Map.copyOf(variables);
    return this;
  }

  /**
   * Sets the directory from which the store of a Git repository is found; the working directory of
   * the process by default.
   */
  public SynchronizerBuilder workingDirectory(Path value) {
    this.directory = Arguments.require("working directory", value);
    return this;
  }

  /**
   * Opens the store.
   *
   * @throws StoreException if the location cannot be a store
   */
  public AgentSynchronizer build() {
    StoreLocation location = StoreLocation.find(store, environment, directory);
    Map<String, String> variables = environment;
    Path from = directory;
    return new AgentSynchronizer(
        Engines.open(location.location(), durability),
        RunName.find(run, environment),
        () -> {
          StoreLocation unnamed = StoreLocation.find(Optional.empty(), variables, from);
          return new RemedyCommands(
              location.absolute(), remedy -> location.inCommands(remedy, unnamed));
        },
        this);
  }

  String operator() {
    // Java returns "?" if the user has a number, but no name.
    String name = operator.orElse(System.getProperty("user.name", ""));
    return name.isBlank() || name.equals("?") ? "unknown" : name;
  }
}
