package io.agentsync.internal.agent;

import io.agentsync.internal.barrier.PhaseWaits;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Delivery;
import io.agentsync.model.text.FreeText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The registration and the pending calls of an {@code Agent}, from joining to closing. */
public final class JoinedAgent {

  /** What an agent does between its registration and its end. */
  public interface Block<T extends @Nullable Object, E extends Exception> {
    T call(JoinedAgent me) throws E, InterruptedException;
  }

  public final ScopeContext context;
  public final String name;
  private final AgentLease lease;
  public final AgentWaits waits;
  public final Need need;

  /** Completes when a worker has nothing left to write to its gather. */
  public final CompletableFuture<Boolean> delivered = new CompletableFuture<>();

  private final AtomicBoolean closed = new AtomicBoolean();

  /** By the first phase of each team. */
  private final Map<String, PhaseWaits> teams = new ConcurrentHashMap<>();

  public JoinedAgent(ScopeContext context, String name, AgentLease lease, Need need) {
    this.waits = new AgentWaits(context);
    this.need = need;
    this.context = context;
    this.name = name;
    this.lease = lease;
  }

  public static JoinedAgent join(
      ScopeContext context,
      String name,
      String role,
      Set<String> capabilities,
      Optional<String> gatherId) {
    AgentLease lease = new Leases(context).lease(name, role, capabilities, gatherId);
    try {
      lease.activate();
      context.beginAnew(name);
      return new JoinedAgent(context, name, lease, new WatchedNeed(context, gatherId));
    } catch (RuntimeException e) {
      lease.close();
      throw e;
    }
  }

  /** Runs a block and closes the agent. If the block fails, records its exception. */
  public <T extends @Nullable Object, E extends Exception> T runAndClose(Block<T, E> block)
      throws E, InterruptedException {
    lease.pinThread();
    T result;
    try {
      result = block.call(this);
    } catch (Throwable thrown) {
      Failures.inSpiteOf(
          thrown,
          () -> {
            if (lease.stopped() || Failures.isInterrupt(thrown)) {
              lease.recordStop();
            }
          });
      if (isStop(thrown, Failures.Interrupt.STOPS)) {
        lease.noteStop();
      }
      Failures.inSpiteOf(thrown, () -> close(failure(thrown)));
      throw thrown;
    }
    lease.noteReturn();
    close(Optional.empty());
    return result;
  }

  /** Runs a block as a worker, which a shutdown waits for, and delivers what it returns. */
  public static <E extends Exception> Delivery deliver(
      ScopeContext context,
      String name,
      String role,
      Set<String> capabilities,
      String gatherId,
      Block<?, E> block)
      throws E, InterruptedException {
    ScopeContext owner = context.forWorker();
    StoreHandle handle = owner.handle();
    try (var _ =
        handle
            .workers()
            .admit(handle.workers().ofThisThread())
            .orElseThrow(() -> handle.refusal("Worker " + name))) {
      JoinedAgent worker = join(owner, name, role, capabilities, Optional.of(gatherId));
      WorkerBlock work =
          new WorkerBlock(
              owner, gatherId, name, name, name, worker.need, new DelayedWrites(), worker::failure);
      return worker.<Delivery, E>runAndClose(me -> work.<E>run(() -> me.returned(block.call(me))));
    }
  }

  /** Returns what to record about an exception; empty if the agent was only stopped. */
  Optional<AgentFailure> failure(Throwable thrown) {
    return isStop(thrown, Failures.Interrupt.STOPS)
        ? Optional.empty()
        : Optional.of(Failures.ofBlock(thrown, context.run()));
  }

  public boolean isStop(Throwable thrown, Failures.Interrupt interrupt) {
    boolean told = lease.stopped() || need.wasStopped();
    return Failures.isStop(thrown, told, context.scope(), interrupt);
  }

  /**
   * Notes that a worker's code has returned, so that Ctrl-C does not lose what has been paid for.
   */
  public <T> @Nullable T returned(@Nullable T result) {
    lease.delayExitUntil(delivered);
    return result;
  }

  /** Stops sampling the agent's thread, which only waits for a command. */
  public void endSampling() {
    lease.endSampling();
  }

  /** Returns false once the agent has been closed, or its process has withdrawn it. */
  public boolean isRegistered() {
    return !closed.get() && lease.isRegistered();
  }

  public boolean isNeeded() {
    return !closed.get() && need.isNeeded();
  }

  public void progress() {
    if (!closed.get()) {
      lease.progress();
    }
  }

  public void report(@Nullable String action, Optional<Duration> expected) {
    if (need.wasStopped()) {
      // A worker that is about to finish must not lose its result over a progress report.
      return;
    }
    requireOpen();
    lease.update(AgentStatus.ACTIVE, FreeText.action(action), expected);
  }

  /** Records that the agent has reached the end of its work, which a stop does not. */
  public void conclude() {
    if (!closed.get()) {
      lease.update(AgentStatus.INACTIVE, "finished", Optional.empty());
    }
  }

  /** Returns the calls by which this agent is a member of a team. */
  public PhaseWaits phaseWaits() {
    return new PhaseWaits(
        context, name, this::requireOpen, lease, teams::put, (phase, wait) -> cancelOnClose(wait));
  }

  /** Closes the agent for a caller whose exception, if there is one, cannot be seen from here. */
  public void close() {

    if (lease.stopped()
        // An application's shutdown hook may close its agent before the library's hook has begun.
        || StoreHandle.isJvmShuttingDown()
        || Thread.currentThread().isInterrupted()
        || teams.values().stream().anyMatch(PhaseWaits::isCutShort)) {
      lease.noteStop();
    }
    close(Optional.empty());
  }

  public void close(Optional<AgentFailure> failure) {
    delivered.complete(true);
    if (closed.compareAndSet(false, true)) {
      try (lease) {
        need.close();
        waits.close();
        lease.deregister(failure);
      }
    }
  }

  /** Marks the agent as closed, and returns whether the caller now has to end its lease. */
  public boolean detach() {
    return closed.compareAndSet(false, true);
  }

  public void cancelOnClose(CompletableFuture<?> call) {
    waits.begun(call);
  }

  public void requireOpen() {
    if (closed.get()) {
      throw new AgentSyncException(
          "Agent \"%s\" in %s has been closed. Create a new one with agent(...).join()."
              .formatted(name, context.location()));
    }
  }
}
