package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class AtATimeTest extends SyncJobTestBase {

  private static final Executor NEW_THREADS = task -> new Thread(task).start();

  /** Short, because the timer first looks at the test's clock after this much real time. */
  private static final Duration LIMIT = Duration.ofMillis(50);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void exactlyThatManyWorkersRunAtTheSameTime(boolean withExecutor) throws Exception {
    Semaphore service = new Semaphore(5);
    CyclicBarrier full = new CyclicBarrier(5);
    List<Integer> inputs = IntStream.range(0, 60).boxed().toList();
    FanOut<Integer, Integer> fanOut =
        job.fanOut(
            "g",
            inputs,
            Integer.class,
            (me, input) -> {
              if (!service.tryAcquire()) {
                throw new IOException("HTTP 429 Too Many Requests");
              }
              full.await();
              service.release();
              return input;
            });

    assertThat((withExecutor ? fanOut.on(NEW_THREADS) : fanOut).atATime(5).await().list())
        .isEqualTo(inputs);
  }

  @Test
  void workersStartInTheOrderOfTheInputs() throws Exception {
    List<String> inputs = List.of("c", "a", "d", "b");

    job.fanOut("g", inputs, String.class, this::echo).atATime(1).await();

    assertThat(ran).isEqualTo(inputs);
  }

  @Test
  void aFailedWorkerMakesRoomForTheNext() throws Exception {
    Gathered<String> found =
        fanOut((me, input) -> input.equals("a") ? broken() : input).atATime(1).awaitOutcome();

    assertThat(found.list()).containsExactly("b", "c");
  }

  @Test
  void anExecutorWithFewerThreadsStillRunsEveryWorker() throws Exception {
    assertThat(fanOut(this::echo).on(oneThread).atATime(2).await().list()).isEqualTo(ABC);
  }

  @Test
  void anExecutorWithFewerThreadsKeepsTheOrder() throws Exception {
    fanOut(this::echo).on(oneThread).atATime(2).await();

    assertThat(ran).isEqualTo(ABC);
  }

  @Test
  void anInlineExecutorRunsTheWorkersInOrder_andPassesOnEachResult() throws Exception {
    List<String> events = new ArrayList<>();

    fanOut(
            (me, input) -> {
              events.add("run " + input);
              return input;
            })
        .on(Runnable::run)
        .atATime(2)
        .onResult((input, result) -> events.add("got " + result))
        .await();

    assertThat(events).containsExactly("run a", "got a", "run b", "got b", "run c", "got c");
  }

  @Test
  void aRejectionFailsOnlyOneWorker() throws Exception {
    AtomicBoolean first = new AtomicBoolean(true);
    Executor rejectsOnce =
        task -> {
          if (first.getAndSet(false)) {
            throw new RejectedExecutionException("full");
          }
          oneThread.execute(task);
        };

    assertThat(fanOut(this::echo).on(rejectsOnce).atATime(1).awaitOutcome().list())
        .containsExactly("b", "c");
  }

  @Test
  void anExecutorThatRejectsEverythingFailsEveryWorker() throws Exception {
    oneThread.shutdown();

    assertThat(fanOut(this::echo).on(oneThread).atATime(1).awaitOutcome().failures()).hasSize(3);
  }

  @Test
  void g16_timeInTheQueueDoesNotCount() throws Exception {
    Gathered<String> found =
        fanOut(
                (me, input) -> {
                  time.advance(Duration.ofMinutes(59));
                  return input;
                })
            .atATime(1)
            .eachWithin(Duration.ofHours(1))
            .await();

    assertThat(found.list()).isEqualTo(ABC);
  }

  @Test
  void withinStillLimitsTheWholeFanOut() throws Exception {
    var lead = fanOut(this::hang).atATime(1).within(Duration.ofHours(1)).awaitAsync();
    started.acquire();

    advanceAndPoll(Duration.ofHours(1));

    assertThat(lead.get().result().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
  }

  @Test
  void withoutEachWithin_aWorkerHasTheDefaultTimeout() throws Exception {
    try (AgentSynchronizer quick =
            AgentSynchronizer.builder().store("memory://quick").time(time).timeout(LIMIT).build();
        SyncJob other = quick.job("k")) {
      var lead = other.fanOut("g", List.of("a"), String.class, this::hang).atATime(1).awaitAsync();
      started.acquire();

      time.advance(LIMIT);

      assertThat(lead.get().failure(0).orElseThrow().message()).startsWith("timed out after 50ms");
    }
  }

  @Test
  @Tag("needs-time")
  void aWorkerThatIgnoresItsTimeoutDoesNotHoldUpTheQueue() throws Exception {
    Semaphore never = new Semaphore(0);
    var lead =
        fanOut(
                (me, input) -> {
                  if (input.equals("a")) {
                    started.release();
                    never.acquireUninterruptibly();
                  }
                  return input;
                })
            .atATime(1)
            .eachWithin(LIMIT)
            .awaitAsync();
    started.acquire();

    time.advance(LIMIT);

    assertThat(lead.get().list()).containsExactly("b", "c");
    never.release();
  }

  @Test
  void job06_cancelingStartsNoQueuedWorker() throws Exception {
    var lead = fanOut(this::hang).on(oneThread).atATime(1).awaitAsync();
    started.acquire();

    job.cancel("no longer needed");
    lead.get();
    drain();

    assertThat(ran).containsExactly("a");
  }

  @Test
  void noInputsIsASuccess() throws Exception {
    assertThat(
            job.fanOut("g", List.<String>of(), String.class, this::echo).atATime(2).await().list())
        .isEmpty();
  }

  @Test
  void zeroIsRefused() {
    assertThatThrownBy(() -> fanOut(this::echo).atATime(0))
        .isInstanceOf(InvalidRequestException.class);
  }
}
