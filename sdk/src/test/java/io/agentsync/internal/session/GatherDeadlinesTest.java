package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GatherDeadlinesTest {

  private static final JournalName GATHER = new Space("gathers", Optional.empty()).journal("g");

  @Test
  void sp12_theDeadlineOfALaterLeadIsKnownDuringAnOutage() throws InterruptedException {
    GatherDeadlines deadlines = new GatherDeadlines(Duration.ofMillis(1), (gather, worker) -> true);
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store("memory://deadlines").build()) {
      sync.gathers()
          .gather("g", "lead", Object.class)
          .from("w")
          .within(Duration.ofHours(1))
          .poll(Duration.ofMillis(1));
      SyncStatus led = sync.gathers().status("g").orElseThrow().point();
      CountDownLatch reads = new CountDownLatch(3);

      deadlines.started(
          GATHER,
          "w",
          Optional.empty(),
          () -> {
            reads.countDown();
            if (reads.getCount() < 2) {
              throw new StoreUnreachableException("db", "is down", null);
            }
            return Optional.of(led);
          });
      reads.await();

      assertThat(deadlines.of(GATHER)).contains(led.deadline().orElseThrow());
    } finally {
      deadlines.close();
    }
  }
}
