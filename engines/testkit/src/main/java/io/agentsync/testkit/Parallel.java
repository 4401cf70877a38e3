package io.agentsync.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;

/** Runs work on several threads that start at the same moment. */
final class Parallel {

  private static final long MAX_WAIT_SECONDS = 60;

  private Parallel() {}

  /**
   * Runs work on each thread and returns the results; fails if any of them fails.
   *
   * @param work returns the work of a thread by its number, counted from 0
   */
  static <T> List<T> run(int size, IntFunction<Callable<T>> work) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(size);
    try {
      CountDownLatch ready = new CountDownLatch(size);
      List<Future<T>> futures = new ArrayList<>();
      for (int i = 0; i < size; i++) {
        Callable<T> own = work.apply(i);
        futures.add(threads.submit(() -> together(ready, own)));
      }
      List<T> results = new ArrayList<>();
      for (Future<T> future : futures) {
        results.add(get(future));
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  private static <T> T together(CountDownLatch ready, Callable<T> work) throws Exception {
    ready.countDown();
    ready.await();
    return work.call();
  }

  private static <T> T get(Future<T> future) throws InterruptedException, TimeoutException {
    try {
      return future.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new AssertionError("a parallel thread failed", e.getCause());
    }
  }
}
