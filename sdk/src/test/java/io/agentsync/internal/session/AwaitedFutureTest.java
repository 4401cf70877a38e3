package io.agentsync.internal.session;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.sampling.FutureWait.Use;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A future knows which threads are blocked on it. */
@Timeout(30)
class AwaitedFutureTest {

  private final AwaitedFuture<String> future = new AwaitedFuture<>(null);

  @Test
  void getBlocks() throws Exception {
    assertThat(useDuring(future::get)).isEqualTo(Use.BLOCKED);
  }

  @Test
  void joiningADerivedFutureBlocks() throws Exception {
    assertThat(useDuring(future.thenApply(String::trim).thenApply(String::trim)::join))
        .isEqualTo(Use.BLOCKED);
  }

  @Test
  void aComposedFutureNeedsItsSecondStage() throws Exception {
    AwaitedFuture<String> first = new AwaitedFuture<>(null);
    CompletableFuture<String> composed = first.thenCompose(any -> future);
    first.complete("first");

    assertThat(useDuring(composed::get)).isEqualTo(Use.BLOCKED);
  }

  @Test
  void aFutureThatAnotherCanCompleteDoesNotCount() throws Exception {
    assertThat(useDuring(future.applyToEither(new CompletableFuture<>(), String::trim)::get))
        .isEqualTo(Use.NONE);
  }

  @Test
  void aTimedGetIsToldApart() throws Exception {
    assertThat(useDuring(() -> future.get(1, DAYS))).isEqualTo(Use.TIMED);
  }

  @Test
  void aTimedGetAfterATimeoutIsPolling() throws Exception {
    assertThat(useDuring(afterATimeout(() -> future.thenApply(String::trim).get(1, DAYS))))
        .isEqualTo(Use.POLLING);
  }

  @Test
  void aGetWithoutATimeoutEndsThePolling() throws Exception {
    assertThat(useDuring(afterATimeout(future::get))).isEqualTo(Use.BLOCKED);
  }

  @Test
  void theCallsOfOtherThreadsDoNotCount() {
    assertThatThrownBy(() -> future.get(0, NANOSECONDS)).isInstanceOf(TimeoutException.class);

    assertThat(future.useWithDerived(new Thread(() -> {}))).isEqualTo(Use.NONE);
  }

  private Callable<String> afterATimeout(Callable<String> call) {
    return () -> {
      try {
        return future.get(0, NANOSECONDS);
      } catch (TimeoutException e) {
        return call.call();
      }
    };
  }

  private Use useDuring(Callable<String> call) throws InterruptedException {
    Thread thread = new Thread(new FutureTask<>(call));
    thread.start();
    try {
      while (thread.getState() != Thread.State.WAITING
          && thread.getState() != Thread.State.TIMED_WAITING) {
        Thread.sleep(1);
      }
      return future.useWithDerived(thread);
    } finally {
      future.complete("done");
      thread.join();
    }
  }
}
