package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.Reports;
import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.evidence.WaitExplainer.Answer;
import io.agentsync.internal.evidence.WaitExplainer.Wait;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Reading and explaining jobs takes few round trips, however many jobs there are. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JobReadersRoundTripsTest {

  private static final int JOBS = 200;

  /** Less than one for each job, with room for an explainer that needs a second round. */
  private static final int FEW = 120;

  /** Each 128 KiB that a command reads may take one more round trip. */
  private static final long BYTES_PER_ROUND_TRIP = 128 * 1024;

  private final DistantStore store = new DistantStore(Duration.ZERO);

  /** In each job, the lead is waiting for an editor, which is waiting for a dead writer. */
  @BeforeAll
  void fill() {
    SyncOptions patient = SyncOptions.builder().timeout(Duration.ofHours(1)).build();
    try (AgentSynchronizer job =
        AgentSynchronizer.builder().environment(Map.of()).store(store.location).job("0").build()) {
      job.registry().registerAgent("writer", "", List.of());
      job.arrive("draft", "editor", Set.of("editor", "writer"), patient);
      job.arrive("review", "lead", Set.of("lead", "editor"), patient);
      job.gathers().deliver("findings", "worker", 1);
    }
    store.server.sql(
        """
        INSERT INTO %1$s.journal (id, kind, run, name, length)
          SELECT id # i, kind, replace(run, '0', i::text), replace(name, '0', i::text), length
          FROM %1$s.journal, generate_series(1, %2$d) i WHERE '0' IN (run, name);
        INSERT INTO %1$s.records
          SELECT id # i, start, token, lines
          FROM %1$s.records JOIN %1$s.journal ON id = journal, generate_series(1, %2$d) i
          WHERE '0' IN (run, name);
        ANALYZE %1$s.journal; ANALYZE %1$s.records
        """
            .formatted(store.schema, JOBS - 1));
  }

  @AfterAll
  void close() {
    store.close();
  }

  private Reports reports() {
    return InternalAccess.admin(store.far()).reports();
  }

  private <T> T inFewRoundTrips(Supplier<T> read) {
    long trips = store.link.roundTrips();
    long bytes = store.link.bytesReceived();
    T result = read.get();
    assertThat(store.link.roundTrips() - trips)
        .as("round trips")
        .isLessThanOrEqualTo(FEW + (store.link.bytesReceived() - bytes) / BYTES_PER_ROUND_TRIP);
    return result;
  }

  @Test
  void allJobsAreDiagnosedTogether() {
    assertThat(inFewRoundTrips(reports()::diagnoseAll).causes())
        .filteredOn(cause -> !cause.over())
        .hasSize(JOBS)
        .allMatch(cause -> cause.kind() == CauseKind.DIED);
  }

  @Test
  void allJobsAreCountedTogether() {
    assertThat(inFewRoundTrips(reports()::statistics).statistics().store().journals())
        .isEqualTo(3L * JOBS);
  }

  @Test
  void theAgentsOfAllJobsAreReadTogether() {
    Reports reports = reports();
    List<ScopedName> agents =
        inFewRoundTrips(reports::agents).agents().stream().map(AgentEntry::name).toList();
    assertThat(inFewRoundTrips(() -> reports.activities(agents).byAgent())).hasSize(JOBS);
  }

  @Test
  void aProcessExplainsItsWaitsInAllJobsTogether() {
    try (JournalStore far = Engines.open(store.link.through(store.location), Durability.POWER)) {
      JournalStore combined = new CombinedStore(far);
      Generation open =
          new SyncPointReader(combined)
              .read(review(0))
              .orElseThrow()
              .state()
              .newest()
              .orElseThrow();
      WaitExplainer explainer = new WaitExplainer(combined, SystemTime.INSTANCE, (_, _) -> false);
      List<Wait> waits = IntStream.range(0, JOBS).mapToObj(i -> Wait.of(review(i), open)).toList();
      try {
        assertThat(inFewRoundTrips(() -> answers(explainer, waits)))
            .allMatch(answer -> answer.news().get(0).agents().equals(Set.of("writer")));
      } finally {
        explainer.close();
      }
    }
  }

  private static List<Answer> answers(WaitExplainer explainer, List<Wait> waits) {
    List<CompletableFuture<Answer>> asked =
        waits.stream().map(it -> explainer.askForNews(it, Set.of())).toList();
    return asked.stream().map(CompletableFuture::join).toList();
  }

  private static JournalName review(int job) {
    return SyncSpaces.syncPoints(Scope.ofJob(String.valueOf(job))).journal("review");
  }
}
