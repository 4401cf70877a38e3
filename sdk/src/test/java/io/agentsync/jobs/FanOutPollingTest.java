package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class FanOutPollingTest extends SyncJobTestBase {

  private static final Duration BRIEFLY = Duration.ofMillis(1);

  @Test
  void theLeadStaysBetweenPolls() throws Exception {
    polled();

    assertThat(status().leads()).containsExactly("g-lead");
  }

  @Test
  void aLaterPollWritesNothing() throws Exception {
    FanOut<String, String> work = polled();
    var before = status().changedAt();
    time.advance(BRIEFLY);

    work.poll(BRIEFLY);

    assertThat(status().changedAt()).isEqualTo(before);
  }

  @Test
  void theDeadlineStopsTheWorkersBetweenPolls() throws Exception {
    FanOut<String, String> work = polled();

    time.advance(AgentSynchronizer.DEFAULT_TIMEOUT);

    interrupted.acquire(3);
    assertThat(work.awaitOutcome().result().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
  }

  @Test
  void closingTheSynchronizerStopsTheWorkersBetweenPolls() throws Exception {
    FanOut<String, String> work = polled();

    sync.close();

    interrupted.acquire(3);
    assertThatThrownBy(work::await).hasMessageContaining("was stopped");
  }

  @Test
  void reopeningLeavesAPolledAttemptAlone() throws Exception {
    fanOut((me, input) -> input.equals("a") ? broken() : hang(me, input))
        .on(oneThread)
        .poll(BRIEFLY);
    started.acquire();

    job.reopen();

    assertThat(status().point().generation()).isEqualTo(1);
  }

  @Test
  void resultsFromBetweenPollsReachTheCallbackOnTheCallersThread() throws Exception {
    List<Thread> threads = new CopyOnWriteArrayList<>();

    finishedAfterAPoll((input, result) -> threads.add(Thread.currentThread())).await();

    assertThat(threads).hasSize(3).containsOnly(Thread.currentThread());
  }

  @Test
  void aFutureCanTakeOverAfterAPoll() throws Exception {
    finishedAfterAPoll((input, result) -> ran.add(result)).awaitAsync().get();

    assertThat(ran).containsExactlyInAnyOrderElementsOf(ABC);
  }

  @Test
  void aSecondFanOutWithTheSameIdIsToldAboutTheId() throws Exception {
    polled();

    assertThatThrownBy(fanOut(this::echo)::await)
        .hasMessageContaining("give each fan-out its own ID");
  }

  private FanOut<String, String> finishedAfterAPoll(BiConsumer<String, String> callback)
      throws InterruptedException {
    List<Runnable> queued = new CopyOnWriteArrayList<>();
    FanOut<String, String> work = fanOut((me, input) -> input).on(queued::add).onResult(callback);
    work.poll(BRIEFLY);
    queued.forEach(Runnable::run);
    return work;
  }

  private FanOut<String, String> polled() throws InterruptedException {
    FanOut<String, String> work = fanOut(this::hang);
    work.poll(BRIEFLY);
    started.acquire(3);
    return work;
  }
}
