package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.Gathers;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncState;
import io.agentsync.model.WorkerFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the results of jobs that do not fit into a record or into their gather's journal. Which
 * tests apply depends on {@link JournalStore#holdsLargeResults}.
 */
public interface LargeResultContract extends StoreOfTest {

  /** Any text is replayed unchanged, including what JSON has to escape. */
  @Test
  default void g17_aLargeTextIsReplayedUnchanged() throws Exception {
    assumeLargeResults(true);
    List<String> texts =
        List.of(
            book(0).repeat(2),
            "\0".repeat(TortureLength.count(50_000, 100_000)),
            "x" + "\uD83D\uDE00".repeat(TortureLength.count(70_000, 200_000)),
            "\uDE00".repeat(TortureLength.count(100_000, 300_000)) + "\uD83D");
    resume("nightly", texts.size(), texts::get);

    assertThat(resume("nightly", texts.size(), input -> "other").equals(texts)).isTrue();
  }

  /** A value that is not a string is stored as JSON. */
  @Test
  default void g17_aLargeStructureIsReplayedUnchanged() throws Exception {
    assumeLargeResults(true);
    Map<String, String> value = Map.of("text", book(0) + "\uD83D");
    try (AgentSynchronizer sync = synchronizer();
        SyncJob job = sync.job("nightly")) {
      job.synchronizer().gathers().deliver("g", "a", value);

      Gathered<Object> found =
          job.synchronizer().gathers().gather("g", "lead", Object.class).from("a").await();

      assertThat(found.list().equals(List.of(value))).isTrue();
    }
  }

  /** Results that find no room in the journal are stored too, and each is computed once. */
  @Test
  @Tag("needs-time")
  default void g17_resultsMayExceedTheJournalTogether() throws Exception {
    assumeLargeResults(true);
    List<Integer> calls = new CopyOnWriteArrayList<>();
    IntFunction<String> answer = input -> input + "x".repeat(200_000);

    List<String> results = resume("nightly", 90, noting(calls, answer));

    assertThat(results.equals(IntStream.range(0, 90).mapToObj(answer).toList())).isTrue();
    assertThat(calls).hasSize(90);
  }

  /** A repeated delivery takes no further room. */
  @Test
  default void g17_aResultThatDoesNotCountIsNotKept() {
    assumeLargeResults(true);
    try (AgentSynchronizer sync = synchronizer();
        SyncJob job = sync.job("nightly")) {
      job.synchronizer().gathers().deliver("g", "a", book(0));

      assertThat(job.synchronizer().gathers().deliver("g", "a", book(0)).status())
          .isEqualTo(Status.ALREADY_DELIVERED);
      assertThatThrownBy(() -> job.synchronizer().gathers().deliver("g", "a", book(1)))
          .isInstanceOf(InvalidRequestException.class);
      assertThat(stored("nightly")).hasSize(1);
    }
  }

  /** The size of a result does not hide a mistake. */
  @Test
  default void g17_aLargeResultForASyncPointIsRefused() throws Exception {
    assumeLargeResults(true);
    try (AgentSynchronizer sync = synchronizer();
        SyncJob job = sync.job("nightly")) {
      job.synchronizer().meet("p", "x", Set.of("x"));

      assertThatThrownBy(() -> job.synchronizer().gathers().deliver("p", "a", book(0)))
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageContaining("sync point");
    }
  }

  /** A deleted result is reported, and only its worker is repeated. */
  @Test
  default void g17_aDeletedResultIsRepeated() throws Exception {
    checkDamage(/* resumes= */ false, parts -> List.of());
  }

  /** A truncated result is reported, and only its worker is repeated. */
  @Test
  default void g17_aTruncatedResultIsRepeated() throws Exception {
    checkDamage(/* resumes= */ true, parts -> parts.subList(0, parts.size() - 1));
  }

  /** A changed result is reported, and only its worker is repeated. */
  @Test
  default void g17_aChangedResultIsRepeated() throws Exception {
    checkDamage(
        /* resumes= */ true,
        parts -> parts.stream().map(it -> it.replace("book", "look")).toList());
  }

  /** A job in the history is resumed with its large results. */
  @Test
  default void job08_largeResultsStayInTheHistory() throws Exception {
    assumeLargeResults(true);
    resume("nightly", 1, LargeResultContract::book);
    try (AgentSynchronizer sync = synchronizer();
        SyncJob job = sync.job("nightly")) {
      assertThat(Eventually.so(() -> !sync.cleanup(CleanupOptions.COMPLETED).removed().isEmpty()))
          .isTrue();
      assertThat(sync.listActiveSyncPoints()).isEmpty();

      Gathered<String> past = job.synchronizer().gathers().result("g", String.class).orElseThrow();

      assertThat(past.list().equals(List.of(book(0)))).isTrue();
    }
    assertThat(resume("nightly", 1, input -> "other").equals(List.of(book(0)))).isTrue();
  }

  /** Large results expire with their jobs, even those that no record refers to. */
  @Test
  default void job08_nothingIsLeftOfExpiredLargeResults() throws Exception {
    assumeLargeResults(true);
    List<String> jobs = List.of("nightly", "other", "only-remains");
    resume("nightly", 1, LargeResultContract::book);
    resume("other", 1, LargeResultContract::book);
    try (AgentSynchronizer sync = synchronizer();
        JournalStore store = Engines.open(location(), Durability.PROCESS)) {
      for (String job : jobs) {
        write(store, results(job).journal("half"), List.of("{\"kind\":\"part\",\"text\":\"x\"}"));
      }
      sync.cleanup(expiringAll(true));
      assertThat(jobs.stream().flatMap(it -> stored(it).stream())).hasSize(5);

      assertThat(
              Eventually.so(() -> {
                sync.cleanup(expiringAll(false));
                return store.spaces("jobresults").isEmpty();
              }))
          .isTrue();
    }
  }

  /** Without large results, one result has to fit into a record. */
  @Test
  default void g10_otherwiseAResultHasToFitIntoARecord() {
    assumeLargeResults(false);

    assertThatThrownBy(() -> resume("nightly", 1, LargeResultContract::book))
        .isInstanceOf(GatherFailedException.class)
        .hasMessageContaining("256 KiB");
    assertThat(stored("nightly")).isEmpty();
  }

  /** Without large results, a full gather starts no further worker, in this run or the next. */
  @Test
  @Tag("needs-time")
  default void g10_otherwiseAFullGatherStartsNoQueuedWorker() throws Exception {
    assumeLargeResults(false);
    List<Integer> calls = new CopyOnWriteArrayList<>();
    IntFunction<String> answer = noting(calls, input -> "x".repeat(250_000));
    for (int run = 0; run < 2; run++) {
      try (AgentSynchronizer sync = synchronizer();
          SyncJob job = sync.job("nightly")) {
        Gathered<String> found =
            job.resume(lead -> fanOut(job, 80, answer).atATime(1).awaitOutcome());

        assertThat(found.failure(79).orElseThrow().message()).contains("16 MiB");
      }
      // 67 results fit, and the next one shows that the gather is full.
      assertThat(calls).hasSize(68);
    }
  }

  /** Without large results, the worker and the lead are told what has filled the gather. */
  @Test
  @Tag("needs-time")
  default void g10_otherwiseTheLimitOfALaterAttemptIncludesEarlierResults() throws Exception {
    assumeLargeResults(false);
    try (AgentSynchronizer sync = synchronizer();
        SyncJob job = sync.job("nightly")) {
      Gathers gathers = job.synchronizer().gathers();
      gathers.fail("g", "a", WorkerFailure.reported("broken"));
      gathers.gather("g", "lead", String.class).from("a").awaitOutcome();
      String large = "x".repeat(250_000);
      for (int i = 0; i < 67; i++) {
        gathers.deliver("g", "old" + i, large);
      }
      job.reopen();
      List<String> notes = new CopyOnWriteArrayList<>();

      InternalAccess.admin(job.synchronizer())
          .gathers()
          .courier("g", "a", notes::add)
          .deliver(large);

      assertThat(notes).singleElement().asString().contains("superseded");
      assertThat(gathers.gather("g", "lead", String.class).from("a").awaitOutcome().warnings())
          .singleElement()
          .asString()
          .contains("superseded");
    }
  }

  private void checkDamage(boolean resumes, UnaryOperator<List<String>> damage) throws Exception {
    assumeLargeResults(true);
    resume("nightly", 2, LargeResultContract::book);
    try (JournalStore store = Engines.open(location(), Durability.PROCESS)) {
      for (JournalName name : stored("nightly")) {
        List<String> parts = Records.all(store, name);
        if (parts.get(0).contains("book 1")) {
          store.deleteJournals(List.of(name));
          write(store, name, damage.apply(parts));
        }
      }
    }
    try (AgentSynchronizer sync = synchronizer();
        SyncJob job = sync.job("nightly")) {
      Gathered<String> found = job.synchronizer().gathers().result("g", String.class).orElseThrow();
      assertThat(found.failures().values())
          .extracting(WorkerFailure::kind)
          .containsExactly(WorkerFailure.Kind.UNREADABLE);
      Check check = resultsCheck(sync);
      assertThat(check.grade()).isEqualTo(Check.Grade.PROBLEM);
      assertThat(check.found()).contains(found.failures().keySet());
      assertThat(check.remedy().orElseThrow()).contains("resume");

      List<String> repaired =
          resumes
              ? resume("nightly", 2, input -> "again")
              : fanOut(job, 2, input -> "again").await().list();
      assertThat(repaired.equals(List.of(book(0), "again"))).isTrue();
      assertThat(resultsCheck(sync).grade()).isEqualTo(Check.Grade.OK);
    }
  }

  private static Check resultsCheck(AgentSynchronizer sync) {
    return sync.checkUp().stream()
        .filter(it -> it.name().equals("results"))
        .findFirst()
        .orElseThrow();
  }

  private void assumeLargeResults(boolean expected) {
    try (JournalStore store = Engines.open(location(), Durability.PROCESS)) {
      assertThat(store.withShortTimeout().holdsLargeResults()).isEqualTo(store.holdsLargeResults());
      assumeTrue(store.holdsLargeResults() == expected);
    }
  }

  private List<String> resume(String id, int inputs, IntFunction<String> answer)
      throws InterruptedException {
    try (AgentSynchronizer sync = synchronizer();
        SyncJob job = sync.job(id)) {
      return job.resume(lead -> fanOut(job, inputs, answer).await()).list();
    }
  }

  private List<JournalName> stored(String job) {
    try (JournalStore store = Engines.open(location(), Durability.PROCESS)) {
      return store.list(results(job));
    }
  }

  private static FanOut<Integer, String> fanOut(
      SyncJob job, int inputs, IntFunction<String> answer) {
    List<Integer> all = IntStream.range(0, inputs).boxed().toList();
    return job.fanOut("g", all, String.class, (me, input) -> answer.apply(input))
        .within(Duration.ofMinutes(5));
  }

  private static IntFunction<String> noting(List<Integer> calls, IntFunction<String> answer) {
    return input -> {
      calls.add(input);
      return answer.apply(input);
    };
  }

  private static void write(JournalStore store, JournalName name, List<String> records) {
    if (!records.isEmpty()) {
      try (Journal journal = store.create(name)) {
        journal.append(Records.of(records.toArray(String[]::new)));
      }
    }
  }

  private static CleanupOptions expiringAll(boolean dryRun) {
    return new CleanupOptions(
        Duration.ZERO,
        Set.of(SyncState.COMPLETED),
        Optional.empty(),
        Optional.of(Duration.ZERO),
        dryRun);
  }

  private static Space results(String job) {
    return new Space("jobresults", Optional.of(job));
  }

  /** Is too large for a record. Two copies take more than one append. */
  private static String book(int number) {
    return "book %d: \"é\n".formatted(number).repeat(TortureLength.count(22_000, 50_000));
  }
}
