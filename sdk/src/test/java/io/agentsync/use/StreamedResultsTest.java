package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.WorkerFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A lead takes results as they arrive, and waits without a thread. */
@Timeout(30)
class StreamedResultsTest {

  private final ManualTime time = new ManualTime();
  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
  private final AgentSynchronizer sync =
      AgentSynchronizer.builder()
          .store("memory://" + UUID.randomUUID())
          .run("job")
          .time(time)
          .build();

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void g13_aResultIsPassedOnWhileTheGatherIsOpen() throws Exception {
    CompletableFuture<Gathered<Integer>> outcome = lead("a", "b").awaitAsync();

    deliver("b", 2);

    assertThat(received.take()).isEqualTo("b=2");
    assertThat(outcome).isNotDone();
  }

  @Test
  void g13_theCallbackHasEveryValueByTheEnd() throws Exception {
    deliver("c", 3);
    CompletableFuture<Gathered<Integer>> outcome = lead("a", "b", "c").awaitAsync();

    deliver("b", 2);
    deliver("a", 1);
    outcome.get();

    assertThat(received).containsExactly("c=3", "b=2", "a=1");
  }

  @Test
  void g13_onlyValuesThatCountArePassedOn() throws Exception {
    CompletableFuture<Gathered<Integer>> outcome = lead("a", "b", "c").awaitAsync();

    deliver("stranger", 0);
    deliver("a", 1);
    assertThatThrownBy(() -> deliver("a", 9)).isInstanceOf(InvalidRequestException.class);
    deliver("b", "not a number");
    sync.gathers().fail("g", "c", WorkerFailure.reported("no quota"));
    outcome.get();

    assertThat(received).containsExactly("a=1");
  }

  @Test
  void g13_aResumedWaitRepeatsNoResult() throws Exception {
    Gathering<Integer> lead = lead("a", "b");
    deliver("b", 2);
    assertThat(lead.poll(Duration.ofMillis(1))).isEmpty();

    deliver("a", 1);
    lead.await();

    assertThat(received).containsExactly("b=2", "a=1");
  }

  @Test
  void g13_aLeadThatAsksForOtherWorkersGetsNoResults() throws Exception {
    deliver("a", 1);
    sync.gathers().gather("g", "first", Integer.class).from("a", "b").poll(Duration.ofMillis(1));

    lead("a", "c").awaitOutcome();

    assertThat(received).isEmpty();
  }

  @Test
  void theCallbackOfABlockingLeadRunsOnItsThreadAndMayUseTheGather() throws Exception {
    Set<Thread> threads = new HashSet<>();
    deliver("a", 1);

    lead("a", "b")
        .onResult((worker, value) -> {
          threads.add(Thread.currentThread());
          deliver("b", 2);
        })
        .await();

    assertThat(threads).containsExactly(Thread.currentThread());
  }

  @Test
  void aCallbackThatThrowsEndsTheWaitButNotTheGather() {
    deliver("a", 1);

    assertThatThrownBy(failingLead()::await).hasMessage("client is gone");
    assertOpenWithoutALead();
  }

  @Test
  void aCallbackThatThrowsFailsTheFuture() {
    deliver("a", 1);

    assertThatThrownBy(failingLead().awaitAsync()::get).hasRootCauseMessage("client is gone");
  }

  @Test
  void aFutureTimesOutByAManualClock() throws Exception {
    CompletableFuture<Gathered<Integer>> outcome =
        lead("a").within(Duration.ofHours(1)).awaitAsync();

    time.advance(Duration.ofHours(1));

    assertThat(outcome.get().result().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
  }

  @Test
  void cancelingADerivedFutureLeavesTheGatherOpen() {
    lead("a").awaitAsync().thenApply(Gathered::values).cancel(false);

    assertOpenWithoutALead();
  }

  @Test
  void closingTheAgentCancelsItsFuture() {
    CompletableFuture<Gathered<Integer>> outcome;
    try (Agent lead = sync.agent("lead").join()) {
      outcome = lead.gather("g", Integer.class).from("a").awaitAsync();
    }

    assertThat(outcome).isCancelled();
  }

  @Test
  void closingTheSynchronizerFailsTheFuture() {
    CompletableFuture<Gathered<Integer>> outcome = lead("a").awaitAsync();

    sync.close();

    assertThatThrownBy(outcome::get)
        .hasMessageEndingWith("Agent lead was stopped while it was waiting at g.");
  }

  @Test
  void manyFuturesOccupyNoThreads() {
    int before = Thread.activeCount();

    List<CompletableFuture<Gathered<Integer>>> waits =
        IntStream.range(0, 200)
            .mapToObj(
                i -> sync.gathers().gather("g" + i, "lead", Integer.class).from("a").awaitAsync())
            .toList();

    assertThat(waits).noneMatch(CompletableFuture::isDone);
    assertThat(Thread.activeCount()).isLessThan(before + 20);
  }

  private Gathering<Integer> lead(String... workers) {
    return sync.gathers()
        .gather("g", "lead", Integer.class)
        .from(workers)
        .onResult((worker, value) -> received.add(worker + "=" + value));
  }

  private Gathering<Integer> failingLead() {
    return lead("a", "b")
        .onResult((worker, value) -> {
          throw new IllegalStateException("client is gone");
        });
  }

  private void deliver(String worker, Object result) {
    sync.gathers().deliver("g", worker, result);
  }

  private void assertOpenWithoutALead() {
    assertThat(sync.gathers().status("g").orElseThrow())
        .returns(Set.of(), GatherStatus::leads)
        .returns(true, it -> it.point().open());
  }
}
