package io.agentsync;

import io.agentsync.admin.NewCauses;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.Cause;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes results to listeners, and new causes, for which it reads the store every few seconds. */
final class ListenerThread implements AutoCloseable, BiConsumer<String, SyncResult> {

  private static final Logger LOG = LoggerFactory.getLogger(ListenerThread.class);
  private static final String NAME = "agent-sync-listener";
  private static final long PERIOD_SECONDS = 5;
  private static final long CLOSE_TIMEOUT_SECONDS = 2;

  private final List<SyncListener> listeners;
  private final NewCauses causes = new NewCauses();
  private boolean failed;
  private final ScheduledThreadPoolExecutor thread = Threads.scheduler(NAME);

  private ListenerThread(List<SyncListener> listeners) {
    this.listeners = listeners;
    thread.setRejectedExecutionHandler(
        (work, closed) -> LOG.warn("a result came after its synchronizer was closed"));
  }

  /** Returns a thread for listeners; empty if there are none. */
  static Optional<ListenerThread> of(List<SyncListener> listeners) {
    return listeners.isEmpty()
        ? Optional.empty()
        : Optional.of(new ListenerThread(List.copyOf(listeners)));
  }

  @Override
  public void accept(String agent, SyncResult result) {
    thread.execute(() -> tell(listener -> listener.onResult(agent, result)));
  }

  void watchCauses(StoreAdmin admin, TimeSource time) {
    ScheduledFuture<?> unused =
        thread.scheduleWithFixedDelay(
            () -> pollCauses(admin, time), 0, PERIOD_SECONDS, TimeUnit.SECONDS);
  }

  private void pollCauses(StoreAdmin admin, TimeSource time) {
    try {
      for (Cause cause : causes.among(admin.survey().causes(), time.now().wall())) {
        tell(listener -> listener.onCause(cause));
      }
      failed = false;
    } catch (RuntimeException e) {
      if (!failed) {
        LOG.warn("cannot look for causes until this is mended", e);
      }
      failed = true;
    }
  }

  /** An exception of one listener must not stop the others, nor the thread. */
  private void tell(Consumer<SyncListener> call) {
    for (SyncListener listener : listeners) {
      try {
        call.accept(listener);
      } catch (RuntimeException | Error e) {
        LOG.warn("a listener failed", e);
      }
    }
  }

  /** Ends the search for causes, and waits a moment until the last results are passed on. */
  @Override
  public void close() {
    thread.shutdown();
    if (Thread.currentThread().getName().equals(NAME)) {
      // A listener closes the synchronizer, and would wait for itself.
      return;
    }
    try {
      if (!thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("a listener is still busy");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
