package io.agentsync.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.journal.Entry;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.JournalAlteredException;
import io.agentsync.model.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Journals on a failing disk, and journals that other programs change. */
class DirectoryJournalTest {

  private static final JournalName POINT = Space.of("syncpoints").journal("p");

  @TempDir Path directory;

  private final List<String> records =
      IntStream.range(0, 1000).mapToObj("record %d"::formatted).toList();

  @Test
  void j01_aReadThatFailsHalfwayLosesAndRepeatsNoRecord() throws IOException {
    Path path = Files.writeString(directory.resolve("p.jsonl"), String.join("\n", records) + "\n");
    DirectoryJournal journal = DirectoryJournal.open(POINT, path, FailingTwice::new).orElseThrow();

    List<Entry> before = new ArrayList<>(journal.read());
    assertThat(before).isNotEmpty();
    assertThat(journal.reachedEnd()).isFalse();
    assertThatThrownBy(journal::read)
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("cannot be read");
    before.addAll(journal.read());
    journal.close();
    assertThat(before)
        .extracting(entry -> new String(entry.bytes(), StandardCharsets.UTF_8))
        .isEqualTo(records);
  }

  @ParameterizedTest
  @CsvSource({"''", "'\none\n'", "'\none\n\n***\n\nthree\n'", "'\n***\n\ntwo\n'"})
  void j01_changedRecordsAreNoticed_howeverLongTheFileIs(String instead) throws IOException {
    Path path = Files.writeString(directory.resolve("p.jsonl"), "\none\n\ntwo\n");
    try (DirectoryJournal journal = DirectoryJournal.open(POINT, path).orElseThrow()) {
      assertThat(journal.read()).hasSize(2);
      assertThat(journal.read()).isEmpty();
      Files.writeString(path, instead);

      assertThatThrownBy(journal::read).isInstanceOf(JournalAlteredException.class);
      assertThatThrownBy(journal::read).isInstanceOf(JournalAlteredException.class);
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The file is rewritten in place.")
  void w02_aCopyIsAnotherFileWithTheSameContent_orFails() throws IOException {
    String content = "\n" + String.join("\n", records) + "\n";
    Path path = Files.writeString(directory.resolve("p.jsonl"), content);
    try (DirectoryJournal journal = DirectoryJournal.open(POINT, path).orElseThrow()) {
      assertThat(journal.read()).hasSize(records.size());
      try (DirectoryJournal copy = journal.replacedByCopy()) {
        assertThat(journal.isCurrent()).isFalse();
        assertThat(copy.read()).hasSize(records.size());
        assertThat(path).hasContent(content);

        Files.writeString(path, "\0".repeat(100), StandardOpenOption.WRITE);
        assertThatThrownBy(copy::replacedByCopy).isInstanceOf(JournalAlteredException.class);
        assertThat(copy.isCurrent()).isTrue();
      }
    }
  }

  /** Fails twice behind the first read, then works. */
  private static final class FailingTwice extends StreamJournalFile {

    private int failures = 2;

    FailingTwice(Path path, Object key) throws IOException {
      super(path, key);
    }

    @Override
    public int read(long from, byte[] buffer) throws IOException {
      if (from > 0 && failures-- > 0) {
        throw new IOException("Input/output error");
      }
      return super.read(from, buffer);
    }
  }
}
