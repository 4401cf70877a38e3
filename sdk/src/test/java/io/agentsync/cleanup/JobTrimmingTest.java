package io.agentsync.cleanup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathers;
import io.agentsync.SyncJob;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a cleanup deletes from a job that is in use, and what it keeps (JOB-15). */
@Timeout(60)
@Tag("needs-time")
class JobTrimmingTest {

  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration HISTORY = Duration.ofDays(30);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final ManualTime time = new ManualTime();
  private final List<String> calls = new CopyOnWriteArrayList<>();

  @TempDir Path store;
  private AgentSynchronizer sync;

  private interface Program {
    void run(SyncJob job) throws InterruptedException;
  }

  @BeforeEach
  void open() {
    sync =
        AgentSynchronizer.builder().store(store).durability(Durability.PROCESS).time(time).build();
  }

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void aResultThatHasBeenOutdatedForLongerThanTheHistoryIsDeleted() throws Exception {
    night("old", "same");
    night("new", "same");

    cleanUpAfter(HISTORY);

    assertThat(filesWith("about old")).isEmpty();
    assertThat(night("old", "new", "same")).containsExactly("old");
  }

  @Test
  void theJournalOfItsWorkerIsDeleted() throws Exception {
    night("old", "same");
    night("new", "same");

    cleanUpAfter(HISTORY);

    assertThat(files("jobagents")).anyMatch(it -> it.startsWith("same-"));
    assertThat(files("jobagents")).noneMatch(it -> it.startsWith("old-"));
  }

  @Test
  void itsLargeResultIsDeleted_andOneInUseIsKept() throws Exception {
    night("large-old", "large-same");
    night("new", "large-same");

    cleanUpAfter(HISTORY);

    assertThat(files("jobresults")).hasSize(1);
    assertThat(night("large-same")).isEmpty();
  }

  @Test
  void changingAnInputBackWithinTheHistoryCostsNothing() throws Exception {
    night("old");
    time.advance(HISTORY.multipliedBy(3));
    night("new");

    cleanUpAfter(HISTORY.minusDays(2));

    assertThat(night("old")).isEmpty();
  }

  @Test
  void whatTheLatestRunHasUsedStays_howeverOldItIs() throws Exception {
    night("a", "b");
    night("b", "c");

    cleanUpAfter(HISTORY.multipliedBy(10));

    assertThat(night("c", "b")).isEmpty();
  }

  @Test
  void aRunThatHasFailedMakesNothingOutdated() throws Exception {
    night("old");
    assertThatThrownBy(() -> night("new", "broken")).isInstanceOf(GatherFailedException.class);

    cleanUpAfter(HISTORY);

    assertThat(night("old", "new")).isEmpty();
  }

  @Test
  void aRunThatFailsAfterTheStageMakesNothingOutdated() throws Exception {
    night("old");
    assertThatThrownBy(() ->
            run(job -> {
              fanOut(job, "new");
              throw new IllegalStateException("no printer");
            }))
        .hasMessage("no printer");

    cleanUpAfter(HISTORY);

    assertThat(night("old", "new")).isEmpty();
  }

  @Test
  void everyInputOfAStepInALoopStays() throws Exception {
    run(job -> steps(job, "old", "a", "b"));
    run(job -> steps(job, "a", "b", "c"));

    cleanUpAfter(HISTORY);

    assertThat(run(job -> steps(job, "old", "a", "b", "c"))).containsExactly("old");
  }

  @Test
  void theFirstInputOfALoopStaysAlthoughTheRunHasOnlyReplayedIt() throws Exception {
    run(job -> steps(job, "old"));
    run(job -> steps(job, "a"));
    run(job -> steps(job, "a", "b"));

    cleanUpAfter(HISTORY);

    assertThat(run(job -> steps(job, "old", "a", "b"))).containsExactly("old");
  }

  @Test
  void aStageThatRecentRunsHaveNotReachedKeepsItsResults() throws Exception {
    run(job -> steps(job, "monthly"));
    for (int i = 0; i < 3; i++) {
      night("day" + i);
      cleanUpAfter(HISTORY);
    }

    assertThat(run(job -> steps(job, "monthly"))).isEmpty();
  }

