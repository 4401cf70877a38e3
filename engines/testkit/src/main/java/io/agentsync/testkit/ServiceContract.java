package io.agentsync.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.testkit.ReplicatedService.Replica;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a {@link ReplicatedService} survives a crash and a deployment. */
public interface ServiceContract {

  /** Returns the location of the current test's store, which other processes can open. */
  String location();

  /** Returns how many jobs are running at the same time. */
  default int jobs() {
    return 6;
  }

  /** The survivor takes over every job, and also serves a new request. */
  @Test
  default void job10_afterAKill_onlyTheCallsInFlightAreRepeated(@TempDir Path directory)
      throws Exception {
    try (ReplicatedService service = new ReplicatedService(directory, jobs())) {
      Replica victim = service.start(location());
      victim.awaitAllJobs();
      Replica survivor = service.start(location());
      survivor.speedUp();
      survivor.showHealthDetails();
      victim.awaitCalls();

      victim.kill();
      survivor.request("own-job");
      survivor.awaitResponses();

      assertThat(victim.lastCalls()).containsAll(service.repeatedCalls());
      assertThat(survivor.peakThreads()).isLessThan(200);
    }
  }

  /** Both replicas are restarted in turn, with SIGTERM and a grace period. */
  @Test
  default void job11_aRollingRestart_repeatsNoCall_andBlamesNobody(@TempDir Path directory)
      throws Exception {
    assumeTrue(ClientProcess.hasSignals(), "this platform lacks SIGTERM");
    try (ReplicatedService service = new ReplicatedService(directory, jobs())) {
      Replica first = service.start(location());
      first.awaitAllJobs();
      Replica second = service.start(location());
      first.awaitCalls();

      first.terminate();
      second.awaitCalls();
      Replica newFirst = service.start(location());
      newFirst.speedUp();
      second.terminate();
      Replica newSecond = service.start(location());
      newSecond.speedUp();
      newFirst.awaitResponses();
      newSecond.awaitResponses();

      assertThat(service.repeatedCalls()).isEmpty();
      try (AgentSynchronizer sync = AgentSynchronizer.open(location())) {
        assertThat(ServiceHealth.read(InternalAccess.admin(sync), Duration.ofDays(1)).failures())
            .isEmpty();
      }
    }
  }
}
