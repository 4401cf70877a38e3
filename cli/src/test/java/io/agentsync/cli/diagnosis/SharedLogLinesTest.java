package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.LogTap;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.SyncOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A process logs an event once, but must not take a different event for the same one. */
@Tag("needs-time")
@Timeout(60)
class SharedLogLinesTest {

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final LogTap tap = new LogTap(log::add);
  private final AgentSynchronizer sync;

  SharedLogLinesTest(@TempDir Path store) {
    sync = AgentSynchronizer.builder().store(store).timeout(Duration.ofHours(1)).build();
  }

  @AfterEach
  void close() {
    sync.close();
    tap.close();
  }

  @Test
  void anotherErrorOfTheSameAgentIsLogged() throws Exception {
    sync.registry().registerAgent("bob", "", List.of());

    for (String error : List.of("no-quota", "bad-key")) {
      sync.registry().updateAgentStatus("bob", AgentStatus.ERROR, error);
      sync.meet(
          "p-" + error.length(),
          "ann",
          Set.of("ann", "bob"),
          SyncOptions.builder().timeout(Duration.ofSeconds(1)).build());
    }

    assertThat(log).anyMatch(it -> it.contains("no-quota")).anyMatch(it -> it.contains("bad-key"));
  }

  @Test
  void eachRefusedListIsLogged() throws Exception {
    sync.createSyncPoint("p", Set.of("ann", "bob"));

    sync.meet("p", "ann", Set.of("ann", "xavier"));
    sync.meet("p", "bob", Set.of("bob", "yvonne"));

    assertThat(log).anyMatch(it -> it.contains("xavier")).anyMatch(it -> it.contains("yvonne"));
  }
}
