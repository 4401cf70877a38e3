package io.agentsync.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.agentsync.SynchronizedAgent;
import io.agentsync.jobs.SyncJobTestBase;
import io.agentsync.model.WorkerFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Only an interrupt of the agent's own thread stops the agent. */
@Timeout(60)
class StopOrFailureTest extends SyncJobTestBase {

  @SuppressWarnings("FutureReturnValueIgnored") // The worker waits for them.
  static Stream<Callable<Object>> interruptsOfOtherThreads() {
    InterruptedException interrupt = new InterruptedException();
    return Stream.of(
        throwing(new ExecutionException("the download failed", interrupt)),
        throwing(new CompletionException(new IllegalStateException(interrupt))),
        throwing(new IOException(new ExecutionException(interrupt))),
        () -> CompletableFuture.failedFuture(interrupt),
        () -> CompletableFuture.failedFuture(new IllegalStateException(interrupt)));
  }

  private static Callable<Object> throwing(Exception thrown) {
    return () -> {
      throw thrown;
    };
  }

  private Map<String, WorkerFailure> failures() {
    return status().failures();
  }

  @ParameterizedTest
  @MethodSource("interruptsOfOtherThreads")
  void aBlockDeliversAFailure(Callable<Object> work) {
    assertThatException().isThrownBy(() -> job.agent("w").deliver("g", me -> work.call()));

    assertThat(failures()).containsOnlyKeys("w");
  }

  @ParameterizedTest
  @MethodSource("interruptsOfOtherThreads")
  void anExecutionDeliversAFailure(Callable<Object> work) {
    SynchronizedAgent agent =
        new SynchronizedAgent("w", job.synchronizer()) {
          @Override
          protected boolean validateConfig() {
            return true;
          }

          @Override
          protected Map<String, Object> run() throws Exception {
            deliverToGather("g", work);
            return Map.of();
          }
        };

    assertThatException().isThrownBy(agent::execute);

    assertThat(failures()).containsOnlyKeys("w");
  }

  @ParameterizedTest
  @MethodSource("interruptsOfOtherThreads")
  void aLeadThatRunsItsWorkersItselfIsNotInterrupted(Callable<Object> work) throws Exception {
    var outcome =
        job.fanOut("g", List.of("a", "b"), Object.class, (me, input) -> work.call())
            .on(Runnable::run)
            .awaitOutcome();

    assertThat(outcome.failures()).hasSize(2);
  }

  @Test
  void aWrappedInterruptOfTheWorkerItselfDeliversNothing() {
    Callable<Object> work = throwing(new IOException(new InterruptedException()));

    assertThatException().isThrownBy(() -> job.agent("w").deliver("g", me -> work.call()));

    assertThat(failures()).isEmpty();
  }

  @Test
  void aWorkerOfAFanOutFailsIfOtherCodeInterruptsIt() throws Exception {
    Callable<Object> work = throwing(new InterruptedException());

    var outcome = job.fanOut("g", ABC, Object.class, (me, input) -> work.call()).awaitOutcome();

    assertThat(outcome.failures()).hasSize(3);
  }
}
