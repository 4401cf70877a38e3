package io.agentsync.zookeeper;

import static io.agentsync.zookeeper.DistantStore.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.ServerClock;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EnsembleClockTest {

  private static final JournalName NAME = Space.of("syncpoints").journal("p");
  private static final Moment NOW = new Moment(Instant.EPOCH, Optional.empty(), 0);

  private final String location = TestEnsemble.freshLocationForProcesses();
  private final EnsembleLocation place = EnsembleLocation.parse(location);
  private final String settings = new ZnodePaths(place.root()).settings();
  private final JournalStore store = Engines.open(location, Durability.POWER);
  private final ServerClock clock = store.serverClock().orElseThrow();

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aStoreThatDoesNotExistHasNoTime() {
    assertThat(clock.read()).isEmpty();
    assertThat(store.locationExists()).isFalse();
  }

  @Test
  void aReadingLeavesNothingBehind() throws Exception {
    store.create(NAME);

    assertThat(clock.read()).isPresent();
    try (CuratorFramework other = otherClient()) {
      assertThat(other.getChildren().forPath(settings)).isEmpty();
    }
  }

  @Test
  void aClientThatMayNotWriteGetsNoTime() throws Exception {
    store.create(NAME);
    try (CuratorFramework other = otherClient()) {
      other.setACL().withACL(new ArrayList<>(ZooDefs.Ids.READ_ACL_UNSAFE)).forPath(settings);
    }

    assertThat(clock.read()).isEmpty();
  }

  @Test
  void openingASessionTakesAReading() {
    assertTakesReading(() -> store.openSession(NOW));
  }

  @Test
  void anAppendTakesAReading() {
    Journal journal = store.create(NAME);

    assertTakesReading(() -> journal.append(List.of(record(1))));
  }

  @Test
  void replacingANoteTakesAReading() {
    Session session = store.openSession(NOW);
    session.note(new TreeMap<>(Map.of(0, record(1))));

    assertTakesReading(() -> session.note(new TreeMap<>(Map.of(0, record(2)))));
  }

  private void assertTakesReading(Runnable change) {
    long before = System.nanoTime();
    change.run();

    assertThat(clock.latest().orElseThrow().sentNanos() - before).isNotNegative();
  }

  private CuratorFramework otherClient() {
    CuratorFramework client = ClientSettings.load(place, Map.of()).newClient(place);
    client.start();
    return client;
  }
}
