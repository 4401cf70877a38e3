package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other programs may have written the notes of a session, and the settings, too. */
@Tag("needs-time")
class ForgedFilesTest {

  private static final List<String> EXTREMES =
      List.of(
          "",
          "0",
          "-1",
          "9223372036854775807",
          "-9223372036854775808",
          "99999999999999999999",
          "+1000000000-12-31T23:59:59.999999999Z",
          "-1000000000-01-01T00:00:00Z",
          "\\u12",
          "\\ud800 \\u0000 %s",
          "\u20ac".repeat(100_000));

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {"began", "boot", "timens", "mono", "pid", "host", "kernel", "ended", "ended.mono"})
  void r02_aSessionThatSaysAnythingIsOneThatIsGone(String note) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      sync.registry().registerAgent("a", "", List.of());
      Path sessions = directory.resolve("sessions");
      for (int i = 0; i < EXTREMES.size(); i++) {
        Files.createFile(sessions.resolve("forged-%d.lock".formatted(i)));
        Files.writeString(
            sessions.resolve("forged-%d.properties".formatted(i)),
            "began=2025-01-01T08:00:00Z\nboot=b\nmono=1\npid=1\nhost=h\nkernel=k\n%s=%s\n"
                .formatted(note, EXTREMES.get(i)));
      }

      assertThat(InternalAccess.admin(sync).reports().registry().problems()).isEmpty();
      assertThat(sync.checkUp()).isNotEmpty();
      assertThat(sync.meet("p", "a", Set.of("a")).success()).isTrue();
      assertThat(sync.cleanup(CleanupOptions.COMPLETED).problems()).isEmpty();
      assertThat(sessions).isDirectoryNotContaining("glob:**/forged-*.lock");
    }
  }

  @Test
  void w02_settingsThatSayAnythingElseAreRefused() throws IOException {
    Path settings = Files.createDirectories(directory.resolve("settings"));
    for (String value : EXTREMES) {
      for (String line : List.of("format=" + value, "format=1\ndurability=" + value)) {
        Files.writeString(settings.resolve("store.properties"), line);
        assertThatThrownBy(
                () -> {
                  try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
                    sync.createSyncPoint("p", Set.of("a"));
                  }
                })
            .isInstanceOf(StoreException.class)
            .hasMessageContaining("store.properties");
      }
    }
  }
}
