package io.agentsync.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.journal.StoreCheckup;
import io.agentsync.model.Check;
import io.agentsync.model.Check.Grade;
import io.agentsync.model.Durability;
import io.agentsync.testkit.JournalStoreContract;
import io.agentsync.testkit.NotifierContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with the settings of large ensembles, which change how watches work. */
class TunedServerTest implements NotifierContract {

  @TempDir static Path directory;

  private static ServerProcess server;

  private final String location =
      "zookeeper://127.0.0.1:%d/%s?session-timeout=2s&connect-timeout=20s"
          .formatted(server.port(), UUID.randomUUID());

  @BeforeAll
  static void start() throws IOException {
    server =
        ServerProcess.start(
            directory,
            "clientPort",
            Map.of("4lw.commands.whitelist", "ruok", "enforceQuota", "true"),
            List.of(
                "-Dzookeeper.watchManagerName=org.apache.zookeeper.server.watch.WatchManagerOptimized",
                "-Dreadonlymode.enabled=true",
                "-Dzookeeper.forceSync=no"));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Override
  public JournalStore open() {
    return Engines.open(location, Durability.PROCESS);
  }

  @Nested
  @Tag("full-size-only")
  class WholeContract implements JournalStoreContract {

    @Override
    public JournalStore open() {
      return TunedServerTest.this.open();
    }
  }

  @Test
  void theCheckupFindsNoProblem() {
    try (JournalStore store = open()) {
      store.lock("removal", Duration.ZERO).close();
      List<Check> found = ((StoreCheckup) store).checkUp();

      assertThat(found).extracting(Check::grade).doesNotContain(Grade.PROBLEM);
      assertThat(found.toString()).contains("one-time watches");
    }
  }

  @Test
  void aQuotaThatIsUsedUpIsNamed() throws Exception {
    EnsembleLocation place = EnsembleLocation.parse(location);
    try (JournalStore store = open();
        EnsembleClient client = new EnsembleClient(place, ClientSettings.load(place, Map.of()))) {
      store.create(Space.of("syncpoints").journal("p")).close();
      Znodes znodes = new Znodes(client);
      String limits = Quotas.limitPath(place.root());
      znodes.createWithParents(limits.substring(0, limits.lastIndexOf('/')));
      StatsTrack limit = new StatsTrack();
      limit.setCountHardLimit(1);
      znodes.change(
          Op.create(
              limits, limit.getStatsBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
          Op.create(
              Quotas.statPath(place.root()),
              new StatsTrack().getStatsBytes(),
              ZooDefs.Ids.OPEN_ACL_UNSAFE,
              CreateMode.PERSISTENT));

      assertThatThrownBy(() -> store.create(Space.of("syncpoints").journal("more")))
          .hasMessageContaining("quota");
    }
  }
}
