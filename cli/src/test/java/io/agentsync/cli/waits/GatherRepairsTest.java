package io.agentsync.cli.waits;

import static io.agentsync.testing.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs that give up a worker's result come last. */
@Timeout(60)
class GatherRepairsTest {

  private static final Duration LONG = Duration.ofHours(1);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  @TempDir private Path store;
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.open(store);
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    sync.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ask", "question"})
  void fixBreaksADeadlockWithoutLosingTheResult(String barrier) throws Exception {
    gather("findings", "lead", "w");
    meet(barrier, "w", "lead");

    Tool.on(store).run("diagnose", "--fix", "--yes");

    assertThat(sync.getSyncStatus(barrier).open()).isFalse();
    assertThat(sync.gathers().deliver("findings", "w", "done").counts()).isTrue();
  }

  @Test
  void theAdviceForLogsAndCodingAgentsNamesTheGatherLastWithItsCost() throws Exception {
    gather("findings", "lead", "w");
    meet("question", "w", "lead");

    assertThat(sync.causes().get(0).summary().get(1))
        .containsSubsequence("question#1", "gives up 1 result", "findings#1");
  }

  @Test
  void aDeadlockOfGathersIsBrokenWhereFewerResultsAreLost() throws Exception {
    gather("findings", "lead", "v", "w");
    gather("hints", "v", "lead");
    gather("sources", "w", "lead");

    assertThat(sync.causes().get(0).fix().orElseThrow().command())
        .endsWith("excuse", "hints#1", "lead");
  }

  @Test
  void anAgentThatBlocksAGatherAndABarrierIsExcusedAtTheBarrierFirst() throws Exception {
    gather("findings", "lead", "w");
    meet("question", "other", "w");
    fail("w");

    assertThat(sync.causes().get(0).fix().orElseThrow().command()).contains("question#1");
  }

  @Test
  void fixRepairsALesserCauseBeforeItGivesUpAResult() throws Exception {
    gather("findings", "lead", "w");
    meet("question", "other", "editor");
    fail("w");
    sync.agent("editor").join().close();
    assertThat(sync.causes().get(0).agents()).containsExactly("w");

    Tool.on(store).run("diagnose", "--fix", "--yes");

    assertThat(sync.getSyncStatus("question").open()).isFalse();
    assertThat(sync.getSyncStatus("findings").open()).isTrue();
  }

  @Test
  void fixExcusesAFailedWorkerIfThereIsNoOtherRepair() throws Exception {
    gather("findings", "lead", "w");
    fail("w");

    Tool.on(store).run("diagnose", "--fix", "--yes");

    assertThat(sync.getSyncStatus("findings").open()).isFalse();
  }

  private void fail(String agent) {
    sync.registry().registerAgent(agent, "", List.of());
    sync.registry().updateAgentStatus(agent, AgentStatus.ERROR, "no sources");
  }

  private void gather(String id, String lead, String... workers) throws InterruptedException {
    var _ =
        threads.submit(
            sync.gathers().gather(id, lead, String.class).from(workers).within(LONG)::awaitOutcome);
    until(() -> waitingAgents().contains(lead));
  }

  private void meet(String id, String agent, String other) throws InterruptedException {
    SyncOptions options = SyncOptions.builder().timeout(LONG).lossGrace(LONG).build();
    var _ = threads.submit(() -> sync.meet(id, agent, Set.of(other), options));
    until(() -> waitingAgents().contains(agent));
  }

  private List<String> waitingAgents() {
    return InternalAccess.admin(sync)
        .reports()
        .waitingAgents(Set.of(Scope.NONE))
        .waiting()
        .keySet()
        .stream()
        .map(ScopedName::id)
        .toList();
  }
}