  @Test
  void aResultThatNoLeadHasCollectedStaysThroughSeveralTrims() throws Exception {
    night("first");
    try (SyncJob job = sync.job("j")) {
      job.synchronizer().gathers().deliver("notes", "stray", "a late result");
    }
    for (int i = 0; i < 3; i++) {
      night("day" + i);
      cleanUpAfter(HISTORY);
    }

    assertThat(filesWith("about first")).isEmpty();
    assertThat(filesWith("a late result")).hasSize(1);
  }

  @Test
  void whatAStepOutsideAnyRunHasUsedStays() throws Exception {
    try (SyncJob job = sync.job("j")) {
      steps(job, "by hand");
    }
    time.advance(DAY);
    run(job -> steps(job, "old"));
    run(job -> steps(job, "new"));

    cleanUpAfter(HISTORY);

    assertThat(run(job -> steps(job, "by hand", "old"))).containsExactly("old");
  }

  @Test
  void aResultThatHasReplacedAnUnreadableOneIsStillFound() throws Exception {
    run(job -> job.step("count", "a", String.class, MINUTE, this::work));
    Program count = job -> job.step("count", "a", Integer.class, MINUTE, (me, it) -> length(it));
    assertThat(run(count)).containsExactly("a");

    assertThat(cleanUpAfter(HISTORY).removed()).isNotEmpty();

    assertThat(run(count)).isEmpty();
  }

  @Test
  void aStageThatSeveralLeadsHaveCollectedIsTrimmedOnlyOnce() throws Exception {
    for (String lead : List.of("first", "second", "second", "second")) {
      run(job -> {
        Gathers gathers = job.synchronizer().gathers();
        gathers.deliver("notes", "a", "about a");
        gathers.gather("notes", lead, String.class).from("a").await();
      });
    }

    assertThat(cleanUpAfter(HISTORY).removed()).isNotEmpty();

    assertThat(cleanUpAfter(DAY).removed()).isEmpty();
  }

  @Test
  void aRedoIsStillOwedAfterACleanup() throws Exception {
    night("old", "a");
    night("b", "a");
    try (SyncJob job = sync.job("j")) {
      job.redo("notes", "a");
    }

    cleanUpAfter(HISTORY);

    assertThat(night("b", "a")).containsExactly("a");
  }

  @Test
  void anAcceptedFailureStaysAccepted() throws Exception {
    for (String other : List.of("old", "new")) {
      partialNight(other);
    }

    assertThat(cleanUpAfter(HISTORY).removed()).isNotEmpty();

    assertThat(partialNight("newer")).containsExactly("newer");
  }

  @Test
  void theOrderOfTheInputsSurvivesTheAttemptThatRecordedIt() throws Exception {
    night("z", "a");
    night("old");
    night("z", "a");

    cleanUpAfter(HISTORY);

    assertThat(filesWith("about old")).isEmpty();
    try (SyncJob job = sync.job("j")) {
      assertThat(job.synchronizer().gathers().result("notes", String.class).orElseThrow().list())
          .containsExactly("about z", "about a");
    }
  }

  @Test
  void aJobThatIsOnlyReplayedStopsGrowing() throws Exception {
    List<Long> sizes = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      night("same");
      cleanUpAfter(HISTORY);
      sizes.add(lines());
    }

