package io.agentsync.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.JobStatus.Outcome;
import io.agentsync.testing.TestSize;
import io.agentsync.testkit.ReplicatedService;
import io.agentsync.testkit.ReplicatedService.Replica;
import io.agentsync.testkit.ServiceContract;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class PostgresServiceTest implements ServiceContract {

  private final String location = TestServer.shared().newLocation();

  @Override
  public String location() {
    return location;
  }

  /**
   * Of the callers, some reach their deadline in the outage, two are interrupted an hour before
   * theirs, one begins in the outage, and one outlasts it.
   */
  @Test
  @Timeout(400)
  void job09_afterALongOutage_onlyJobsWithACallerAreRunning_andTheOthersCanBeFinished(
      @TempDir Path directory) throws Exception {
    List<String> interrupted = List.of("job-0", "job-1");
    List<String> overdue =
        IntStream.range(0, TestSize.of(2, 10)).mapToObj(i -> "brief-" + i).toList();
    List<String> ended = Stream.concat(interrupted.stream(), overdue.stream()).toList();
    try (TestServer server = new TestServer(directory.resolve("server"));
        ReplicatedService service = new ReplicatedService(directory, 3)) {
      String store = server.location("agents", "s");
      Replica replica = service.start(store);
      replica.awaitAllJobs();
      replica.request(overdue, Duration.ofSeconds(20));

      server.close();
      for (String job : interrupted) {
        replica.interrupt(job);
      }
      replica.retry(List.of("newcomer"));
      replica.awaitOpenRequests(1);
      server.start();

      try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
        TestServer.soon(
            () -> assertThat(ended).noneMatch(job -> outcome(sync, job) == Outcome.RUNNING));

        // The last caller may fail too, because a worker could not start in the outage.
        replica.speedUp();
        replica.awaitOpenRequests(0);
        List<String> all = Stream.concat(ended.stream(), Stream.of("job-2", "newcomer")).toList();
        replica.retry(all);
        replica.awaitResponses();

        TestServer.soon(
            () -> assertThat(all).allMatch(job -> outcome(sync, job) == Outcome.COMPLETED));
      }
    }
  }

  private static Outcome outcome(AgentSynchronizer sync, String id) {
    try (SyncJob job = sync.job(id)) {
      return job.status().orElseThrow().outcome();
    }
  }
}
