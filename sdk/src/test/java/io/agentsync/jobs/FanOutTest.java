package io.agentsync.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.internal.job.FanOutLimits;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.WorkerFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FanOutTest extends SyncJobTestBase {

  record Finding(String topic) {}

  private static Finding research(String topic) throws IOException {
    return new Finding(topic.equals("coal") ? broken() : topic);
  }

  @Test
  void resultsAndFailuresAreInTheOrderOfTheInputs() throws Exception {
    List<String> topics = List.of("wind power", "coal", "☀", "wind power", "");

    Gathered<Finding> found =
        job.fanOut("findings", topics, Finding.class, (me, topic) -> research(topic))
            .atLeast(2)
            .within(Duration.ofMinutes(10))
            .await();

    assertThat(found.list())
        .map(Finding::topic)
        .containsExactly("wind power", "☀", "wind power", "");
    assertThat(found.value(2)).contains(new Finding("☀"));
    assertThat(found.failure(1).orElseThrow().message()).contains("no sources");
  }

  @Test
  void untypedResultsKeepTheirOrderToo() throws Exception {
    assertThat(
            job.fanOut("g", List.of("z", "a"), Object.class, this::echo).await().values().values())
        .containsExactly("z", "a");
  }

  @Test
  void noInputsSucceedImmediately() throws Exception {
    assertThat(job.fanOut("g", List.<String>of(), String.class, this::echo).await().values())
        .isEmpty();
  }

  @Test
  void inputsNeedNoJson() throws Exception {
    Runnable lambda = () -> {};
    List<@Nullable Object> inputs =
        Arrays.asList(null, new Object(), lambda, Thread.currentThread());

    assertThat(
            job.fanOut("g", inputs, Integer.class, (me, input) -> inputs.indexOf(input))
                .await()
                .values()
                .values())
        .containsExactly(0, 1, 2, 3);
  }

  @Test
  void tooManyInputsAreRefusedWithAWayOut() throws Exception {
    assertThatThrownBy(
            () -> job.fanOut("g", Collections.nCopies(15_001, "a"), String.class, this::echo))
        .hasMessageContaining("the limit is 15000");
  }

  @Test
  void genericResultsAreConvertedForTheOutcomeAndTheCallback() throws Exception {
    List<Finding> streamed = new ArrayList<>();

    Gathered<List<Finding>> found =
        job.fanOut(
                "g",
                List.of("a"),
                new ResultType<List<Finding>>() {},
                (me, topic) -> List.of(research(topic)))
            .onResult((topic, list) -> streamed.addAll(list))
            .await();

    assertThat(found.value(0).orElseThrow()).containsExactly(new Finding("a")).isEqualTo(streamed);
  }

  @Test
  void aResultIsStreamedWithItsPositionWhileOthersAreRunning() throws Exception {
    CompletableFuture<Integer> first = new CompletableFuture<>();

    fanOut((me, input) -> input.equals("b") ? input : input + first.get())
        .onResultAt((index, result) -> first.complete(index))
        .await();

    assertThat(first).isCompletedWithValue(1);
  }

  @Test
  void aDirectExecutorStreamsEachResultBeforeTheNextWorkerRuns() throws Exception {
    fanOut(this::echo)
        .on(Runnable::run)
        .onResult((input, result) -> ran.add("got " + input))
        .await();

    assertThat(ran).containsExactly("a", "got a", "b", "got b", "c", "got c");
  }

  @Test
  void aRejectedWorkerHasFailed() throws Exception {
    oneThread.shutdown();

    assertThat(fanOut(this::echo).on(oneThread).awaitOutcome().failure(2).orElseThrow().exception())
        .contains(RejectedExecutionException.class.getName());
  }

  @Test
  void theDefaultThreadsCannotKeepTheJvmAlive() throws Exception {
    assertThat(
            job.fanOut(
                    "g",
                    Collections.nCopies(FanOutLimits.MOST_THREADS + 5, 0),
                    Boolean.class,
                    (me, input) -> Thread.currentThread().isDaemon())
                .await()
                .values()
                .values())
        .containsOnly(true);
  }

  @Test
  void aNullResultIsAFailureThatCanBeRepeated() throws Exception {
    assertThat(fanOut((me, input) -> null).awaitOutcome().failure(0).orElseThrow().kind())
        .isEqualTo(WorkerFailure.Kind.FAILED);
  }

  @Test
  void workersWithoutResultsSucceed() throws Exception {
    assertThat(job.fanOut("g", ABC, Void.class, (me, input) -> null).await().status().succeeded())
        .hasSize(3);
  }

  @Test
  void theLeadsExceptionCarriesTheWorkersException() throws Exception {
    assertThatThrownBy(fanOut((me, input) -> broken())::await)
        .isInstanceOf(GatherFailedException.class)
        .hasSuppressedException(new IOException("no sources"));
  }

  @Test
  void invalidOptionsLeaveNoTrace() throws Exception {
    assertThatThrownBy(fanOut(this::echo).atLeast(4)::await)
        .isInstanceOf(InvalidRequestException.class);

    assertThat(InternalAccess.admin(job.synchronizer()).job().exists()).isFalse();
  }

  @Test
  void noAgentIsLeftWhenTheLeadReturns() throws Exception {
    fanOut(this::echo).await();

    assertThat(job.synchronizer().registry().getActiveAgents()).isEmpty();
  }

  @Test
  void aSecondRoundIsRefused() throws Exception {
    fanOut(this::echo).await();

    assertThatThrownBy(fanOut(this::echo)::await).hasMessageContaining("put the round into the ID");
  }

  @Test
  void pollingResumesWithoutRestartingTheWorkers() throws Exception {
    CompletableFuture<String> go = new CompletableFuture<>();
    FanOut<String, String> work = fanOut((me, input) -> echo(me, input) + go.get());
    assertThat(work.poll(Duration.ofMillis(1))).isEmpty();

    go.complete("!");

    assertThat(work.await().values()).hasSize(3);
    assertThat(ran).hasSize(3);
  }

  @Test
  void aRestartReplaysTheResultsEvenInAnotherOrder() throws Exception {
    fanOut(this::echo).await();

    assertThat(
            sync.job("j")
                .fanOut("g", List.of("c", "a", "b"), String.class, (me, input) -> broken())
                .await()
                .values()
                .values())
        .containsExactly("c", "a", "b");
  }

  @Test
  void aRestartWithOtherInputsGetsNoStoredResult() throws Exception {
    fanOut(this::echo).await();

    Gathered<String> found =
        sync.job("j").fanOut("g", List.of("a", "b", "x"), String.class, this::echo).awaitOutcome();

    assertThat(found.result().outcome()).isEqualTo(SyncOutcome.MISMATCH);
    assertThat(found.values()).isEmpty();
    assertThat(found.failure(2)).isPresent();
  }

  @Test
  void aKeyRecognizesAnInputThatCannotBeRead() throws Exception {
    job.fanOut("g", List.of(new Object()), String.class, (me, input) -> "first")
        .keyedBy(input -> 7)
        .await();

    assertThat(
            sync.job("j")
                .fanOut("g", List.of(new Object()), String.class, (me, input) -> "second")
                .keyedBy(input -> 7)
                .await()
                .value(0))
        .contains("first");
  }

  @Test
  void afterReopeningOnlyTheInputsWithoutAResultRun() throws Exception {
    fanOut((me, input) -> input.equals("b") ? broken() : input).awaitOutcome();
    job.reopen();

    Gathered<String> found =
        job.fanOut("g", List.of("x", "b", "c"), String.class, this::echo).await();

    assertThat(ran).containsExactlyInAnyOrder("x", "b");
    assertThat(found.values().values()).containsExactly("x", "b", "c");
  }

  @Test
  void twentyJobsUseTheSameNamesAtTheSameTime() throws Exception {
    CountDownLatch all = new CountDownLatch(20 * ABC.size());
    Map<SyncJob, Future<Gathered<String>>> leads = new HashMap<>();
    for (int i = 0; i < 20; i++) {
      SyncJob each = sync.job();
      leads.put(
          each,
          each.fanOut(
                  "g",
                  ABC,
                  String.class,
                  (me, input) -> {
                    all.countDown();
                    all.await();
                    return each.id();
                  })
              .awaitAsync());
    }

    Set<String> names = new HashSet<>();
    for (var lead : leads.entrySet()) {
      assertThat(lead.getValue().get().values().values())
          .hasSize(3)
          .containsOnly(lead.getKey().id());
      names.addAll(lead.getValue().get().workers());
    }
    assertThat(names).hasSize(3);
  }
}
