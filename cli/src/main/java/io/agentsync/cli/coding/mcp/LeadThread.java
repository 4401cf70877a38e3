package io.agentsync.cli.coding.mcp;

import io.agentsync.Gathering;
import io.agentsync.model.Gathered;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits as the lead of a gather while the tool call's thread reports progress. A series of short
 * polls would write two records each, and workers are explained only while a lead is waiting.
 */
final class LeadThread {

  /** A poll tells readers that the lead is going to call again, so its absence hides no alarm. */
  private static final Duration UNTIL_STOPPED = Duration.ofDays(3650);

  private final CompletableFuture<Optional<Gathered<Object>>> outcome = new CompletableFuture<>();
  private final Thread thread;

  /** Starts to wait, until the gather ends or {@link #stop} is called. */
  LeadThread(Gathering<Object> gathering) {
    thread =
        Thread.ofPlatform().daemon().name("sync-diag-mcp-lead").unstarted(() -> lead(gathering));
    thread.start();
  }

  private void lead(Gathering<Object> gathering) {
    try {
      outcome.complete(gathering.poll(UNTIL_STOPPED));
    } catch (InterruptedException e) {
      // The tool call is about to return. The gather stays open.
      outcome.complete(Optional.empty());
    } catch (RuntimeException | Error e) {
      outcome.completeExceptionally(e);
    }
  }

  /** Returns a value if the wait is over within the limit, for whatever reason. */
  Optional<LeadThread> awaitEnd(Duration limit) throws InterruptedException {
    try {
      outcome.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      // stop() throws the failure.
    }
    return Optional.of(this);
  }

  /** Ends the wait, and returns the outcome if the lead has collected it. */
  Optional<Gathered<Object>> stop() {
    if (!outcome.isDone()) {
      thread.interrupt();
    }
    try {
      return outcome.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }
}
