package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.jobs.SyncJobTestBase;
import io.agentsync.model.InvalidRequestException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A step that one run calls twice with the same input (JOB-10). */
@Timeout(60)
class SecondStepTest extends SyncJobTestBase {

  private String ask(String question) throws InterruptedException {
    return job.step("ask", question, String.class, Duration.ofMinutes(1), this::echo);
  }

  /** Asks again in a run that has asked before, and has done something in between. */
  private String askAgainAfter(Callable<?> between) throws Exception {
    return job.resume(lead -> {
      ask("why");
      between.call();
      return ask("why");
    });
  }

  private Object failAStage() throws InterruptedException {
    return fanOut((me, it) -> broken()).awaitOutcome();
  }

  private void assertRefusedAfter(Callable<?> between) {
    assertThatThrownBy(() -> askAgainAfter(between))
        .isInstanceOf(InvalidRequestException.class)
        .hasMessageContaining("\"ask-2\"");
  }

  @Test
  void job10_theSecondCallIsRefused() {
    assertRefusedAfter(() -> "nothing");
  }

  @Test
  void job10_aRunThatOnlyReplaysIsRefusedToo() throws Exception {
    job.resume(lead -> ask("why"));

    assertRefusedAfter(() -> "nothing");
  }

  @Test
  void job10_anotherInputInBetweenChangesNothing() {
    assertRefusedAfter(() -> ask("how"));
  }

  @Test
  void job10_aRefusalIsNotAFailedStage() {
    assertRefusedAfter(() -> assertThatThrownBy(() -> ask("why")));
  }

  @Test
  void job10_aFailureAllowsOnlyOneReplay() {
    assertRefusedAfter(() -> List.of(failAStage(), ask("why")));
  }

  @Test
  void job10_aRetryAfterAFailedStageReplaysTheStep() throws Exception {
    askAgainAfter(this::failAStage);

    assertThat(ran).containsExactly("why");
  }

  @Test
  void job10_aStageWhoseCallbackThrowsHasFailed() throws Exception {
    var stage = fanOut((me, it) -> it).onResult((input, result) -> Integer.valueOf(result));

    assertThat(askAgainAfter(() -> assertThatThrownBy(stage::await))).isEqualTo("why");
  }

  @Test
  void job10_aRetryAfterRedoingAnotherStageReplaysTheStep() throws Exception {
    askAgainAfter(() -> {
      fanOut((me, it) -> it).await();
      job.redo("g");
      return "redone";
    });

    assertThat(ran).containsExactly("why");
  }

  @Test
  void job10_outsideResumeTheStepIsReplayed() throws Exception {
    ask("why");
    ask("why");

    assertThat(ran).containsExactly("why");
  }
}
