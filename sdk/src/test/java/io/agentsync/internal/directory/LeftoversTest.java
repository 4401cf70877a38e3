package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Space;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * W-3: however many processes come and go, and however they go, a cleanup leaves nothing of them.
 */
class LeftoversTest {

  private static final Moment NOW = new Moment(Instant.EPOCH, Optional.empty(), 0);

  @TempDir Path directory;

  private static List<Path> filesIn(Path directory) {
    return StateFiles.list(directory, it -> !GitIgnores.isIgnoreFile(it));
  }

  @Test
  void w03_ofManyProcessesNothingIsLeft() throws IOException {
    DirectoryLayout layout = new DirectoryLayout(directory);
    try (JournalStore store = new DirectoryEngine().open(directory.toString(), Durability.PROCESS);
        AgentSynchronizer synchronizer = AgentSynchronizer.open(directory)) {
      int tenth = TestSize.of(10, 100);
      for (int i = 0; i < tenth; i++) {
        opened(store).close();
        opened(store).end(NOW);
      }
      for (int i = 0; i < 8 * tenth; i++) {
        leaveKilled(layout, "killed-" + i);
      }
      Session living = store.openSession(NOW);
      assertThat(StateFiles.list(layout.sessions())).hasSizeGreaterThan(15 * tenth);
      CleanupReport report = synchronizer.cleanup(CleanupOptions.COMPLETED);

      assertThat(report.problems()).isEmpty();
      assertThat(filesIn(layout.sessions()))
          .isNotEmpty()
          .allMatch(file -> file.getFileName().toString().startsWith(living.id()));
      assertThat(filesIn(layout.sockets())).isEmpty();
      living.close();
      assertThat(filesIn(layout.sessions())).isEmpty();
    }
  }

  @Test
  void w04_aDirectoryWithTheNameOfASessionsFileStays() throws IOException {
    DirectoryLayout layout = new DirectoryLayout(directory);
    try (JournalStore store = new DirectoryEngine().open(directory.toString(), Durability.PROCESS);
        AgentSynchronizer synchronizer = AgentSynchronizer.open(directory)) {
      store.openSession(NOW).end(NOW);
      store.openSession(NOW).end(NOW);
      Files.createFile(layout.sessions().resolve("2odd000000000.lock"));
      Path notes = layout.sessions().resolve("2odd000000000.notes");
      Files.createDirectories(notes.resolve("below"));
      CleanupReport report = synchronizer.cleanup(CleanupOptions.COMPLETED);

      assertThat(report.problems()).isEmpty();
      assertThat(filesIn(layout.sessions())).containsExactly(notes);
    }
  }

  @Test
  void j07_aTombstoneGoesWithTheHistoryAfter30Days() throws Exception {
    DirectoryLayout layout = new DirectoryLayout(directory);
    JournalName point = Space.of("syncpoints").journal("p");
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(directory)) {
      synchronizer.joinOrCreateSyncPoint("p", "a", Set.of("a")).get();
      synchronizer.cleanup(CleanupOptions.COMPLETED);
    }
    Path history = layout.history(point).resolve("1.jsonl");
    for (int days = 9; days < 30; days += 9) {
      cleanUpNineDaysLater(layout.settings(), history);
      assertThat(layout.tombstone(point)).exists();
    }

    cleanUpNineDaysLater(layout.settings(), history);
    assertThat(layout.tombstone(point)).doesNotExist();
  }

  /** Makes the last cleanup and the archived journal nine days older, and cleans up. */
  private void cleanUpNineDaysLater(Path... dated) throws IOException {
    for (Path file : dated) {
      Instant date = Files.getLastModifiedTime(file).toInstant();
      Files.setLastModifiedTime(file, FileTime.from(date.minus(Duration.ofDays(9))));
    }
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(directory)) {
      synchronizer.cleanup(CleanupOptions.COMPLETED);
    }
  }

  private static Session opened(JournalStore store) {
    Session session = store.openSession(NOW);
    session.note(new TreeMap<>(Map.of(3, new byte[] {'x'})));
    store.notifier(session).close();
    return session;
  }

  /** Leaves what a kill leaves: all its files, and no lock on them. */
  private static void leaveKilled(DirectoryLayout layout, String session) throws IOException {
    SessionFiles files = new SessionFiles(layout.sessions(), Optional.empty());
    files.write(session, SessionDescription.ofThisProcess(NOW));
    Files.createFile(files.lock(session));
    Files.createFile(files.notes(session));
    Files.createFile(SocketNotifier.socket(layout.sockets(), session));
  }
}
