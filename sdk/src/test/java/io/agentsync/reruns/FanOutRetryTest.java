package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.jobs.SyncJobTestBase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FanOutRetryTest extends SyncJobTestBase {

  interface Shape {}

  record Square(int side) implements Shape {}

  @Test
  void anEarlierStepIsReplayedOnceAfterEachReopening() throws Exception {
    fanOut(this::echo).await();
    for (int retry = 0; retry < 2; retry++) {
      failAndReopenAnotherStep();

      assertThat(fanOut(this::echo).await().values()).hasSize(3);
      assertThatThrownBy(fanOut(this::echo)::await)
          .hasMessageContaining("put the round into the ID");
    }
    assertThat(ran).hasSize(3);
  }

  @Test
  void anAgentReplaysAnEarlierStepToo() throws Exception {
    job.agent("w").deliver("g", me -> "one");
    try (Agent lead = job.agent("lead").join()) {
      lead.gather("g", String.class).from("w").await();
      failAndReopenAnotherStep();

      assertThat(lead.gather("g", String.class).from("w").await().value(0)).contains("one");
    }
  }

  @Test
  void aReopeningBeforeTheFirstRoundAllowsNoSecondRound() throws Exception {
    failAndReopenAnotherStep();
    time.advance(Duration.ofSeconds(1));
    fanOut(this::echo).await();

    assertThatThrownBy(fanOut(this::echo)::await).hasMessageContaining("put the round into the ID");
  }

  @Test
  void aQuorumInPlaceOfAMinimumStartsNoWorker() throws Exception {
    fanOut(this::echo).on(task -> {}).atLeast(1).awaitAsync().cancel(false);

    assertThatThrownBy(fanOut(this::echo).on(Runnable::run).quorum(1)::await)
        .hasMessageContaining("another atLeast or quorum");
    assertThat(ran).isEmpty();
  }

  @Test
  void otherInputsAfterASuccessNeedResume() throws Exception {
    fanOut(this::echo).await();

    assertThatThrownBy(withOtherInputs()::await)
        .hasMessageContainingAll("1 unchanged, 1 new, 2 missing", "keyedBy", "job.resume");
  }

  @Test
  void otherInputsAfterAFailureNeedResume() throws Exception {
    fanOut((me, input) -> input.equals("a") ? broken() : input).awaitOutcome();

    assertThatThrownBy(withOtherInputs()::await).hasMessageContaining("job.resume");
    job.reopen();
    assertThat(withOtherInputs().await().warnings())
        .singleElement()
        .asString()
        .startsWith("2 stored results match no input");
  }

  @Test
  void aResultThatCannotBeReadBackCanBeRepeated() throws Exception {
    job.fanOut("g", ABC, Shape.class, (me, input) -> new Square(1)).awaitOutcome();
    job.reopen();

    assertThat(job.fanOut("g", ABC, Square.class, (me, input) -> new Square(2)).await().value(0))
        .contains(new Square(2));
  }

  @Test
  void aFanOutWithoutInputsIsCanceledWithItsJob() throws Exception {
    FanOut<String, String> work = job.fanOut("g", List.of(), String.class, this::echo);
    job.cancel();

    assertThatThrownBy(work::await).hasMessageContaining("was canceled");
  }

  @Test
  void reopeningABegunJobWithoutRecordsDoesNothing() throws Exception {
    job.fanOut("g", List.<String>of(), String.class, this::echo).await();

    job.reopen();

    assertThat(InternalAccess.admin(job.synchronizer()).job().exists()).isFalse();
  }

  private FanOut<String, String> withOtherInputs() {
    return sync.job("j").fanOut("g", List.of("a", "x"), String.class, this::echo);
  }

  private void failAndReopenAnotherStep() throws InterruptedException {
    job.fanOut("h", ABC, String.class, (me, input) -> broken()).awaitOutcome();
    sync.job("j").reopen();
  }
}
