package io.agentsync;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a run reads of a job that has been run before. */
class RerunCostTest {

  private static final Scope JOB = Scope.ofJob("j");
  private static final JournalName GATHER = SyncSpaces.gathers(JOB).journal("g");

  /** Ten of these are more than a process keeps without a reason. */
  private static final String RESULT = "x".repeat(8_000);

  private final ReadCounts reads = new ReadCounts();
  private JobProcesses jobs;

  @BeforeEach
  void open(@TempDir Path directory) {
    jobs = new JobProcesses(directory);
  }

  @AfterEach
  void close() {
    jobs.close();
  }

  @Test
  void aResumedRunReadsEachGatherOnce() throws Exception {
    fanOut(jobs.outside(), 0);
    fanOut(jobs.outside(), 1);

    fanOut(counted(Scope.NONE), 2);

    assertThat(timesRead()).isEqualTo(1);
  }

  @Test
  void aReplayReadsEachGatherOnce() throws Exception {
    fanOut(jobs.outside(), 0);

    fanOut(counted(Scope.NONE), 0);

    assertThat(timesRead()).isEqualTo(1);
  }

  @Test
  void aStepOfTheToolReadsItsGatherOnce() throws Exception {
    steps(jobs.outside(), 12);
    AgentSynchronizer tool = counted(JOB);

    var agents =
        tool.admin()
            .job()
            .makeWayForStep(
                "g", List.of("new"), List.of(), Duration.ofMinutes(1), Optional.empty());
    var outcome =
        tool.gathers().gather("g", agents.lead(), String.class).from(agents.worker()).awaitAsync();
    assertThat(tool.gathers().status("g")).isPresent();
    tool.gathers().deliver("g", agents.worker(), "result");
    outcome.join();

    assertThat(timesRead()).isEqualTo(1);
  }

  @Test
  void aStepInALoopDoesNotReadItsGatherAgainForEachCall() throws Exception {
    steps(counted(Scope.NONE), 40);

    assertThat(timesRead()).isLessThan(2);
  }

  @Test
  void aClosedJobLeavesNoLargeResultsInMemory() throws Exception {
    AgentSynchronizer process = jobs.outside();

    steps(process, 12);

    assertThat(
            process
                .gathers()
                .handle
                .session()
                .readGather(GATHER, false, it -> it.gather().orElseThrow().hasResults()))
        .contains(false);
  }

  private AgentSynchronizer counted(Scope scope) {
    return jobs.open(reads.of(jobs.store), scope, call -> {});
  }

  /** The last record may be one that its writer does not read back. */
  private long timesRead() {
    return Math.round((double) reads.bytesOf(GATHER) / ReadCounts.sizeOf(jobs.store, GATHER));
  }

  private static void fanOut(AgentSynchronizer process, int first) throws InterruptedException {
    List<Integer> inputs = IntStream.range(first, first + 12).boxed().toList();
    try (SyncJob job = process.job("j")) {
      job.resume(lead -> job.fanOut("g", inputs, String.class, (me, input) -> RESULT).await());
    }
  }

  private static void steps(AgentSynchronizer process, int calls) throws InterruptedException {
    try (SyncJob job = process.job("j")) {
      for (int i = 0; i < calls; i++) {
        job.step("g", i, String.class, Duration.ofMinutes(1), (me, input) -> RESULT);
      }
    }
  }
}
