package io.agentsync.testkit;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStoreContractTest implements JournalStoreContract {

  @TempDir Path directory;

  @Override
  public JournalStore open() {
    return Engines.open(directory.resolve("store").toString(), Durability.PROCESS);
  }

  /** Makes new files a minute older, because a recently changed file has no version. */
  @Override
  public void settle() {
    try (Stream<Path> files = Files.walk(directory)) {
      Instant young = Instant.now().minusSeconds(30);
      for (Path file : files.toList()) {
        Instant changed = Files.getLastModifiedTime(file).toInstant();
        if (changed.isAfter(young)) {
          Files.setLastModifiedTime(file, FileTime.from(changed.minusSeconds(60)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
