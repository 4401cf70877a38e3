package io.agentsync.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list and the statistics count the same gathers as uncollected. */
class UncollectedCountTest {

  @TempDir private Path directory;

  private String run(String line) {
    return Tool.on(directory).run(line.split(" ", -1)).out();
  }

  private void assertUncollected(boolean expected) {
    assertThat(
            List.of(
                run("list").contains("Deliveries that no lead has collected"),
                !run("list --state uncollected").isEmpty(),
                run("stats").contains(", 1 with deliveries that no lead has collected")))
        .containsOnly(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "run"})
  void aGatherThatNeverHadALeadCounts(String kind) {
    run("deliver g --agent a --%s one".formatted(kind));
    assertUncollected(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "run"})
  void aGatherThatEndedWithoutALeadCounts(String kind) {
    run("deliver g --agent a --%s one".formatted(kind));
    run("abort g --%s one".formatted(kind));
    assertUncollected(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "run"})
  void anAbandonedGatherWithAResultCounts(String kind) {
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder().store(directory).durability(Durability.PROCESS).build()) {
      AgentSynchronizer in =
          kind.equals("job") ? sync.job("one").synchronizer() : sync.inRun("one");
      in.gathers().deliver("g", "a", 1);
      try (Agent lead = in.agent("lead").join()) {
        lead.gather("g", Integer.class).from("a", "b").awaitAsync().cancel(true);
      }
    }
    assertThat(run("list")).contains("ABANDONED");
    assertUncollected(true);
  }

  @Test
  void aReopenedGatherDoesNotCount() {
    run("deliver g --agent a --job one");
    run("deliver g --agent b --fail no --job one");
    run("gather g --agent lead --from a,b --job one");
    run("reopen --job one");
    assertUncollected(false);
  }

  @Test
  void aCanceledGatherDoesNotCount() {
    run("deliver g --agent a --job one");
    run("cancel --job one");
    assertUncollected(false);
  }
}
