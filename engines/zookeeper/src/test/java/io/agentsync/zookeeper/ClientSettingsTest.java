package io.agentsync.zookeeper;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings of ZooKeeper's client that cannot be used. */
class ClientSettingsTest {

  @TempDir Path directory;

  private String with(String line) throws IOException {
    Path file = Files.writeString(directory.resolve("client.conf"), line);
    return TestEnsemble.freshLocation() + "&connect-timeout=300ms&config=" + file;
  }

  @ParameterizedTest
  @ValueSource(strings = {"agentsync.digest=", "agentsync.digset=team:open-sesame"})
  void aDigestThatWouldProtectNothingIsRefused(String line) throws IOException {
    String location = with(line);
    assertThatThrownBy(() -> Engines.open(location, Durability.POWER).close())
        .hasMessageContainingAll("client.conf", line.replaceFirst("=.*", ""), "NAME:PASSWORD")
        .hasMessageNotContaining("sesame");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zookeeper.request.timeout=soon",
        "jute.maxbuffer=much",
        "zookeeper.clientCnxnSocket=no.such.Socket"
      })
  void aSettingThatStopsTheClientIsNoOutage(String line) throws IOException {
    try (JournalStore store = Engines.open(with(line), Durability.POWER)) {
      assertThatThrownBy(store::exists)
          .hasMessageContainingAll("client cannot start", line.split("=", 2)[1], "client.conf");
    }
  }

  @Test
  void aVariableThatNamesNoFileIsRefused() {
    EnsembleLocation location = EnsembleLocation.parse("zookeeper://h1/ns");
    Map<String, String> environment = Map.of(ClientSettings.VARIABLE, "a\0b");
    assertThatThrownBy(() -> ClientSettings.load(location, environment))
        .isInstanceOf(AgentSyncException.class)
        .hasMessageContaining(ClientSettings.VARIABLE);
  }
}
