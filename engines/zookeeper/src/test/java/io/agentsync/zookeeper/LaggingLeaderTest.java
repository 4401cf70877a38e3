package io.agentsync.zookeeper;

import static io.agentsync.zookeeper.DistantStore.record;
import static io.agentsync.zookeeper.FaultyProxy.CREATE;
import static io.agentsync.zookeeper.FaultyProxy.TRANSACTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leader treats {@code sync} as a plain read, so a read that must not be stale follows a write.
 */
class LaggingLeaderTest {

  private final String direct = TestEnsemble.freshLocation().replace("=2s", "=30s");
  private FaultyProxy proxy;
  private String location;

  @BeforeEach
  void open() throws IOException {
    proxy = TestEnsemble.newProxy();
    location = TestEnsemble.through(proxy, direct);
  }

  @AfterEach
  void close() throws IOException {
    proxy.close();
  }

  @Test
  void g06_aReceiptIsReadAfterAWrite() {
    deliver();
    try (AgentSynchronizer reader = AgentSynchronizer.open(location)) {
      proxy.takeTypes();

      assertThat(reader.gathers().receipt("g", "w")).isPresent();

      assertThat(proxy.takeTypes()).startsWith(TRANSACTION);
    }
  }

  @Test
  void j06_anUnansweredAppendIsSearchedForAfterAWrite() {
    try (JournalStore store = Engines.open(location, Durability.POWER)) {
      Journal journal = store.create(Space.of("syncpoints").journal("p"));
      proxy.takeTypes();
      proxy.cutAfter(CREATE);

      journal.append(List.of(record(10)));

      assertThat(proxy.takeTypes()).containsSubsequence(CREATE, TRANSACTION);
    }
  }

  @Test
  void aPollWritesNothing() {
    try (JournalStore store = Engines.open(location, Durability.POWER)) {
      Journal journal = store.create(Space.of("syncpoints").journal("p"));
      proxy.takeTypes();

      journal.read();
      store.versionsOf(List.of(journal.name()));

      assertThat(proxy.takeTypes()).isNotEmpty().doesNotContain(TRANSACTION);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {ZooDefs.Perms.READ, ZooDefs.Perms.ADMIN})
  void aReceiptNeedsNoPermissionOnTheRoot(int permissions) throws Exception {
    deliver();
    EnsembleLocation place = EnsembleLocation.parse(direct);
    try (CuratorFramework client = ClientSettings.load(place, Map.of()).newClient(place);
        AgentSynchronizer reader = AgentSynchronizer.open(location)) {
      client.start();
      ACL acl = new ACL(permissions, ZooDefs.Ids.ANYONE_ID_UNSAFE);
      client.setACL().withACL(Collections.singletonList(acl)).forPath(place.root());

      assertThat(reader.gathers().receipt("g", "w")).isPresent();
    }
  }

  @Test
  void aStoreThatDoesNotExistHasNoReceipt() {
    try (AgentSynchronizer reader = AgentSynchronizer.open(location)) {
      assertThat(reader.gathers().receipt("g", "w")).isEmpty();
    }
  }

  private void deliver() {
    try (AgentSynchronizer worker = AgentSynchronizer.open(direct)) {
      worker.gathers().deliver("g", "w", "done");
    }
  }
}
