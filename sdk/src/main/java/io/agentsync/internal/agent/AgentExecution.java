package io.agentsync.internal.agent;

import static io.agentsync.internal.agent.Failures.inSpiteOf;

import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.GuestDroppedException;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.session.StoreErrors;
import io.agentsync.internal.synchronizer.RememberedResults;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Delivery;
import io.agentsync.model.Names;
import io.agentsync.model.StoreException;
import io.agentsync.model.text.FreeText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Runs the life cycle of a {@code SynchronizedAgent} once, and handles a failure at any stage. */
public final class AgentExecution {

  /** The methods of the agent that an execution calls. */
  public interface Lifecycle {
    String name();

    String role();

    String defaultRole();

    Set<String> capabilities();

    Map<String, String> metadata();

    boolean validateConfig();

    void setup() throws Exception;

    Map<String, Object> run() throws Exception;

    void cleanup() throws Exception;
  }

  /** The delay between attempts to register. */
  private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private enum Stage {
    VALIDATION("validateConfig()"),
    REGISTRATION("registration"),
    START("the start"),
    SETUP("setup()"),
    RUN("run()"),
    CLEANUP("cleanup()"),
    DEREGISTRATION("deregistration");

    final String label;

    Stage(String label) {
      this.label = label;
    }
  }

  private final Lifecycle agent;
  private final ScopeContext context;
  private final RememberedResults results;
  private final RegistrationRetries retries;
  private final Teammates teammates;
  public final AgentWaits gathers;
  private final Need ofJob;

  /** One for each gather that the agent is working for. */
  private final List<Need> ofGathers = new CopyOnWriteArrayList<>();

  /** The exception with which a worker has responded to a stop. It is not a failure. */
  private volatile @Nullable Throwable givingUp;

  private Stage stage = Stage.VALIDATION;
  private volatile @Nullable AgentLease lease;
  private volatile boolean failed;

  public AgentExecution(
      Lifecycle agent,
      ScopeContext context,
      RememberedResults results,
      RegistrationRetries retries) {
    this.agent = agent;
    this.context = context;
    this.results = results;
    this.retries = retries;
    this.teammates = GroupMember.take(agent.name());
    this.gathers = new AgentWaits(context);
    this.ofJob = new WatchedNeed(context, Optional.empty());
  }

  public Map<String, Object> run() throws Exception {
    try {
      return takeStages();
    } finally {
      ofJob.close();
      gathers.close();
      if (lease != null) {
        lease.close();
      }
    }
  }

  /** Reports an action. After a failure, the registry keeps showing the error instead. */
  public void report(@Nullable String action, Optional<Duration> expected) {
    AgentLease held = lease;
    if (held != null && !failed) {
      held.update(AgentStatus.ACTIVE, FreeText.action(action), expected);
    }
  }

  public void progress() {
    AgentLease held = lease;
    if (held != null && !failed) {
      held.progress();
    }
  }

  /** Returns null until the agent is registered. */
  public @Nullable AgentLease lease() {
    return lease;
  }

  public boolean isNeeded() {
    List<Need> needs = List.copyOf(ofGathers);
    return needs.isEmpty() ? ofJob.isNeeded() : needs.stream().anyMatch(Need::isNeeded);
  }

  public Delivery deliver(String gatherId, Callable<?> work) throws Exception {
    ScopeContext owner = context.forWorker();
    Need need = new WatchedNeed(context, Optional.of(Names.require("gather ID", gatherId)));
    ofGathers.add(need);
    try {
      return new WorkerBlock(
              owner,
              gatherId,
              agent.name(),
              agent.name(),
              agent.name(),
              need,
              new DelayedWrites(),
              thrown -> failureOfWorker(thrown, need))
          .run(work::call);
    } finally {
      ofGathers.remove(need);
      need.close();
    }
  }

  private Optional<AgentFailure> failureOfWorker(Throwable thrown, Need need) {
    if (need.wasStopped()) {
      givingUp = thrown;
    }
    return wasStopped(thrown)
        ? Optional.empty()
        : Optional.of(Failures.ofBlock(thrown, context.run()));
  }

  private boolean wasStopped(Throwable thrown) {
    AgentLease held = lease;
    boolean told =
        (held != null && held.stopped()) || ofJob.wasStopped() || thrown.equals(givingUp);
    return Failures.isStop(thrown, told, context.scope(), Failures.Interrupt.STOPS);
  }

