package io.agentsync.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Test;

/** A new server hands out the same zxids again, and reports compare versions that they saved. */
class RecreatedServerTest {

  private static final JournalName NAME = new Space("jobpoints", Optional.of("j")).journal("p");

  @Test
  void otherContentsOnANewServerHaveOtherVersions() throws Exception {
    assertThat(versionsOnNewServer("new")).doesNotContainAnyElementsOf(versionsOnNewServer("old"));
  }

  /** Returns the version of a journal, and the version of its tombstone. */
  private static List<Long> versionsOnNewServer(String text) throws Exception {
    List<Long> versions = new ArrayList<>();
    try (TestingServer server = new TestingServer(TestCluster.server(-1, 200), true);
        JournalStore store =
            Engines.open("zookeeper://" + server.getConnectString() + "/s", Durability.PROCESS);
        Journal journal = store.create(NAME)) {
      journal.append(List.of(text.getBytes(UTF_8)));
      versions.addAll(store.versionsOf(List.of(NAME)).values());
      store.remove(journal, text.getBytes(UTF_8));
      versions.addAll(store.versionsOf(List.of(NAME)).values());
    }
    return versions;
  }
}
