package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.testkit.ReplicatedService;
import io.agentsync.testkit.ReplicatedService.Replica;
import io.agentsync.testkit.SlowLink;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What it costs to take over a worker hardly depends on how many jobs are taken over. */
@Tag("full-size-only")
@Tag("needs-idle-machine")
class TakeoverCostTest {

  private static final String ROWS_READ =
      """
      SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_user_tables
      WHERE schemaname = '%s'
      """;

  @TempDir Path directory;

  private final TestServer server = TestServer.shared(TestServer.Version.NEWEST);

  /** The cost for each worker, from the kill to the last response. */
  private record Cost(double requests, double rows) {}

  @Test
  void from20To200Jobs_theCostOfAWorkerAtMostDoubles() throws Exception {
    Cost few = takeOver(20);
    Cost many = takeOver(200);

    assertThat(many.requests()).isLessThanOrEqualTo(2 * few.requests());
    assertThat(many.rows()).isLessThanOrEqualTo(2 * few.rows());
  }

  private Cost takeOver(int jobs) throws Exception {
    String schema = TestServer.newName();
    String location = server.location("agents", schema);
    int workers = jobs * ReplicatedService.WORKERS;
    try (SlowLink link = new SlowLink(server.port(), Duration.ZERO);
        ReplicatedService service = new ReplicatedService(directory, jobs)) {
      Replica victim = service.start(location);
      victim.awaitAllJobs();
      Replica survivor = service.start(link.through(location));
      survivor.speedUp();
      String manyHeartbeats = "SELECT count(*) > %d FROM %s.note".formatted(workers / 2, schema);
      TestServer.soon(() -> assertThat(server.sql(manyHeartbeats)).isEqualTo("t"));

      victim.kill();
      long start = System.nanoTime();
      long requestsBefore = link.roundTrips();
      long rowsBefore = rowsRead(schema);
      survivor.awaitResponses();
      Duration took = Duration.ofNanos(System.nanoTime() - start);
      double requests = link.roundTrips() - requestsBefore;
      int threads = survivor.peakThreads();
      survivor.kill();
      // A backend reports the last of its statistics when it ends.
      TestServer.pause(1_000);
      double rows = rowsRead(schema) - rowsBefore;

      Cost cost = new Cost(requests / workers, rows / workers);
      System.out.printf("%d jobs: %s, %d threads, %s%n", jobs, cost, threads, took);
      return cost;
    }
  }

  private long rowsRead(String schema) {
    return Long.parseLong(server.sql(ROWS_READ.formatted(schema)));
  }
}