  private Map<String, Object> takeStages() throws Exception {
    AgentLease held;
    Map<String, Object> result;
    try {
      validate();
      stage = Stage.REGISTRATION;
      teammates.awaitTurnToRegister();
      held = registerWhenFree();
      stage = Stage.START;
      teammates.awaitStart(context, gathers);
      stage = Stage.SETUP;
      agent.setup();
      stage = Stage.RUN;
      result = agent.run();
      held.noteReturn();
    } catch (Throwable failure) {
      endWith(failure);
      inSpiteOf(failure, () -> cleanUpAfter(failure));
      throw failure;
    }
    try {
      stage = Stage.CLEANUP;
      cleanUp();
      stage = Stage.DEREGISTRATION;
      held.deregister();
    } catch (Throwable failure) {
      endWith(failure);
      throw failure;
    }
    return result;
  }

  private void cleanUp() throws Exception {
    if (teammates.beginCleanup()) {
      agent.cleanup();
    }
  }

  /** A cleanup may have arrived somewhere before it throws, like any other stage. */
  private void cleanUpAfter(Throwable failure) throws Exception {
    try {
      cleanUp();
    } catch (Throwable further) {
      withdrawAfter(failure);
      throw further;
    }
  }

  private void validate() {
    if (!agent.validateConfig()) {
      throw new AgentSyncException(
          ("Agent \"%s\" in %s was not started because validateConfig() returned false. Fix its"
                  + " configuration, or have validateConfig() throw an exception that says what is wrong.")
              .formatted(agent.name(), context.location()));
    }
  }

  private AgentLease registerWhenFree() throws InterruptedException {
    while (true) {
      try {
        AgentLease held = register();
        retries.registered();
        return held;
      } catch (AgentConflictException refusal) {
        retries.accept(refusal);
      } catch (StoreException failure) {
        if (!StoreErrors.mayPass(failure)) {
          throw failure;
        }
        retries.storeFailed(failure);
      }
      LockSupport.parkNanos(this, PAUSE_NANOS);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  private AgentLease register() {
    AgentLease held =
        new Leases(context)
            .lease(
                agent.name(),
                agent.role(),
                agent.defaultRole(),
                agent.capabilities(),
                agent.metadata(),
                !teammates.equals(Teammates.NONE));
    lease = held;
    held.pinThread();
    held.activate();
    context.beginAnew(agent.name());
    return held;
  }

  private void endWith(Throwable failure) {
    failed = true;
    // The teammates come first, because the registry can end their waits too.
    boolean stopped = teammates.threw(failure, wasStopped(failure));
    withdrawAfter(failure);
    inSpiteOf(failure, () -> updateRegistry(failure, stopped));
  }

  private void withdrawAfter(Throwable failure) {
    inSpiteOf(failure, teammates::explainWithdrawals);
    inSpiteOf(failure, results::withdrawAll);
    inSpiteOf(failure, gathers::close);
  }

  /**
   * Deregisters an agent that was stopped. Outside a job, one that failed stays registered, for
   * operators to see.
   */
  private void updateRegistry(Throwable failure, boolean stopped) {
    if (stage == Stage.REGISTRATION) {
      // Another process may hold the name.
      return;
    }
    AgentLease held = lease == null ? register() : lease;
    if (stopped || wasStopped(failure)) {
      held.noteStop();
      held.recordStop();
      held.deregister();
    } else if (failure instanceof CommandFailure) {
      // The tool exits next, so this leaves the same record as exec does.
      AgentFailure exit = Failures.ofBlock(failure, context.run());
      held.fail(exit.error(), exit.detail());
    } else if (failure instanceof GuestDroppedException && !context.scope().isJob()) {
      held.fail(String.valueOf(failure.getMessage()), Failures.ofExecution(failure));
    } else if (context.scope().isJob()) {
      // A service would otherwise hold the agent forever. The failure stays on record (JOB-7).
      held.deregister(Optional.of(Failures.ofBlock(failure, context.run())));
    } else {
      String action =
          "%s failed: %s".formatted(stage.label, Failures.ofBlock(failure, context.run()).error());
      held.fail(FreeText.toStore(action, Failures.LONGEST_TEXT), Failures.ofExecution(failure));
    }
  }
}
