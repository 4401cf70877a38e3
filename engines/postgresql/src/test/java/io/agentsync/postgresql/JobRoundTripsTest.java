package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.Gathered;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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

  /** Each heartbeat and poll adds to one job, so this leaves plenty of jobs without any. */
  private static final int MOST_JOBS = 40;

  private final DistantStore store = new DistantStore(Duration.ofMillis(20));
  private final AgentSynchronizer near = store.near();
  private int jobs;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aFanOutOfFiveWorkersTakesAtMostTwentyRoundTrips() throws Exception {
    assertCostOfFanOut(20, 5, it -> it);
  }

  @Test
  void theSameHoldsOnTheCallersExecutor() throws Exception {
    assertCostOfFanOut(20, 5, it -> it.on(task -> new Thread(task).start()));
  }

  @Test
  void aFanOutOfOneWorkerTakesAtMostThirteen() throws Exception {
    assertCostOfFanOut(13, 1, it -> it);
  }

  @Test
  @Tag("full-size-only")
  void fiftyWorkersTakeAtMostThreeTimesAsManyAsFive() throws Exception {
    long cold = costOfFanOut(5, it -> it);
    long five = Math.min(cold, costOfFanOut(5, it -> it));

    assertCostOfFanOut(3 * five, 50, it -> it);
  }

  @Test
  void anotherProcessCannotTakeANameInTheSameJob() {
    InternalAccess.in(store.far(), JOB).agent("writer").join();

    assertThatThrownBy(() -> InternalAccess.in(near, JOB).agent("writer").join())
        .isInstanceOf(AgentConflictException.class);
  }

  @Test
  void closingAnAgentLeavesItsSuccessorRegistered() {
    Agent first = InternalAccess.in(store.far(), JOB).agent("writer").join();
    AgentSynchronizer other = InternalAccess.in(near, JOB);
    other.registry().deregisterAgent("writer");
    other.agent("writer").join();

    first.close();

    assertThat(other.registry().getActiveAgents()).containsExactly("writer");
  }

  /** Repeats a job until one stays within the limit, which leaves out connecting and timers. */
  private void assertCostOfFanOut(
      long limit, int workers, UnaryOperator<FanOut<Integer, String>> options)
      throws InterruptedException {
    List<Long> costs = new ArrayList<>();
    do {
      costs.add(costOfFanOut(workers, options));
    } while (Collections.min(costs) > limit && costs.size() < MOST_JOBS);
    assertThat(Collections.min(costs)).as("the least of %s", costs).isLessThanOrEqualTo(limit);
  }

  private long costOfFanOut(int workers, UnaryOperator<FanOut<Integer, String>> options)
      throws InterruptedException {
    String id = "job" + ++jobs;
    AgentSynchronizer observer = InternalAccess.in(near, Scope.ofJob(id));
    // Starts that reach the session in time share the lead's requests. This is the worse case.
    AgentSynchronizer far =
        store.far(worker -> {
          TestServer.soon(() -> assertThat(observer.gathers().status("found")).isPresent());
          return worker;
        });
    long before = store.link.roundTrips();
    fanOut(far.job(id), workers, options);
    long cost = store.link.roundTrips() - before;
    assertThat(observer.registry().agents()).as("agents whose release was not counted").isEmpty();
    return cost;
  }

  private static void fanOut(
      SyncJob job, int workers, UnaryOperator<FanOut<Integer, String>> options)
      throws InterruptedException {
    CyclicBarrier together = new CyclicBarrier(workers);
    List<Integer> inputs = IntStream.range(0, workers).boxed().toList();
    try (job) {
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
    }
  }
}
