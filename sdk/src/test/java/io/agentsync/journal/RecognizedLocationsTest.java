package io.agentsync.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.InvalidRequestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Text becomes a directory only if it is clearly meant as a path, however it is passed. */
class RecognizedLocationsTest {

  static final List<String> NO_PATHS =
      List.of(
          "db.example.com/agents",
          "localhost/agents",
          "undefined",
          "127.0.0.1:5432/db",
          "127.0.0.1/db",
          "[::1]:5432/db",
          "agents@127.0.0.1/db",
          "STORE=/srv/agents",
          "host=127.0.0.1 port=1",
          "psql -h 127.0.0.1",
          "--store /srv/agents",
          "${{ runner.temp }}/a",
          "{{ store }}",
          "<store>",
          "@store.directory@",
          "%S/agents",
          "%TEMP%\\agents",
          "data/%i",
          "data/*",
          "data # for tests");

  static final List<String> WITH_PASSWORDS =
      List.of(
          "DATABASE_URL=postgresql://me:hunter2@127.0.0.1:1/db",
          "DATABASE_URL=postgresql://me:pa$hunter2@127.0.0.1:1/db",
          "host=127.0.0.1 password=hunter2",
          "host=127.0.0.1 password = 'a hunter2'",
          "Server=127.0.0.1;Pwd=hunter2;",
          "127.0.0.1:5432:db:me:hunter2",
          "me/hunter2@127.0.0.1",
          "me:hunter2@127.0.0.1/db",
          "_me:hunter2@127.0.0.1/db",
          "//me:hunter2@127.0.0.1/db",
          "/srv/postgresql://me:hunter2@127.0.0.1/db",
          "file:host=127.0.0.1 password=hunter2",
          "file://me:hunter2@127.0.0.1/db",
          "memory://me:hunter2@test",
          "{\"pass\": \"hunter2\"}",
          "mysql -phunter2",
          "'Server=127.0.0.1;Pwd=hunter2'",
          "password=hunter2\uFFFD");

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"${{ runner.temp }}/a", "%i/agents"})
  void aPlaceholderInAnAbsolutePathIsRefused(String rest) {
    assertThatThrownBy(() -> AgentSynchronizer.open(directory + "/" + rest))
        .hasMessageContaining("placeholder");
  }

  private static List<ThrowingCallable> waysToOpen(String text) {
    return List.of(
        () -> AgentSynchronizer.open(text).close(),
        () -> AgentSynchronizer.open(Path.of(text)).close(),
        () -> SynchronizedAgentRegistry.open(text).close(),
        () -> SynchronizedAgentRegistry.open(Path.of(text)).close(),
        () ->
            AgentSynchronizer.builder()
                .environment(Map.of("AGENT_SYNC_STORE", text))
                .build()
                .close());
  }

  @ParameterizedTest
  @FieldSource("NO_PATHS")
  void textThatIsNotClearlyAPathIsRefused(String text) {
    for (ThrowingCallable open : waysToOpen(text)) {
      assertThatThrownBy(open)
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageEndingWith("start it with ./");
    }
  }

  @ParameterizedTest
  @FieldSource("NO_PATHS")
  void aDotAndASlashMakeItAPath(String text) {
    assertThat(Location.read("./" + text, Map.of()).address())
        .isEqualTo(Path.of(text).toAbsolutePath().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgresql//127.0.0.1/db", "//127.0.0.1:5432/db", "file:%25S/agents"})
  void aDamagedUriIsRefused(String text) {
    assertThatThrownBy(() -> Location.read(text, Map.of()))
        .hasMessageContaining("does not look like a path");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "~/agents",
        "$HOME/agents",
        "/srv/${TEAM}/a",
        "C:\\agents",
        " /srv/a",
        "",
        "localhost:5432/db"
      })
  void aPathIsRefusedWhereItsTextIs(String text) {
    for (ThrowingCallable open : waysToOpen(text).subList(0, 4)) {
      assertThatThrownBy(open).isInstanceOf(InvalidRequestException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shared-state",
        "data/agents/",
        ".",
        "..",
        "../x",
        "../dt=1",
        ".agent-sync",
        "_build/v1.2",
        "2025",
        "Büro/状態",
        "Bu\u0308ro",
        "राज्य",
        "データ・共有（新）",
        "my agents",
        "Bob's R&D (old) - copy",
        "c++/store"
      })
  void anOrdinaryRelativePathIsAccepted(String text) {
    String expected = Path.of(text).toAbsolutePath().normalize().toString();

    assertThat(Location.read(text, Map.of()).address()).isEqualTo(expected);
    assertThat(Location.read(Location.ofChecked(Path.of(text), Map.of()), Map.of()).address())
        .isEqualTo(expected);
  }

  @Test
  void aPathMayLeadThroughAnExistingDirectoryOfAnyName() throws IOException {
    Path store = Files.createDirectory(directory.resolve("$work")).resolve("store");

    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(store)) {
      assertThat(synchronizer.location()).isEqualTo(store.toString());
    }
  }

  @ParameterizedTest
  @FieldSource("WITH_PASSWORDS")
  void aRefusalDoesNotRepeatThePassword(String text) {
    for (ThrowingCallable open : waysToOpen(text)) {
      assertThatThrownBy(open)
          .isInstanceOf(InvalidRequestException.class)
          .hasMessageNotContaining("hunter2");
    }
  }

  @Test
  void storesThatDifferOnlyInAPasswordStayApart() throws Exception {
    Path one = Files.createDirectory(directory.resolve("password=one"));
    Path two = Files.createDirectory(directory.resolve("password=two"));

    try (AgentSynchronizer first = AgentSynchronizer.open(one);
        AgentSynchronizer second = AgentSynchronizer.open(two)) {
      first.joinOrCreateSyncPoint("p", "a", Set.of("a")).get();
      second.joinOrCreateSyncPoint("q", "a", Set.of("a")).get();
    }

    assertThat(two.resolve("syncpoints/q.jsonl")).exists();
  }
}
