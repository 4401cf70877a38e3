package io.agentsync.testkit;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Syncing and removing journals is what durability {@code power} changes; the rest is the same. */
@Tag("needs-time")
class DirectoryStorePowerContractTest
    implements ReadContract,
        RemovalContract,
        TombstoneContract,
        HistoryContract,
        SpacesContract,
        InterruptContract {

  @TempDir Path directory;

  @Override
  public JournalStore open() {
    return Engines.open(directory.resolve("store").toString(), Durability.POWER);
  }
}
