package io.agentsync.cli.invocation;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.StoreLocation;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.location.GitRepository;
import io.agentsync.journal.Location;
import io.agentsync.model.StoreException;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens the store that the user named, and refuses jobs and sync points that are not in it. */
public final class StoreAccess {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration UNTIL_JOB = Duration.ofSeconds(5);

  private final Invocation call;
  private final Console console;
  private final GlobalOptions options;

  private volatile @Nullable AgentSynchronizer opened;

  StoreAccess(Invocation call, Console console, GlobalOptions options) {
    this.call = call;
    this.console = console;
    this.options = options;
  }

  /** Returns the store as it was last opened for the job or run that the user named. */
  Optional<AgentSynchronizer> opened() {
    return Optional.ofNullable(opened);
  }

  /** Opens an existing store. The default location may be absent: it then counts as empty. */
  public AgentSynchronizer open() {
    return open(this::requireStore);
  }

  /** Opens an existing store, even at the default location: a check of nothing must not pass. */
  public AgentSynchronizer openForCheck() {
    return open(this::requireLocation);
  }

  private AgentSynchronizer open(Consumer<AgentSynchronizer> requirement) {
    AgentSynchronizer synchronizer = openOrCreate();
    try {
      requirement.accept(synchronizer);
      return withCache(synchronizer);
    } catch (CommandException | StoreException e) {
      synchronizer.close();
      throw e;
    }
  }

  /**
   * Gives the first agent some time to create a directory store that the user named. Creates
   * nothing, and returns early if the thread is interrupted.
   *
   * @return how long it has waited
   */
  public Duration awaitDirectory(Duration limit) {
    if (limit.isZero() || !call.storeLocation().given()) {
      return Duration.ZERO;
    }
    try (AgentSynchronizer probe = openIn(call.scope())) {
      if (!InternalAccess.admin(probe).isMissingDirectory()) {
        return Duration.ZERO;
      }
      call.messages()
          .printNote(
              "sync-diag: waiting for an agent to create the store at %s (set by %s); Ctrl-C stops waiting"
                  .formatted(probe.location(), setting()));
      return await(() -> !InternalAccess.admin(probe).isMissingDirectory(), limit);
    }
  }

  /**
   * Like {@link #awaitDirectory}, and then gives the agent that has just created the store a moment
   * to create the user's job too.
   */
  public Duration awaitDirectoryAndJob(Duration limit) {
    Duration waited = awaitDirectory(limit);
    if (waited.isZero() || !call.scope().isJob()) {
      return waited;
    }
    try (AgentSynchronizer probe = openIn(call.scope())) {
      return waited.plus(
          await(
              () ->
                  !InternalAccess.admin(probe).locationExists()
                      || InternalAccess.admin(probe).reports().jobs().exists(call.scope()),
              Collections.min(List.of(UNTIL_JOB, limit.minus(waited)))));
    }
  }

  private static Duration await(BooleanSupplier done, Duration limit) {
    long began = System.nanoTime();
    Duration waited = Duration.ZERO;
    while (!done.getAsBoolean()
        && waited.compareTo(limit) < 0
        && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(Collections.min(List.of(PAUSE, limit.minus(waited))).toNanos());
      waited = Duration.ofNanos(System.nanoTime() - began);
    }
    return waited;
  }

  /** Opens a store for reading, which counts as empty if its location does not exist. */
  public AgentSynchronizer openEvenIfMissing() {
    return withCache(openOrCreate());
  }

  private AgentSynchronizer withCache(AgentSynchronizer synchronizer) {
    SurveyCache.of(console.environment())
        .ifPresent(cache ->
            InternalAccess.admin(synchronizer).reports().saveSurveys(cache::read, cache::replace));
    return synchronizer;
  }

  /** Fails if the user named a location that does not exist. */
  public void requireStore(AgentSynchronizer synchronizer) {
    if (call.storeLocation().given()) {
      requireLocation(synchronizer);
    }
  }

  private void requireLocation(AgentSynchronizer synchronizer) {
    if (!InternalAccess.admin(synchronizer).locationExists()) {
      throw new CommandException(ExitCode.STORE, noStore(synchronizer));
    }
  }

  /** Says that there is no store at the location. */
  public String noStore(AgentSynchronizer synchronizer) {
    if (!call.storeLocation().given()) {
      return "no store at %s (the default, because neither --store nor %s is set). Name your agents' store with --store, or start an agent to create this one."
          .formatted(synchronizer.location(), StoreLocation.VARIABLE);
    }
    return "no store at %s (set by %s). Check the location, or start an agent to create the store."
        .formatted(synchronizer.location(), setting());
  }

  /** Says the same to someone who may only just have installed the tool. */
  public String notCreatedYet(AgentSynchronizer synchronizer) {
    return "the first agent will create the store at %s (set by %s). Check the location if it should exist already."
        .formatted(synchronizer.location(), setting());
  }

  private String setting() {
    return options.store.isPresent()
        ? "--store"
        : "the environment variable " + StoreLocation.VARIABLE;
  }

