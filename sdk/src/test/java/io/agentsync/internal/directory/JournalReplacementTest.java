package io.agentsync.internal.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.internal.follow.StoreFormats;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The files that a replacement writes, leaves and deletes. */
@DisabledOnOs(OS.WINDOWS)
class JournalReplacementTest {
  private static final JournalName NAME = new Space("jobgathers", Optional.of("job")).journal("g");
  private static final List<byte[]> HEAD =
      List.of("{\"kind\":\"journal\",\"version\":1,\"epoch\":1,\"after\":0}".getBytes(UTF_8));

  @TempDir Path directory;
  private DirectoryStore store;
  private Journal old;
  private Path file;

  @BeforeEach
  void createJournal() {
    DirectoryLayout layout = new DirectoryLayout(directory);
    store = new DirectoryStore(layout, Durability.POWER, Optional.empty());
    store.recognize(new StoreFormats());
    old = store.create(NAME);
    old.append(HEAD);
    file = layout.journal(NAME);
  }

  @AfterEach
  void closeJournal() {
    old.close();
  }

  @Test
  void w02_theNewJournalIsMarkedAsFlushed() throws IOException {
    FlushMark.set(file, 1);
    assumeTrue(FlushMark.of(file) == 1, "The file system has no extended attributes.");

    store.replace(old, HEAD, () -> true);

    assertThat(FlushMark.of(file)).isEqualTo(Files.size(file));
  }

  @Test
  void theVersionChangesEvenIfTimeAndLengthDoNot() throws IOException {
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));
    long before = store.versions(NAME.space(), List.of(NAME))[0];

    store.replace(old, HEAD, () -> true);
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));

    assertThat(store.versions(NAME.space(), List.of(NAME))[0]).isNotEqualTo(before);
  }

  @Test
  void aDeclinedReplacementLeavesNoFile() {
    store.replace(old, HEAD, () -> false);

    assertThat(files()).containsExactly(file);
  }

  @Test
  void theNextReplacementDeletesWhatAKillHasLeft() throws IOException {
    temporary("\n{\"kind\":\"jour");

    store.replace(old, HEAD, () -> true);

    assertThat(files()).containsExactly(file);
  }

  @Test
  void theNextCleanupDeletesWhatAKillHasLeft() throws IOException {
    temporary("\n{\"kind\":\"jour");

    store.deleteLeftovers(Duration.ofDays(30));

    assertThat(files()).containsExactly(file);
  }

  @Test
  void w04_aUsersFileWithATemporaryNameStays() throws IOException {
    Path users = temporary("my notes");

    store.replace(old, HEAD, () -> true);
    store.deleteLeftovers(Duration.ZERO);

    assertThat(users).hasContent("my notes");
  }

  @Test
  void w04_aJournalThatTheUserHasOverwrittenStays() throws IOException {
    Files.writeString(file, "my notes");

    assertThatThrownBy(() -> store.replace(old, HEAD, () -> true))
        .isInstanceOf(StoreException.class);
    assertThat(file).hasContent("my notes");
  }

  private Path temporary(String content) throws IOException {
    return Files.writeString(file.resolveSibling("g.jsonl.123.tmp"), content);
  }

  private List<Path> files() {
    return StateFiles.list(new DirectoryLayout(directory).space(NAME.space()));
  }
}