    assertThat(sizes.get(8)).isEqualTo(sizes.get(4));
  }

  @Test
  void theJobsStatusIsUnchanged() throws Exception {
    run(job -> steps(job, "first"));
    night("old");
    run(job -> {
      steps(job, "second");
      fanOut(job, "new");
    });
    try (SyncJob job = sync.job("j")) {
      var before = job.status().orElseThrow();

      cleanUpAfter(HISTORY);

      assertThat(job.status().orElseThrow())
          .extracting("outcome", "stages")
          .containsExactly(before.outcome(), before.stages());
    }
  }

  @Test
  void theReportHasOneItemForTheJob() throws Exception {
    night("a", "b");
    night("c");

    assertThat(cleanUpAfter(HISTORY).removed())
        .containsExactly(
            new CleanupReport.Item(
                CleanupReport.Kind.LEFTOVER,
                "outdated parts of job j",
                "2 results and 1 attempt, outdated for more than 30d"));
    assertThat(cleanUpAfter(DAY).removed()).isEmpty();
  }

  @Test
  void aDryRunReportsTheSame_andChangesNothing() throws Exception {
    night("old");
    night("new");
    time.advance(HISTORY);
    long before = lines();

    CleanupReport preview = sync.cleanup(options(true));

    assertThat(lines()).isEqualTo(before);
    assertThat(preview.removed()).isNotEmpty().isEqualTo(cleanUpAfter(DAY).removed());
  }

  @Test
  void aJobWithARunningProgramIsSkipped() throws Exception {
    night("old");
    night("new");

    run(job -> assertThat(cleanUpAfter(HISTORY).skipped()).hasSize(1));

    assertThat(filesWith("about old")).hasSize(1);
  }

  @Test
  void aJobIsAlsoTrimmedWhenItMovesToTheHistory() throws Exception {
    night("old");
    night("new");
    time.advance(HISTORY);

    sync.cleanup(CleanupOptions.COMPLETED);

    assertThat(night("old", "new")).containsExactly("old");
  }

  @Test
  void aJournalWithADamagedRecordIsLeftAlone() throws Exception {
    night("old");
    night("new");
    Path journal = filesWith("about old").get(0);
    Files.writeString(journal, Files.readString(journal) + "\nnot a record\n");
    time.advance(HISTORY);

    assertThat(sync.cleanup(options(false)).problems()).isNotEmpty();

    assertThat(filesWith("about old")).containsExactly(journal);
  }

  /** Runs the job, and returns the inputs for which it has made a call. */
  private List<String> run(Program program) throws InterruptedException {
    return run(program, false);
  }

  private List<String> run(Program program, boolean keepsPartial) throws InterruptedException {
    calls.clear();
    try (SyncJob job = sync.job("j")) {
      Agent.Task<Boolean, InterruptedException> block =
          lead -> {
            program.run(job);
            return true;
          };
      var _ = keepsPartial ? job.keepPartial().resume(block) : job.resume(block);
    } finally {
      time.advance(DAY);
    }
    return List.copyOf(calls);
  }

  private List<String> night(String... inputs) throws InterruptedException {
    return run(job -> fanOut(job, inputs));
  }

  private List<String> partialNight(String other) throws InterruptedException {
    return run(
        job ->
            job.fanOut("notes", List.of("broken", other), String.class, this::work)
                .atLeast(1)
                .await(),
        true);
  }

  private void fanOut(SyncJob job, String... inputs) throws InterruptedException {
    assertThat(job.fanOut("notes", List.of(inputs), String.class, this::work).await().list())
        .isEqualTo(Stream.of(inputs).map(JobTrimmingTest::resultOf).toList());
  }

  private void steps(SyncJob job, String... inputs) throws InterruptedException {
    for (String input : inputs) {
      assertThat(job.step("revise", input, String.class, MINUTE, this::work))
          .isEqualTo(resultOf(input));
    }
  }

  private String work(Agent me, String input) throws IOException {
    calls.add(input);
    if (input.equals("broken")) {
      throw new IOException(me.name() + " has no sources");
    }
    return resultOf(input);
  }

  private int length(String input) {
    calls.add(input);
    return input.length();
  }

  private static String resultOf(String input) {
    return "about " + input + (input.startsWith("large") ? "x".repeat(300_000) : "");
  }

  private CleanupReport cleanUpAfter(Duration pause) {
    time.advance(pause);
    CleanupReport report = sync.cleanup(options(false));
    assertThat(report.problems()).isEmpty();
    return report;
  }

  /** Never moves the job to the history. */
  private static CleanupOptions options(boolean dryRun) {
    return new CleanupOptions(
        Duration.ofDays(3650),
        Set.of(SyncState.COMPLETED),
        Optional.empty(),
        Optional.empty(),
        dryRun);
  }

  private List<Path> journals() throws IOException {
    try (Stream<Path> all = Files.walk(store.resolve("runs"))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private List<String> files(String space) throws IOException {
    return journals().stream()
        .filter(it -> it.getParent().endsWith(space))
        .map(it -> it.getFileName().toString())
        .toList();
  }

  private List<Path> filesWith(String text) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path file : journals()) {
      if (Files.readString(file).contains(text)) {
        found.add(file);
      }
    }
    return found;
  }

  private long lines() throws IOException {
    long lines = 0;
    for (Path file : journals()) {
      lines += Files.readAllLines(file).size();
    }
    return lines;
  }
}
