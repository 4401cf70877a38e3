package io.agentsync;

import static io.agentsync.Failures.inSpiteOf;

import io.agentsync.internal.session.AgentLease;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.FreeText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the life cycle of a {@link SynchronizedAgent} once, and handles a failure at any stage. */
final class AgentExecution {

  /** The delay between attempts to register a name that is in use. */
  private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private enum Stage {
    VALIDATION("validateConfig()"),
    REGISTRATION("registration"),
    SETUP("setup()"),
    RUN("run()"),
    CLEANUP("cleanup()"),
    DEREGISTRATION("deregistration");

    final String label;

    Stage(String label) {
      this.label = label;
    }
  }

  private final SynchronizedAgent agent;
  private final AgentSynchronizer synchronizer;
  private final RememberedResults results;
  private final Consumer<AgentConflictException> refusals;
  private Stage stage = Stage.VALIDATION;
  private volatile @Nullable AgentLease lease;
  private volatile boolean failed;

  /**
   * Prepares an execution.
   *
   * @param refusals called each time the agent's name turns out to be in use; rethrows the
   *     exception if the agent should not wait
   */
  AgentExecution(
      SynchronizedAgent agent,
      AgentSynchronizer synchronizer,
      RememberedResults results,
      Consumer<AgentConflictException> refusals) {
    this.agent = agent;
    this.synchronizer = synchronizer;
    this.results = results;
    this.refusals = refusals;
  }

  Map<String, Object> run() throws Exception {
    try {
      return takeStages();
    } finally {
      if (lease != null) {
        lease.close();
      }
    }
  }

  /** Reports an action. After a failure, the registry keeps showing the error instead. */
  void report(@Nullable String action, Optional<Duration> expected) {
    AgentLease held = lease;
    if (held != null && !failed) {
      held.update(AgentStatus.ACTIVE, FreeText.action(action), expected);
    }
  }

  private Map<String, Object> takeStages() throws Exception {
    AgentLease held;
    Map<String, Object> result;
    try {
      validate();
      stage = Stage.REGISTRATION;
      held = registerWhenFree();
      stage = Stage.SETUP;
      agent.setup();
      stage = Stage.RUN;
      result = agent.run();
    } catch (Throwable failure) {
      endWith(failure);
      inSpiteOf(failure, agent::cleanup);
      throw failure;
    }
    try {
      stage = Stage.CLEANUP;
      agent.cleanup();
      stage = Stage.DEREGISTRATION;
      held.deregister();
    } catch (Throwable failure) {
      endWith(failure);
      throw failure;
    }
    return result;
  }

  private void validate() {
    if (!agent.validateConfig()) {
      throw new AgentSyncException(
          ("Agent \"%s\" in %s was not started because validateConfig() returned false. Fix its"
                  + " configuration, or have validateConfig() throw an exception that says what is wrong.")
              .formatted(agent.getName(), synchronizer.location()));
    }
  }

  private AgentLease registerWhenFree() throws InterruptedException {
    while (true) {
      try {
        return register();
      } catch (AgentConflictException refusal) {
        refusals.accept(refusal);
      }
      LockSupport.parkNanos(this, PAUSE_NANOS);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  private AgentLease register() {
    AgentLease held =
        synchronizer
            .registry()
            .lease(agent.getName(), agent.role(), agent.syncCapabilities(), agent.metadata());
    lease = held;
    held.activate();
    synchronizer.beginAnew(agent.getName());
    return held;
  }

  private void endWith(Throwable failure) {
    failed = true;
    inSpiteOf(failure, results::withdrawAll);
    inSpiteOf(failure, () -> updateRegistry(failure));
  }

  /**
   * Deregisters an agent that was stopped. One that failed stays registered, for operators to see.
   */
  private void updateRegistry(Throwable failure) {
    if (stage == Stage.REGISTRATION) {
      // Another process may hold the name.
      return;
    }
    AgentLease held = lease == null ? register() : lease;
    if (held.stopped() || Failures.isInterrupt(failure)) {
      held.deregister();
    } else {
      String action = "%s failed: %s".formatted(stage.label, failure);
      held.update(AgentStatus.ERROR, FreeText.truncate(action, Failures.LONGEST_TEXT));
    }
  }

  /** Tracks an agent's pending calls and its latest result at each sync point. */
  static final class RememberedResults {

    /** By sync point, the newest call first. */
    private final Map<String, List<CompletableFuture<SyncResult>>> calls =
        new ConcurrentHashMap<>();

    /** Remembers the result of a call as soon as it has one. */
    void remember(String syncId, CompletableFuture<SyncResult> call) {
      calls.merge(syncId, List.of(call), (known, added) -> join(call, known));
    }

    /** Returns the result of the newest call that has one. */
    Optional<SyncResult> latest(String syncId) {
      return calls.getOrDefault(syncId, List.of()).stream()
          .filter(RememberedResults::hasResult)
          .findFirst()
          .map(CompletableFuture::join);
    }

    /** Withdraws all waiting calls. */
    void withdrawAll() {
      calls.values().forEach(all -> all.forEach(call -> call.cancel(false)));
    }

    private static List<CompletableFuture<SyncResult>> join(
        CompletableFuture<SyncResult> call, List<CompletableFuture<SyncResult>> known) {
      Stream<CompletableFuture<SyncResult>> newest =
          known.stream().filter(RememberedResults::hasResult).limit(1);
      Stream<CompletableFuture<SyncResult>> waiting =
          known.stream().filter(other -> !other.isDone());
      return Stream.of(Stream.of(call), waiting, newest).flatMap(some -> some).toList();
    }

    private static boolean hasResult(CompletableFuture<SyncResult> call) {
      return call.isDone() && !call.isCompletedExceptionally();
    }
  }
}
