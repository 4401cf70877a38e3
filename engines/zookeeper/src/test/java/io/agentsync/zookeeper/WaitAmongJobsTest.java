package io.agentsync.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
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
import io.agentsync.journal.Listing;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.Scope;
import io.agentsync.testkit.SlowLink;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A waiting process reads the names of the jobs, but does not look into each of them again. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WaitAmongJobsTest {

  private static final int JOBS = 1_500;

  /** A listing gets 8 bytes for the name of a job, and 39 more if it looks for journals there. */
  private static final long NAMES_ONLY = 16L * JOBS;

  private static final String KIND = SyncSpaces.SYNC_POINTS;

  private final String location = TestEnsemble.freshLocationForProcesses().replace("=2s", "=4s");
  private final SlowLink link = new SlowLink(URI.create(location).getPort(), Duration.ZERO);
  private final AgentSynchronizer sync = AgentSynchronizer.open(location);
  private final JournalStore near = Engines.open(location, Durability.POWER);
  private final JournalStore far = Engines.open(link.through(location), Durability.POWER);

  static List<Scope> scopes() {
    return List.of(Scope.NONE, Scope.ofRun(Optional.of("night")), Scope.ofJob("own"));
  }

  @BeforeAll
  void fill() {
    SyncOptions patient = SyncOptions.builder().timeout(Duration.ofHours(1)).build();
    for (Scope scope : scopes()) {
      InternalAccess.in(sync, scope).arrive("review", "lead", Set.of("lead", "absent"), patient);
    }
    // Otherwise this process would compete with the tests for the server.
    sync.close();
    for (int i = 0; i < JOBS; i++) {
      near.create(new Space(SyncSpaces.JOB_POINTS, Optional.of("" + i)).journal("p")).close();
    }
  }

  @AfterAll
  void close() {
    far.close();
    near.close();
    link.close();
  }

  @ParameterizedTest
  @MethodSource("scopes")
  void explainingAWait(Scope scope) {
    JournalStore combined = new CombinedStore(far);
    JournalName review = SyncSpaces.syncPoints(scope).journal("review");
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
      assertListings(
          4,
          () ->
              assertThat(explainer.askAboutEnd(wait, end, Duration.ZERO).join().about())
                  .isEqualTo(wait));
    } finally {
      explainer.close();
    }
  }

  @Test
  void lookingForDeadlocks() {
    WaitingAgentsReader reader = new WaitingAgentsReader(StoreView.of(far));

    assertListings(1, () -> assertThat(reader.read(List.of(Space.of(KIND)))).hasSize(1));
  }

  @Test
  void aWaitSeesItsOwnRunThoughItHasTheNameOfAJob() {
    JournalName point = runNamedAfterAKnownJob("701");

    assertThat(StoreView.of(far).around(List.of(point.space())).whole().list(point.space()))
        .containsExactly(point);
  }

  @Test
  void aReportSeesARunWithTheNameOfAJob() {
    JournalName point = runNamedAfterAKnownJob("702");

    assertThat(StoreView.of(far).focusedOn(Set.of()).whole().list(point.space()))
        .containsExactly(point);
  }

  @Test
  void otherWaitsFindARunWithTheNameOfAJobInTheEnd() {
    JournalName point = runNamedAfterAKnownJob("703");

    for (int i = 0; i <= JOBS / KnownJobs.RECHECKED + 1; i++) {
      assertThat(far.listInUse(KIND, Set.of())).isPresent();
    }

    assertThat(far.listInUse(KIND, Set.of()).orElseThrow())
        .extracting(Listing::name)
        .contains(point);
  }

  private JournalName runNamedAfterAKnownJob(String job) {
    assertThat(far.listInUse(KIND, Set.of())).isPresent();
    JournalName point = new Space(KIND, Optional.of(job)).journal("p");
    near.create(point).close();
    return point;
  }

  /** Measures the second read, since the first has to find out which names belong to jobs. */
  private void assertListings(int most, Runnable read) {
    read.run();
    long before = link.bytesReceived();
    read.run();
    assertThat(link.bytesReceived() - before).as("bytes").isLessThan(most * NAMES_ONLY);
  }
}
