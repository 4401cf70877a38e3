package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Cause;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import io.agentsync.testing.StoredCauses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each agent waits for the one before it, and a0 never arrives. The waits time out one after
 * another, and none of them stores its cause, as on a busy machine (SP-21).
 */
@Tag("needs-time")
class ReconstructedChainTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path store;
  private final ManualTime time = new ManualTime();

  @ParameterizedTest
  @CsvSource({"2,true", "2,false", "5,true", "5,false", "120,true"})
  void theLastWaitBlamesTheFirstAgent(int waits, boolean registered) throws Exception {
    timeOut(waits, registered);

    assertThat(causeAt(id(waits)).agents()).containsExactly("a0");
  }

  /** The last wait sorts first, so no other cause is known yet when it is diagnosed. */
  private static String id(int wait) {
    return "p" + (999 - wait);
  }

  private Cause causeAt(String id) {
    try (AgentSynchronizer sync = open()) {
      return sync.diagnoseSyncIssues(id).causes().get(0);
    }
  }

  private void timeOut(int waits, boolean registered) throws Exception {
    SyncOptions options = SyncOptions.builder().timeout(TIMEOUT).build();
    try (AgentSynchronizer sync = open()) {
      for (int i = 0; registered && i <= waits; i++) {
        sync.registry().registerAgent("a" + i, "", List.of());
      }
      for (int i = 1; i <= waits; i++) {
        time.advance(Duration.ofMillis(10));
        sync.arrive(id(i), "a" + i, Set.of("a" + (i - 1)), options);
      }
      time.advance(TIMEOUT.plusSeconds(1));
      for (int i = 1; i <= waits; i++) {
        assertThat(sync.awaitSyncPoint(id(i), 1, TIMEOUT)).isPresent();
      }
    }
    for (int i = 1; i <= waits; i++) {
      Path journal = store.resolve("syncpoints/" + id(i) + ".jsonl");
      StoredCauses.copyWithout(journal, journal);
    }
  }

  private AgentSynchronizer open() {
    return AgentSynchronizer.builder()
        .store(store)
        .durability(Durability.PROCESS)
        .time(time)
        .build();
  }
}
