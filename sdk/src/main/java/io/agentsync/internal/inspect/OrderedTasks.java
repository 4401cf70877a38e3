package io.agentsync.internal.inspect;

import io.agentsync.internal.thread.Threads;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on several threads, and hands their results back in order, on the thread that has
 * added them. That thread waits whenever the unfinished tasks hold too much memory. This class is
 * not thread-safe.
 */
final class OrderedTasks implements AutoCloseable {

  /** Keeps the threads busy while the caller lists further work, however small the tasks are. */
  private static final int MOST_TASKS = 256;

  private record Task<T>(long bytes, CompletableFuture<T> result, Consumer<T> then) {
    void finish() {
      try {
        then.accept(result.join());
      } catch (CompletionException e) {
        if (e.getCause() instanceof Error error) {
          throw error;
        }
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }
  }

  private final @Nullable ExecutorService pool;
  private final long mostBytes;
  private final Queue<Task<?>> unfinished = new ArrayDeque<>();
  private long bytes;

  /** With one thread, the caller runs each task itself. Otherwise, threads start on demand. */
  OrderedTasks(int threads, long mostBytes) {
    this.pool = threads == 1 ? null : Threads.pool("agent-sync-reports", threads);
    this.mostBytes = mostBytes;
  }

  /** Adds a task that holds some bytes until its result has been handed back. */
  <T> void add(long held, Supplier<T> task, Consumer<T> then) {
    if (pool == null) {
      then.accept(task.get());
      return;
    }
    unfinished.add(new Task<>(held, CompletableFuture.supplyAsync(task, pool), then));
    bytes += held;
    while (!unfinished.isEmpty()
        && (unfinished.size() > MOST_TASKS || unfinished.element().result().isDone())) {
      finishOldest();
    }
  }

  /** Waits until enough tasks have finished for this many more bytes to fit the limit. */
  void makeRoom(long wanted) {
    while (!unfinished.isEmpty() && bytes + wanted > mostBytes) {
      finishOldest();
    }
  }

  /** Waits for all tasks. */
  void finish() {
    while (!unfinished.isEmpty()) {
      finishOldest();
    }
  }

  private void finishOldest() {
    Task<?> oldest = unfinished.remove();
    bytes -= oldest.bytes();
    oldest.finish();
  }

  /** Drops the tasks that have not begun. */
  @Override
  public void close() {
    if (pool != null) {
      pool.shutdownNow();
    }
  }
}
