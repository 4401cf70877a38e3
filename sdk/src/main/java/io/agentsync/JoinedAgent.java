package io.agentsync;

import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.text.FreeText;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The registration and the pending calls of an {@link Agent}, from joining to closing. */
final class JoinedAgent {

  private final AgentSynchronizer synchronizer;
  private final String name;
  private final AgentLease lease;
  final AgentWaits waits;
  final Need need;

  /** Completes when a worker has nothing left to write to its gather. */
  final CompletableFuture<Boolean> delivered = new CompletableFuture<>();

  private final AtomicBoolean closed = new AtomicBoolean();

  JoinedAgent(AgentSynchronizer synchronizer, String name, AgentLease lease, Need need) {
    this.waits = new AgentWaits(synchronizer);
    this.need = need;
    this.synchronizer = synchronizer;
    this.name = name;
    this.lease = lease;
  }

  static JoinedAgent join(
      AgentSynchronizer synchronizer,
      String name,
      String role,
      Set<String> capabilities,
      Optional<String> gatherId) {
    AgentLease lease = synchronizer.registry().lease(name, role, capabilities, gatherId);
    try {
      lease.activate();
      synchronizer.beginAnew(name);
      return new JoinedAgent(synchronizer, name, lease, new WatchedNeed(synchronizer, gatherId));
    } catch (RuntimeException e) {
      lease.close();
      throw e;
    }
  }

  /** Runs a block and closes the agent. If the block fails, records its exception. */
  <T extends @Nullable Object, E extends Exception> T runAndClose(
      Agent agent, Agent.Task<T, E> block) throws E, InterruptedException {
    lease.pinThread();
    T result;
    try {
      result = block.call(agent);
    } catch (Throwable thrown) {
      Failures.inSpiteOf(
          thrown,
          () -> {
            if (lease.stopped() || Failures.isInterrupt(thrown)) {
              lease.recordStop();
            }
          });
      Failures.inSpiteOf(thrown, () -> close(failure(thrown)));
      throw thrown;
    }
    close(Optional.empty());
    return result;
  }

  /** Returns what to record about an exception; empty if the agent was only stopped. */
  Optional<AgentFailure> failure(Throwable thrown) {
    return isStop(thrown, Failures.Interrupt.STOPS)
        ? Optional.empty()
        : Optional.of(Failures.ofBlock(thrown, synchronizer.run()));
  }

  boolean isStop(Throwable thrown, Failures.Interrupt interrupt) {
    boolean told = lease.stopped() || need.wasStopped();
    return Failures.isStop(thrown, told, synchronizer.scope(), interrupt);
  }

  /**
   * Notes that a worker's code has returned, so that Ctrl-C does not lose what has been paid for.
   */
  <T> @Nullable T returned(@Nullable T result) {
    lease.delayExitUntil(delivered);
    return result;
  }

  /** Stops sampling the agent's thread, which only waits for a command. */
  void endSampling() {
    lease.endSampling();
  }

  /** Returns false once the agent has been closed, or its process has withdrawn it. */
  boolean isRegistered() {
    return !closed.get() && lease.isRegistered();
  }

  boolean isNeeded() {
    return !closed.get() && need.isNeeded();
  }

  void progress() {
    if (!closed.get()) {
      lease.progress();
    }
  }

  void report(@Nullable String action, Optional<Duration> expected) {
    if (need.wasStopped()) {
      // A worker that is about to finish must not lose its result over a progress report.
      return;
    }
    requireOpen();
    lease.update(AgentStatus.ACTIVE, FreeText.action(action), expected);
  }

  /** Records that the agent has reached the end of its work, which a stop does not. */
  void conclude() {
    if (!closed.get()) {
      lease.update(AgentStatus.INACTIVE, "finished", Optional.empty());
    }
  }

  void close(Optional<AgentFailure> failure) {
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
  boolean detach() {
    return closed.compareAndSet(false, true);
  }

  void cancelOnClose(CompletableFuture<?> call) {
    waits.begun(call);
  }

  void requireOpen() {
    if (closed.get()) {
      throw new AgentSyncException(
          "Agent \"%s\" in %s has been closed. Create a new one with agent(...).join()."
              .formatted(name, synchronizer.location()));
    }
  }
}
