package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.SyncJob;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.Gathered;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the round trips of whole jobs, and tests the shortcuts that keep them few. */
class JobRoundTripsTest {
  private static final Scope JOB = Scope.ofJob("j");

  private final DistantStore store = new DistantStore(Duration.ofMillis(20));
  private final AgentSynchronizer sync = store.far();

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aFanOutOfFiveWorkersTakesAtMostTwentyRoundTrips() throws Exception {
    assertThat(costOfFanOut(5, it -> it)).isLessThanOrEqualTo(20);
  }

  @Test
  void theSameHoldsOnTheCallersExecutor() throws Exception {
    assertThat(costOfFanOut(5, it -> it.on(task -> new Thread(task).start())))
        .isLessThanOrEqualTo(20);
  }

  @Test
  void aFanOutOfOneWorkerTakesAtMostThirteen() throws Exception {
    assertThat(costOfFanOut(1, it -> it)).isLessThanOrEqualTo(13);
  }

  @Test
  @Tag("slow")
  void fiftyWorkersTakeAtMostThreeTimesAsManyAsFive() throws Exception {
    assertThat(costOfFanOut(50, it -> it)).isLessThanOrEqualTo(3 * costOfFanOut(5, it -> it));
  }

  @Test
  void anotherProcessCannotTakeANameInTheSameJob() {
    sync.in(JOB).agent("writer").join();

    assertThatThrownBy(() -> store.near().in(JOB).agent("writer").join())
        .isInstanceOf(AgentConflictException.class);
  }

  @Test
  void closingAnAgentLeavesItsSuccessorRegistered() {
    Agent first = sync.in(JOB).agent("writer").join();
    AgentSynchronizer other = store.near().in(JOB);
    other.registry().deregisterAgent("writer");
    other.agent("writer").join();

    first.close();

    assertThat(other.registry().getActiveAgents()).containsExactly("writer");
  }

  /**
   * Returns the least of four jobs, which leaves out connecting and most of the session's timers.
   */
  private long costOfFanOut(int workers, UnaryOperator<FanOut<Integer, String>> options)
      throws InterruptedException {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {

      long before = store.link.roundTrips();
      String id = fanOut(workers, options);
      least = Math.min(least, store.link.roundTrips() - before);
      assertThat(store.near().in(Scope.ofJob(id)).registry().agents())
          .as("agents whose release was not counted")
          .isEmpty();
    }
    return least;
  }

  private String fanOut(int workers, UnaryOperator<FanOut<Integer, String>> options)
      throws InterruptedException {
    CyclicBarrier together = new CyclicBarrier(workers);
    List<Integer> inputs = IntStream.range(0, workers).boxed().toList();
    try (SyncJob job = sync.job()) {
      Gathered<String> found =
          options
              .apply(
                  job.fanOut(
                      "found",
                      inputs,
                      String.class,
                      (me, input) -> {
                        together.await();
                        return "x".repeat(1000);
                      }))
              .await();
      assertThat(found.values()).hasSize(workers);
      return job.id();
    }
  }
}
