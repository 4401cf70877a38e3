package io.agentsync.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which jobs the reports read from a store that has enough of them to be cached. */
@Tag("needs-time")
class JobCacheTest {

  private static final int ENOUGH_JOBS = 100;
  private static final FileTime LONG_AGO = FileTime.fromMillis(0);

  @TempDir Path directory;
  private JobProcesses jobs;

  /** The job of each journal that has been opened. */
  private final List<String> read = new ArrayList<>();

  private int scans;

  @BeforeEach
  void fill() throws Exception {
    jobs = new JobProcesses(directory);
    jobs.complete("good");
    jobs.fail("failed");
    for (int i = 0; i < ENOUGH_JOBS; i++) {
      Files.createFile(directory.resolve("jobs/empty-" + i + ".jsonl"));
    }
    jobs.time.advance(Duration.ofMinutes(1));
    age("good");
    age("failed");
  }

  @AfterEach
  void close() {
    jobs.close();
  }

  private Path gatherOf(String job) {
    return directory.resolve("runs").resolve(job).resolve("jobgathers/g.jsonl");
  }

  /** A file that has just been written has no version. */
  private void age(String job) throws IOException {
    Files.setLastModifiedTime(gatherOf(job), LONG_AGO);
  }

  private StoreAdmin newProcess() {
    Object recorder =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {JournalStore.class},
            (proxy, method, arguments) -> {
              note(method.getName(), arguments);
              try {
                return method.invoke(jobs.store, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
    return InternalAccess.admin(jobs.open((JournalStore) recorder, Scope.NONE, call -> {}));
  }

  private void note(String method, Object[] arguments) {
    List<?> names =
        switch (method) {
          case "open" -> List.of(arguments[0]);
          case "readAll" -> (List<?>) arguments[0];
          default -> List.of();
        };
    names.forEach(it -> ((JournalName) it).space().run().ifPresent(read::add));
    scans += method.equals("runVersions") ? 1 : 0;
  }

  private static List<Object> allReports(StoreAdmin admin) {
    Reports reports = admin.reports();
    return List.of(
        reports.survey(),
        reports.diagnoseAll(),
        reports.agents(),
        reports.timeline(Optional.empty()),
        admin.reports().jobs().since(Instant.MIN));
  }

  private static Map<String, JobOutcome> outcomes(StoreAdmin admin) {
    return admin.reports().jobs().since(Instant.MIN).jobs().stream()
        .collect(Collectors.toMap(JobSummary::id, JobSummary::outcome));
  }

  @Test
  void allReportsOfAProcessReadAFinishedJobOnce() {
    allReports(newProcess());

    assertThat(read).containsExactlyInAnyOrder("good", "failed");
  }

  @Test
  void severalThreadsChangeNoReport_evenBesideADamagedJob() throws Exception {
    for (int i = 0; i < 6; i++) {
      jobs.complete("good-" + i);
      age("good-" + i);
    }
    Files.writeString(gatherOf("good-3"), "\n{\"kind\":7}\n", StandardOpenOption.APPEND);
    age("good-3");
    StoreAdmin parallel = newProcess();
    parallel.reports().reportInParallel();

    assertThat(allReports(parallel)).isEqualTo(allReports(newProcess()));
  }

  /** Writes a job in which a has waited ten seconds for b, and leaves a's session dead. */
  private void killAWaiter(boolean script) throws IOException {
    Instant began = jobs.time.now().wall().minusSeconds(30);
    String arrive =
        "{'kind':'arrive','op':'%1$s-1','generation':1,'agent':'%1$s','session':'2qxx7mw6wbhs%1$s','view':"
            + "{'required':['a','b'],'rule':'all','timeoutMillis':60000},'script':%2$s,'at':'%3$s'}";
    Path points = Files.createDirectories(directory.resolve("runs/killed/jobpoints"));
    Files.writeString(
        points.resolve("p.jsonl"),
        String.join(
                "\n",
                "{'kind':'journal','version':1,'epoch':1,'after':0}",
                arrive.formatted("a", script, began),
                arrive.formatted("b", script, began.plusSeconds(10)),
                "")
            .replace("'", "\""));
    Files.setLastModifiedTime(points.resolve("p.jsonl"), LONG_AGO);
    Files.createFile(directory.resolve("jobs/killed.jsonl"));
    Files.createFile(directory.resolve("sessions/2qxx7mw6wbhsa.lock"));
  }

  private List<String> waitedForInTheKilledJob() {
    return newProcess()
        .reports()
        .statisticsWithCosts(Instant.MIN)
        .costs()
        .byAgent()
        .keySet()
        .stream()
        .filter(it -> it.scope().equals(Scope.ofJob("killed")))
        .map(ScopedName::id)
        .toList();
  }

  @Test
  void aKilledSyncDoesNotWaitInAFinishedJob() throws IOException {
    killAWaiter(true);

    assertThat(waitedForInTheKilledJob()).isEmpty();
  }

  @Test
  void theDeathOfAServiceChangesNothingInTheJobsThatItHasRun() throws IOException {
    killAWaiter(false);

    assertThat(waitedForInTheKilledJob()).containsExactly("b");
    assertThat(read).containsOnlyOnce("killed");
  }

  @Test
  void theReportsOfOnePassCheckTheVersionsOnce() {
    Reports pass = newProcess().reports().inOnePass();

    pass.diagnoseAll();
    pass.statistics();
    pass.agents();

    assertThat(scans).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCachedJobShowsTheEarlierFailureOfItsProgram(boolean cleanedUp) throws Exception {
    Instant since = jobs.time.now().wall();
    failAndSucceed(0);
    if (cleanedUp) {
      jobs.outside().cleanup(CleanupOptions.COMPLETED);
      assertThat(directory.resolve("jobs/poll.jsonl")).doesNotExist();
    }

    assertThat(vanishedSince(since)).singleElement().asString().contains("no input");
  }

  @Test
  void aRotationDoesNotHideTheEarlierFailureOfAProgram() throws Exception {
    Instant since = jobs.time.now().wall();
    failAndSucceed(1_000);
    assertThat(jobs.store.archived(AgentJournals.in(Scope.ofJob("poll")))).isNotEmpty();

    assertThat(vanishedSince(since)).singleElement().asString().contains("no input");
  }

  @Test
  void aProgramThatFailedBeforeTheLastCheckIsNotReadAgain() throws Exception {
    failAndSucceed(0);

    assertThat(vanishedSince(jobs.time.now().wall())).isEmpty();
    assertThat(read).isEmpty();
  }

  private void failAndSucceed(int reports) throws Exception {
    try (AgentSynchronizer process = jobs.outside();
        SyncJob job = process.job("poll")) {
      assertThatThrownBy(() ->
              job.resume(lead -> {
                throw new IOException("no input");
              }))
          .hasMessage("no input");
      jobs.time.advance(Duration.ofMinutes(1));
      job.resume(lead -> {
        for (int i = 0; i < reports; i++) {
          jobs.time.advance(Duration.ofSeconds(2));
          lead.doing(i + " pages".repeat(30));
        }
        return "done";
      });
    }
    jobs.time.advance(Duration.ofMinutes(1));
    try (Stream<Path> files = Files.walk(directory.resolve("runs/poll"))) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, LONG_AGO);
      }
    }
  }

  /** Runs a health check with a warm cache, and records only the reads of that check. */
  private List<HealthProblem> vanishedSince(Instant since) {
    StoreAdmin admin = newProcess();
    admin.reports().survey();
    read.clear();
    Reports pass = admin.reports().inOnePass();
    HealthCheck check = HealthCheck.usual(jobs.time.now().wall());
    return pass.checkResult(check, pass.report(), List.of())
        .vanished()
        .apply(since, new ArrayList<>());
  }

  @Test
  void aJobThatHasJustBeenWrittenIsNotCached() throws IOException {
    Files.setLastModifiedTime(gatherOf("good"), FileTime.from(Instant.now().plusSeconds(3600)));
    StoreAdmin admin = newProcess();
    admin.reports().survey();
    read.clear();

    admin.reports().survey();

    assertThat(read).containsOnly("good");
  }

  @Test
  void aJobWithARegisteredAgentIsNotCached() throws IOException {
    jobs.in("good").registry().registerAgent("late", "", List.of());
    Files.setLastModifiedTime(directory.resolve("runs/good/jobagents/late.jsonl"), LONG_AGO);
    StoreAdmin admin = newProcess();
    admin.reports().survey();
    read.clear();

    admin.reports().survey();

    assertThat(read).contains("good").doesNotContain("failed");
  }

  @Test
  void aCancellationIsSeenAlthoughItChangesNoJournalOfTheJob() {
    StoreAdmin admin = newProcess();
    outcomes(admin);

    InternalAccess.admin(jobs.in("failed")).job().cancel(Optional.empty(), false);

    assertThat(outcomes(admin)).containsEntry("failed", JobOutcome.CANCELED);
  }

  @Test
  void aJobThatMovesToTheHistoryIsNotReadAgain() {
    StoreAdmin admin = newProcess();
    outcomes(admin);
    jobs.in("good").cleanup(CleanupOptions.COMPLETED);
    read.clear();

    assertThat(admin.reports().jobs().since(Instant.MIN).jobs())
        .filteredOn(JobSummary::cleanedUp)
        .extracting(JobSummary::id)
        .containsExactly("good");
    assertThat(read).isEmpty();
  }

  @Test
  void damageIsReportedEvenIfTheFileKeepsItsLengthAndTime() throws IOException {
    StoreAdmin admin = newProcess();
    admin.reports().survey();

    Files.writeString(
        gatherOf("good"), Files.readString(gatherOf("good")).replace("\"collect\"", "\"collapse"));
    age("good");

    assertThat(admin.reports().survey().toStoreSurvey().problems()).isNotEmpty();
  }

  @Test
  void aRunWithTheNameOfASettledJobIsFound() {
    StoreAdmin admin = newProcess();
    admin.reports().survey();

    jobs.outside().inRun("good").arrive("draft", "a", Set.of("a", "b"), SyncOptions.none());

    assertThat(admin.reports().survey().toStoreSurvey().syncPoints())
        .extracting(SyncStatus::syncId)
        .contains("draft");
  }

  @Test
  void aCleanupReadsAJobThatIsCached() {
    StoreAdmin admin = newProcess();
    admin.reports().survey();
    read.clear();

    admin.maintenance().cleanup(CleanupOptions.COMPLETED, Optional.empty());

    assertThat(read).contains("good");
  }

  @Nested
  class WithAFile {

    private final Map<String, byte[]> saved = new HashMap<>();
    private int saves;

    private List<Object> reportsOfNextProcess() {
      try (AgentSynchronizer process =
          AgentSynchronizer.builder().store(directory).time(jobs.time).build()) {
        InternalAccess.admin(process)
            .reports()
            .saveSurveys(
                name -> saved.getOrDefault(name, new byte[0]),
                (name, bytes) -> {
                  saves++;
                  saved.put(name, bytes);
                });
        return allReports(InternalAccess.admin(process));
      }
    }

    @Test
    void theNextProcessGetsTheSameReportsAndFindsNothingNewToSave() {
      List<Object> first = reportsOfNextProcess();

      assertThat(reportsOfNextProcess()).isEqualTo(first);
      assertThat(saves).isEqualTo(1);
    }

    @Test
    void aDamagedFileChangesNoReportAndIsReplaced() {
      List<Object> expected = reportsOfNextProcess();
      String name = saved.keySet().iterator().next();
      byte[] whole = Objects.requireNonNull(saved.get(name));
      byte[] changed = whole.clone();
      changed[whole.length / 2]++;

      for (byte[] damaged : List.of(new byte[3], changed, Arrays.copyOf(whole, whole.length - 1))) {
        saved.put(name, damaged);
        assertThat(reportsOfNextProcess()).isEqualTo(expected);
        assertThat(saved.get(name)).isEqualTo(whole);
      }
    }

    @Test
    void aDeletedJobLeavesTheFile() throws IOException {
      reportsOfNextProcess();

      Files.delete(gatherOf("failed"));
      Files.delete(directory.resolve("jobs/failed.jsonl"));
      reportsOfNextProcess();

      assertThat(new String(saved.values().iterator().next(), StandardCharsets.ISO_8859_1))
          .contains("good")
          .doesNotContain("no luck");
    }
  }
}
