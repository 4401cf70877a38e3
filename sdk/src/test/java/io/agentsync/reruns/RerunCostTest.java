package io.agentsync.reruns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.StageCall;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import io.agentsync.testing.ReadCounts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a run or a report reads of a job that has been run before. */
@Tag("needs-time")
class RerunCostTest {

  private static final Scope JOB = Scope.ofJob("j");
  private static final JournalName GATHER = SyncSpaces.gathers(JOB).journal("g");

  /** Ten of these are more than a process keeps without a reason. */
  private static final String RESULT = "x".repeat(8_000);

  private static final long LONG_AGO = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

  private final ReadCounts reads = new ReadCounts();
  private JobProcesses jobs;

  @TempDir Path directory;

  @BeforeEach
  void open() {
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
  void aFanOutLooksForANewGatherOnce() throws Exception {
    // The threads that explain a slow wait make reads of their own.
    ThreadLocal<List<String>> calls = ThreadLocal.withInitial(ArrayList::new);

    try (SyncJob job = jobs.open(Scope.NONE, call -> calls.get().add(call)).job("j")) {
      job.fanOut("g", List.of(1), String.class, (me, input) -> RESULT).await();
    }

    assertThat(calls.get()).containsOnlyOnce("history");
  }

  @Test
  void aReplayReadsEachGatherOnce() throws Exception {
    fanOut(jobs.outside(), 0);

    fanOut(counted(Scope.NONE), 0);

    assertThat(timesRead()).isEqualTo(1);
  }

  private record NoChange() implements ResultReview {

    @Override
    public Decision judge(Records records) {
      return new Proceed(Set.of(), Map.of(), Map.of());
    }

    @Override
    public Optional<StageCall> call() {
      return Optional.empty();
    }
  }

  @Test
  void aStepOfTheToolReadsItsGatherOnce() throws Exception {
    steps(jobs.outside(), 12);
    AgentSynchronizer tool = counted(JOB);

    var agents =
        InternalAccess.admin(tool)
            .job()
            .prepareForLeadStep(
                "g",
                List.of("new"),
                List.of(),
                Duration.ofMinutes(1),
                Optional.empty(),
                new NoChange());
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
            Contexts.of(process)
                .handle()
                .session()
                .readGather(GATHER, false, it -> it.gather().orElseThrow().results().hasResults()))
        .contains(false);
  }

  private static Stream<Named<Consumer<StoreAdmin>>> reports() {
    return Stream.of(
        named("list", it -> it.reports().survey()),
        named("stats --check", it -> it.reports().report()),
        named("stats", it -> it.reports().statistics()),
        named("diagnose", it -> it.reports().diagnoseAll()),
        named("diagnose ID", it -> it.reports().diagnose("g")),
        named("registry", it -> it.reports().agents()),
        named("jobs", it -> it.reports().jobs().since(Instant.MIN)),
        named("explain", it -> it.reports().jobs().read(JOB)),
        named("status", it -> it.reports().jobs().status()));
  }

  @Test
  void noReportReadsTheWorkersOfEarlierAttempts() throws Exception {
    Set<JournalName> former = runWithFormerWorkers();

    assertThat(reports())
        .allSatisfy(report -> {
          ReadCounts own = new ReadCounts();
          report
              .getPayload()
              .accept(InternalAccess.admin(jobs.open(own.of(jobs.store), JOB, call -> {})));
          assertThat(own.journals()).as(report.getName()).doesNotContainAnyElementsOf(former);
          assertThat(own.bytesOf(GATHER))
              .as(report.getName())
              .isBetween(1L, 2 * ReadCounts.sizeOf(jobs.store, GATHER));
        });
  }

  @Test
  void theHealthCheckReadsEachGatherOnce() throws Exception {
    runWithFormerWorkers();

    InternalAccess.admin(counted(Scope.NONE)).reports().report();

    assertThat(timesRead()).isEqualTo(1);
  }

  @Test
  void theStoryOfOneFormerWorkerReadsItsJournal() throws Exception {
    Set<JournalName> former = runWithFormerWorkers();
    JournalName wanted = former.iterator().next();

    InternalAccess.admin(counted(JOB)).reports().jobs().read(JOB, wanted.id());

    assertThat(reads.journals()).filteredOn(former::contains).containsExactly(wanted);
  }

  @Test
  void theSnapshotOfAnAttemptNamesOnlyItsOwnWorkers() throws Exception {
    runWithFormerWorkers();

    FanOutStage stage =
        Contexts.of(jobs.in("j")).gathers().read("g").orElseThrow().stage().orElseThrow();

    assertThat(stage.former()).isEmpty();
    assertThat(stage.displayNames()).hasSize(12);
  }

  private Set<JournalName> runWithFormerWorkers() throws Exception {
    AgentSynchronizer process = jobs.outside();
    fanOut(process, IntStream.range(100, 200).boxed().toList());
    fanOut(process, 0);
    Set<String> former =
        InternalAccess.admin(jobs.in("j")).reports().stage("g").orElseThrow().former();
    assertThat(former).hasSize(100);
    // The version of a file that has just been written proves nothing.
    try (Stream<Path> files = Files.walk(directory)) {
      files
          .filter(Files::isRegularFile)
          .forEach(it -> assertThat(it.toFile().setLastModified(LONG_AGO)).isTrue());
    }
    return former.stream().map(it -> AgentJournals.of(JOB, it)).collect(Collectors.toSet());
  }

  private AgentSynchronizer counted(Scope scope) {
    return jobs.open(reads.of(jobs.store), scope, call -> {});
  }

  /** The last record may be one that its writer does not read back. */
  private long timesRead() {
    return Math.round((double) reads.bytesOf(GATHER) / ReadCounts.sizeOf(jobs.store, GATHER));
  }

  private static void fanOut(AgentSynchronizer process, int first) throws InterruptedException {
    fanOut(process, IntStream.range(first, first + 12).boxed().toList());
  }

  private static void fanOut(AgentSynchronizer process, List<Integer> inputs)
      throws InterruptedException {
    try (SyncJob job = process.job("j")) {
      job.resume(lead ->
          job.fanOut("g", inputs, String.class, (me, input) -> RESULT)
              .namedBy(input -> "input " + input)
              .atATime(4)
              .await());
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
