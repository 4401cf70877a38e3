package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathers;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Moment;
import io.agentsync.model.WorkerFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages for mistakes that involve many agents at once. */
class SharedMistakesTest {

  @TempDir Path store;

  private Tool.Ran run(String call) {
    return Tool.in(Map.of("AGENT_SYNC_STORE", store.toString(), "AGENT_SYNC_JOB", "j"))
        .run(call.split(" ", -1));
  }

  private static String workers(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj("worker-%02d"::formatted)
        .collect(Collectors.joining(","));
  }

  @Test
  void aMismatchOfLongListsBeginsWithTheDifference() {
    run("gather g --agent lead --timeout 1ms --from " + workers(40));

    String message = run("gather g --agent lead --from " + workers(42)).err();

    assertThat(message)
        .hasSizeLessThan(600)
        .containsSubsequence("differ in worker-41 and worker-42", "lead asks for");
  }

  @Test
  void teamsWithoutACommonMemberAreToldToUseSeparateSyncPoints() {
    run("arrive p --agent a --with b");

    assertThat(run("arrive p --agent c --with d").err())
        .contains("give each its own sync point")
        .doesNotContain("abort", "typo");
  }

  @Test
  void theSameErrorInSeveralWorkersIsOneProblem() throws InterruptedException {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store.toString())) {
      sync.job("j")
          .synchronizer()
          .gathers()
          .gather("g", "lead", Object.class)
          .from("a", "b", "c", "d")
          .poll(Duration.ofMillis(1));
    }
    for (String worker : "a,b,c".split(",", -1)) {
      run(
          "deliver g --agent %1$s --fail quota-exceeded-after-%2$dms"
              .formatted(worker, worker.hashCode()));
    }

    assertThat(run("list").out())
        .containsOnlyOnce("quota-exceeded")
        .contains("3 workers have failed at g");
  }

  @Test
  void timeIsChargedToTheWorkerThatHasKeptTheWaitOpen() throws InterruptedException {
    Instant start = Instant.now().minusSeconds(60);
    AtomicReference<Instant> now = new AtomicReference<>(start);
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder()
            .store(store)
            .time(() -> new Moment(now.get(), Optional.empty(), 0))
            .build()) {
      Gathers gathers = sync.job("j").synchronizer().gathers();
      gathers.gather("g", "lead", Object.class).from("early", "slow").poll(Duration.ofMillis(1));
      now.set(start.plusSeconds(5));
      gathers.fail("g", "early", WorkerFailure.reported("broken"));
      now.set(start.plusSeconds(49));
      gathers.deliver("g", "slow", "done");
    }

    assertThat(run("stats").out()).contains("Waited longest for: slow at g (44s in total)\n");
    assertThat(run("stats -v").out()).containsPattern("WAITED FOR.*\nslow +44s\n\n");
  }

  @Test
  void aPayloadInACodeFenceIsCalledThat() {
    assertThat(run("deliver g --agent a --payload ```json\n{}\n```").err()).contains("code fence");
  }
}
