package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.internal.evidence.PassedOnFailures;
import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.evidence.WaitExplainer.Wait;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.follow.WaitingAgentsReader;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a waiting process reads does not grow with the number of other jobs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WaitBesideJobsTest {

  private static final int OTHERS = 5_000;

  /** Less than the shortest list of the other jobs' names. */
  private static final long FEW_BYTES = 10L * OTHERS;

  private static final Scope JOB = Scope.ofJob("own");

  private final DistantStore store = new DistantStore(Duration.ZERO);
  private final JournalStore far =
      Engines.open(store.link.through(store.location), Durability.POWER);

  /** In the job and outside it, a lead waits for an editor, which waits for an unknown writer. */
  @BeforeAll
  void fill() {
    SyncOptions patient = SyncOptions.builder().timeout(Duration.ofHours(1)).build();
    for (Scope scope : List.of(JOB, Scope.NONE)) {
      AgentSynchronizer sync = InternalAccess.in(store.near(), scope);
      sync.registry().registerAgent("lead", "", List.of());
      sync.arrive("draft", "editor", Set.of("editor", "writer"), patient);
      sync.arrive("review", "lead", Set.of("lead", "editor"), patient);
    }
    store.server.sql(
        """
        INSERT INTO %1$s.journal (id, kind, run, name)
          SELECT row_number() OVER (), kind, CASE kind WHEN 'jobs' THEN '' ELSE 'other-' || i END,
            'other-' || i
          FROM generate_series(1, %2$d) i,
            unnest(ARRAY['jobs', 'jobpoints', 'jobgathers', 'jobagents', 'jobactivity']) kind
        """
            .formatted(store.schema, OTHERS));
    assertThat(far.exists()).isTrue();
  }

  @AfterAll
  void close() {
    far.close();
    store.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void explainingAWait(boolean inJob) {
    JournalStore combined = new CombinedStore(far);
    JournalName review = SyncSpaces.syncPoints(inJob ? JOB : Scope.NONE).journal("review");
    Wait wait =
        Wait.of(
            review,
            new SyncPointReader(combined)
                .read(review)
                .flatMap(it -> it.state().newest())
                .orElseThrow());
    WaitExplainer explainer = new WaitExplainer(combined, SystemTime.INSTANCE, (_, _) -> false);
    Instant end = Instant.now().plusSeconds(3_600);
    try {
      assertFewBytes(() ->
          assertThat(explainer.askAboutEnd(wait, end, Duration.ZERO).join().about())
              .isEqualTo(wait));
    } finally {
      explainer.close();
    }
  }

  /** The MCP server's tools do this while they wait. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void diagnosingOneWait(boolean inJob) {
    AgentSynchronizer sync = InternalAccess.in(store.far(), inJob ? JOB : Scope.NONE);

    assertFewBytes(() -> assertThat(sync.diagnoseSyncIssues("review").status().open()).isTrue());
  }

  @Test
  void lookingForDeadlocks() {
    WaitingAgentsReader reader = new WaitingAgentsReader(StoreView.of(far));

    assertFewBytes(() ->
        assertThat(reader.read(List.of(SyncSpaces.syncPoints(JOB))).values())
            .singleElement()
            .satisfies(waits -> assertThat(waits).hasSize(2)));
  }

  @Test
  void followingTheFailureOfACommand() {
    PassedOnFailures failures =
        new PassedOnFailures(far, SystemTime.INSTANCE, SyncSpaces.syncPoints(JOB), "lead");

    assertFewBytes(() -> assertThat(failures.beforeExit(1)).isEmpty());
  }

  @Test
  void listingTheAgentsOfAJob() {
    AgentSynchronizer sync = InternalAccess.in(store.far(), JOB);

    assertFewBytes(() -> assertThat(sync.registry().getActiveAgents()).containsExactly("lead"));
  }

  private void assertFewBytes(Runnable read) {
    long before = store.link.bytesReceived();
    read.run();
    assertThat(store.link.bytesReceived() - before).as("bytes").isLessThan(FEW_BYTES);
  }
}
