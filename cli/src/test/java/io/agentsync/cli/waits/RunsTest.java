package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sync points in runs. */
class RunsTest {

  @TempDir Path directory;
  private Tool tool;

  @BeforeEach
  void open() {
    tool = Tool.on(directory);
    declare("nightly", "p");
    declare("weekly", "q");
    try (AgentSynchronizer none = AgentSynchronizer.open(directory)) {
      none.createSyncPoint("p", TestStore.AB);
      none.createSyncPoint("alone", TestStore.AB);
    }
  }

  private void declare(String run, String id) {
    try (AgentSynchronizer inRun = AgentSynchronizer.builder().store(directory).run(run).build()) {
      inRun.createSyncPoint(id, Set.of("a", "b", run));
    }
  }

  private static List<String> runs(Ran ran) {
    return ran.json().get("syncPoints").valueStream().map(p -> p.get("run").asString("-")).toList();
  }

  @Test
  void sp04_listShowsAllRunsOrOne() {
    assertThat(tool.run("list").out())
        .containsPattern("STATE +SYNC POINT +RUN +ARRIVED ")
        .containsPattern("READY +alone +- ")
        .containsPattern("READY +p +- ")
        .containsPattern("READY +p +nightly ")
        .containsPattern("READY +q +weekly ");
    assertThat(runs(tool.run("list", "--json", "--run", "nightly"))).containsExactly("nightly");
    Tool byVariable =
        Tool.in(Map.of("AGENT_SYNC_STORE", directory.toString(), "AGENT_SYNC_RUN", "weekly"));
    assertThat(runs(byVariable.run("list", "--json"))).containsExactly("weekly");
    assertThat(runs(byVariable.run("list", "--json", "--run", "nightly")))
        .containsExactly("nightly");
  }

  @Test
  void sp04_statsCountAllRunsOrOne() {
    assertThat(tool.run("stats").lines().get(3)).startsWith("4 ");
    assertThat(tool.run("stats", "--run", "nightly").lines().get(3)).startsWith("1 ");
  }

  @Test
  void aCommandUsesTheNamedRun() {
    assertThat(tool.run("diagnose", "p").out())
        .contains("p  generation 1")
        .doesNotContainPattern("\\brun\\b");
    assertThat(tool.run("diagnose", "p", "--run", "nightly").out())
        .contains("p  run nightly  generation 1")
        .contains("sync-diag force 'p#1' --run nightly\n");
    assertThat(tool.run("force", "p", "--run", "nightly").out())
        .contains("generation 1 of p in run nightly as FORCED");
    assertThat(tool.run("list", "--state", "completed", "-o", "plain").lines())
        .singleElement()
        .asString()
        .startsWith("p\tCOMPLETED\t")
        .endsWith("\tnightly");
  }

  @Test
  void diagnoseAllCoversAllRuns() {
    assertThat(tool.run("diagnose", "--all", "--json").json().get("diagnoses")).hasSize(4);
  }

  @Test
  void theErrorNamesRunsThatHaveTheId() {
    Ran unknown = tool.run("diagnose", "q");
    assertThat(unknown.code()).isEqualTo(3);
    assertThat(unknown.err()).contains("\"q\"", directory.toString(), "use --run weekly\n");
    assertThat(tool.run("abort", "q").err()).contains("use --run weekly");
    assertThat(tool.run("diagnose", "alone", "--run", "nightly").err())
        .contains("in run nightly of " + directory, "retry without --run");
    declare("monthly", "q");
    assertThat(tool.run("diagnose", "q").err())
        .contains("2 runs, so use --run monthly or --run weekly");
    assertThat(tool.run("diagnose", "al", "--run", "nightly").code()).isEqualTo(3);
  }

  @Test
  void theNextCommandNamesTheRun() {
    tool.run("abort", "q", "--run", "weekly", "-q");
    assertThat(tool.onTerminal().run("list").err())
        .isEqualTo("Next: sync-diag diagnose q --run weekly\n");
  }
}
