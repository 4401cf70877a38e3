package io.agentsync.testkit;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/**
 * The fallback for a path that is too long for sockets keeps the same promises. It watches files on
 * Linux, and polls their lengths elsewhere.
 */
class FileWatchContractTest implements NotifierContract, InterruptContract {

  @TempDir private Path directory;

  @Override
  public JournalStore open() {
    Path deep = directory.resolve("d".repeat(60)).resolve("e".repeat(60));
    return Engines.open(deep.toString(), Durability.PROCESS);
  }
}
