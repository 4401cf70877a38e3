package io.agentsync.internal.view;

import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalStore;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A read that its caller can leave behind, so that a slow server cannot hold the caller (SP-12).
 *
 * @param <T> the result
 */
public final class BoundedRead<T> {

  private final FutureTask<T> task;

  /** Starts a read on a new thread. A store on this machine is read here, without a limit. */
  public BoundedRead(JournalStore store, String threadName, Supplier<T> read) {
    task = new FutureTask<>(read::get);
    if (store.onOneMachine()) {
      task.run();
    } else {
      Threads.daemon(threadName, task).start();
    }
  }

  /** Returns the result, or throws what the read has thrown. This may be called repeatedly. */
  public T await(Duration limit) throws InterruptedException, TimeoutException {
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(e);
    }
  }
}