  /** Fails if the user named a job that no agent has used. */
  public void requireJob(AgentSynchronizer synchronizer) {
    if (call.scope().isJob()) {
      requireKnown(synchronizer);
    }
  }

  /** Fails unless the job or run that the user named is in the store or its history. */
  public void requireKnown(AgentSynchronizer synchronizer) {
    if (!InternalAccess.admin(synchronizer).reports().jobs().exists(call.scope())) {
      throw new CommandException(
          ExitCode.UNKNOWN, new TypedRun(call, synchronizer, call.scope()).unknown());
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
   * --run} may be a unique prefix, and {@link Invocation#scope} has the full name from then on.
   * Formats for programs and names from the environment are treated as in {@link #openExactly}. An
   * unknown job is an error, whereas an unknown run may not have begun yet, and counts as empty.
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
    if (!call.hasScopeOption()
        || call.scope().run().isEmpty()
        || !(call.forPeople() || call.format() == Format.HTML)) {
      return openExactly();
    }
    AgentSynchronizer synchronizer = open();
    try {
      TypedRun name = new TypedRun(call, synchronizer, call.scope());
      Optional<Scope> found = name.resolve();
      if (found.isEmpty()) {
        ifUnknown.accept(synchronizer);
      }
      if (found.isEmpty() || found.get().equals(call.scope())) {
        return synchronizer;
      }
      call.messages().printWrapped(name.replacedBy(found.get()));
      options.select(found.get());
    } catch (RuntimeException e) {
      synchronizer.close();
      throw e;
    }
    synchronizer.close();
    return open();
  }

  /**
   * Opens the store for a coding agent, which by default is the repository's store even if it does
   * not exist yet. From then on, suggested commands name the store, because people may run them in
   * any directory.
   */
  public AgentSynchronizer openForClient() {
    if (!call.storeLocation().given()) {
      options.store = GitRepository.store(console.directory()).map(Location::of);
    }
    call.setShell(Path.of("/"));
    console.progress().hide();
    return withCache(openOrCreate());
  }

  /** Opens the store for an agent, which creates it if necessary. */
  public AgentSynchronizer openOrCreate() {
    return openOrCreate(builder());
  }

  /** Like the other form, with the timeout of the agent's waits. */
  public AgentSynchronizer openOrCreate(Duration timeout) {
    return openOrCreate(builder().timeout(timeout));
  }

  private AgentSynchronizer openOrCreate(SynchronizerBuilder builder) {
    AgentSynchronizer synchronizer = openIn(call.scope(), builder);
    opened = synchronizer;
    if (options.verbose) {
      call.messages().toStderr("sync-diag: using store " + synchronizer.location());
    }
    return synchronizer;
  }

  /** Opens one job or run of the store, whichever the user named. */
  public AgentSynchronizer openIn(Scope scope) {
    return openIn(scope, builder());
  }

  private AgentSynchronizer openIn(Scope scope, SynchronizerBuilder builder) {
    scope.run().ifPresent(scope.isJob() ? builder::job : builder::run);
    AgentSynchronizer synchronizer = builder.build();
    StoreAdmin admin = InternalAccess.admin(synchronizer);
    InternalAccess.actAsTool(synchronizer);
    admin.reports().reportInParallel();
    // In a pipe, the next program may be using the terminal, as less does.
    if (console.errIsTerminal() && console.outIsTerminal() && !options.quiet) {
      call.answers().columns().ifPresent(console.progress()::fitInto);
      admin.onProgress(console.progress());
    }
    return synchronizer;
  }

  /** Returns the size of the largest result that a worker can deliver in the user's job or run. */
  public int largestResult() {
    AgentSynchronizer known = opened;
    if (known != null) {
      return InternalAccess.admin(known).gathers().largestResult();
    }
    try (AgentSynchronizer synchronizer = openIn(call.scope())) {
      return InternalAccess.admin(synchronizer).gathers().largestResult();
    }
  }

  private SynchronizerBuilder builder() {
    SynchronizerBuilder builder = AgentSynchronizer.builder().environment(console.environment());
    // The library has to know that nobody has named the default store (JOB-17).
    if (!call.usesOwnDefaultStore()) {
      builder.store(call.storeLocation().location());
    }
    console.time().ifPresent(builder::time);
    return InternalAccess.workingDirectory(builder, call.shell());
  }

  /** Runs a query about one sync point. If it does not exist, the error suggests similar ones. */
  public <T> T ask(AgentSynchronizer synchronizer, String syncId, Supplier<T> question) {
    try {
      return question.get();
    } catch (UnknownSyncPointException e) {
      throw new CommandException(
          ExitCode.UNKNOWN, new UnknownSyncPoint(call, synchronizer, syncId).line());
    }
  }

  /** Like {@link #ask}, for an arrival, which can create the sync point if it names the team. */
  public <T> T arrive(AgentSynchronizer synchronizer, String syncId, Supplier<T> arrival) {
    try {
      return arrival.get();
    } catch (UnknownSyncPointException e) {
      throw new UnknownSyncPoint(call, synchronizer, syncId).forArrival();
    }
  }
}
