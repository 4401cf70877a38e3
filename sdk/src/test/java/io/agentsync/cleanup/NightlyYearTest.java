package io.agentsync.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.SyncState;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import io.agentsync.testing.ReadCounts;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A year of the manual's crontab: a cleanup at four, the job at five, and the health check. Each
 * runs in a process of its own, and a ledger outside the store counts the calls (JOB-15).
 */
@Tag("needs-time")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NightlyYearTest {

  private static final int NIGHTS = TestSize.of(75, 365);
  private static final int NOTES = TestSize.of(20, 200);
  private static final int CHANGED = NOTES / 10;
  private static final Duration WEEK = Duration.ofDays(7);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final CleanupOptions CRONTAB =
      new CleanupOptions(
          WEEK,
          Set.of(SyncState.COMPLETED, SyncState.ERROR),
          Optional.of(Duration.ofDays(1)),
          false);

  private record Cost(long bytes, long files, long readByRun, long readByCheck) {}

  private record Call(String stage, String prompt, String input) {}

  private final int[] versions = new int[NOTES];
  private final Set<Call> paid = ConcurrentHashMap.newKeySet();
  private final List<String> repeated = new CopyOnWriteArrayList<>();
  private final Set<Integer> failedNights = new TreeSet<>();
  private final Set<Integer> alarms = new TreeSet<>();
  private final List<Object> problems = new ArrayList<>();
  private final Map<Integer, Cost> costs = new HashMap<>();

  private JobProcesses jobs;
  private volatile int night;

  @BeforeAll
  @Timeout(1800)
  void runForAYear(@TempDir Path directory) throws Exception {
    try (JobProcesses processes = new JobProcesses(directory)) {
      jobs = processes;
      for (int next = 1; next <= NIGHTS; next++) {
        night = next;
        changeNotes();
        cleanUp(directory);
        jobs.time.advance(Duration.ofHours(1));
        ReadCounts run = new ReadCounts();
        ReadCounts check = new ReadCounts();
        runJob(run);
        checkHealth(check);
        if (night == 40 || night == NIGHTS) {
          costs.put(night, cost(directory, run, check));
        }
        jobs.time.advance(Duration.ofHours(23));
      }
    }
    System.out.println("The costs by night: " + costs);
  }

  @Test
  void noCallIsRepeated() {
    assertThat(repeated).isEmpty();
  }

  @Test
  void exactlyTheFailedNightsRaiseAnAlarm() {
    assertThat(alarms).hasSize(NIGHTS / 17).isEqualTo(failedNights);
  }

  @Test
  void noCleanupReportsAProblem() {
    assertThat(problems).isEmpty();
  }

  @Test
  void theStoreStopsGrowing() {
    assertLevel(Cost::bytes);
    assertLevel(Cost::files);
  }

  @Test
  void aRunReadsNoMore() {
    assertLevel(Cost::readByRun);
  }

  @Test
  void theHealthCheckReadsNoMore() {
    assertLevel(Cost::readByCheck);
  }

  private void assertLevel(ToLongFunction<Cost> measure) {
    long early = measure.applyAsLong(costs.get(40));
    assertThat(measure.applyAsLong(costs.get(NIGHTS))).as("%s", costs).isBetween(1L, early * 3 / 2);
  }

  private void changeNotes() {
    for (int i = 0; i < CHANGED; i++) {
      versions[(night * CHANGED + i) % (NOTES - CHANGED)]++;
    }
  }

  private void cleanUp(Path directory) {
    try (AgentSynchronizer process =
        AgentSynchronizer.builder()
            .store(directory)
            .durability(Durability.PROCESS)
            .time(jobs.time)
            .build()) {
      problems.addAll(process.cleanup(CRONTAB, WEEK).problems());
    }
  }

  private void runJob(ReadCounts reads) throws InterruptedException {
    try (AgentSynchronizer process = counted(reads);
        SyncJob job = process.job("digest")) {
      if (night % 45 == 0) {
        job.redo("summaries", note(NOTES - 1));
        paid.remove(new Call("summaries", prompt(), note(NOTES - 1)));
      }
      var _ = job.resume(lead -> digest(job));
    } catch (GatherFailedException e) {
      failedNights.add(night);
    }
  }

  private String digest(SyncJob job) throws InterruptedException {
    String prompt = prompt();
    List<String> notes = IntStream.range(0, NOTES).mapToObj(this::note).toList();
    List<String> summaries =
        job.fanOut("summaries", notes, String.class, (me, it) -> summarize(prompt, it))
            .keyedBy(it -> List.of(prompt, it))
            .namedBy(it -> it)
            .atATime(4)
            .await()
            .list();
    assertThat(summaries).zipSatisfy(notes, (it, note) -> assertThat(it).startsWith(prompt + note));
    for (String part : List.of("introduction", "news of night " + night, "imprint")) {
      step(job, "section", part);
    }
    if (night % 31 == 1) {
      step(job, "archive", "index");
      step(job, "archive", "month " + night / 31);
    }
    return "done";
  }

  /** The prompt is changed for ten nights, and then changed back. */
  private String prompt() {
    int first = TestSize.of(15, 100);
    return night >= first && night < first + 10 ? "Shorten: " : "Summarize: ";
  }

  private String note(int number) {
    return "note " + number + " v" + versions[number];
  }

  private String summarize(String prompt, String note) throws IOException {
    if (night % 17 == 0 && note.equals(note(night * CHANGED % (NOTES - CHANGED)))) {
      throw new IOException("the model is down");
    }
    pay(new Call("summaries", prompt, note));
    boolean large =
        note.startsWith("note 7 ") || note.startsWith("note " + (NOTES - CHANGED / 2) + " ");
    return prompt + note + "x".repeat(large ? 300_000 : 2_000);
  }

  private void step(SyncJob job, String stage, String input) throws InterruptedException {
    String result =
        job.step(
            stage,
            input,
            String.class,
            MINUTE,
            (me, it) -> {
              pay(new Call(stage, "", it));
              return it;
            });
    assertThat(result).isEqualTo(input);
  }

  private void pay(Call call) {
    if (!paid.add(call)) {
      repeated.add(call + " in night " + night);
    }
  }

  private void checkHealth(ReadCounts reads) {
    try (AgentSynchronizer process = counted(reads)) {
      Reports reports = InternalAccess.admin(process).reports().inOnePass();

      HealthCheck check = HealthCheck.usual(jobs.time.now().wall());
      if (!reports.diagnoseAll(check).tally().healthy()) {
        alarms.add(night);
      }
    }
  }

  private AgentSynchronizer counted(ReadCounts reads) {
    return jobs.open(reads.of(jobs.store), Scope.NONE, call -> {});
  }

  private static Cost cost(Path directory, ReadCounts run, ReadCounts check) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      List<Path> files = all.filter(Files::isRegularFile).toList();
      long bytes = files.stream().mapToLong(it -> it.toFile().length()).sum();
      return new Cost(bytes, files.size(), total(run), total(check));
    }
  }

  private static long total(ReadCounts reads) {
    return reads.journals().stream().mapToLong(reads::bytesOf).sum();
  }
}
