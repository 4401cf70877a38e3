package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.report.JobList;
import io.agentsync.model.report.JobSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listing jobs takes few round trips, however many there are. */
@Timeout(180)
class JobListRoundTripsTest {
  private static final long BYTES_PER_ROUND_TRIP = 128 * 1024;

  private final DistantStore store = new DistantStore(Duration.ZERO);

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void twoThousandJobsOrRunsTakeFiftyRoundTripsBeyondTheirBytes(boolean jobs) {
    SyncOptions hour = SyncOptions.builder().timeout(Duration.ofHours(1)).build();
    fill(jobs, "past", 200, job -> job.arrive("draft", "lead", Set.of("lead"), hour));
    store.near().cleanup(CleanupOptions.COMPLETED);
    fill(
        jobs,
        "good",
        1600,
        job ->
            job.agent("lead")
                .run(me -> {
                  job.gathers().deliver("findings", "solar", 1);
                  me.gather("findings", Object.class).from("solar").await();
                }));
    fill(
        jobs,
        "failed",
        100,
        job ->
            job.joinOrCreateSyncPoint(
                    "draft", "lead", Set.of("lead", "editor"), Duration.ofMillis(1))
                .join());
    fill(
        jobs,
        "unled",
        50,
        job -> {
          job.gathers().deliver("findings", "solar", 1);
          assertThatThrownBy(() ->
                  job.agent("planner")
                      .run(me -> {
                        throw new IllegalStateException("no plan");
                      }))
              .hasMessage("no plan");
        });
    fill(
        jobs,
        "stuck",
        50,
        job -> {
          job.registry().registerAgent("writer", "", List.of());
          job.arrive("draft", "lead", Set.of("lead", "writer"), hour);
        });

    JobList list = InternalAccess.admin(store.far()).reports().jobs().since(Instant.EPOCH);

    assertThat(store.link.roundTrips())
        .as("round trips, including those for connecting")
        .isLessThanOrEqualTo(50 + store.link.bytesReceived() / BYTES_PER_ROUND_TRIP);
    assertThat(list.jobs()).hasSize(2000);
    assertThat(list.jobs()).filteredOn(JobSummary::needsAttention).hasSize(50);
    assertThat(list.jobs()).filteredOn(JobSummary::cleanedUp).hasSize(200);
  }

  /** Runs one job, and lets the database copy it. */
  private void fill(boolean jobs, String id, int count, ThrowingConsumer<AgentSynchronizer> work) {
    SynchronizerBuilder builder =
        AgentSynchronizer.builder().environment(Map.of()).store(store.location);
    try (AgentSynchronizer job = (jobs ? builder.job(id) : builder.run(id)).build()) {
      work.accept(job);
    }
    store.server.sql(
        """
        INSERT INTO %1$s.journal (id, kind, run, name, length)
        SELECT id # i, kind, replace(run, '%3$s', i || '%3$s'), replace(name, '%3$s', i || '%3$s'), length
        FROM %1$s.journal, generate_series(1, %2$d) i WHERE '%3$s' IN (run, name);
        INSERT INTO %1$s.records
        SELECT id # i, start, token, lines
        FROM %1$s.records JOIN %1$s.journal ON id = journal, generate_series(1, %2$d) i
        WHERE '%3$s' IN (run, name);
        ANALYZE %1$s.journal; ANALYZE %1$s.records
        """
            .formatted(store.schema, count - 1, id));
  }
}
