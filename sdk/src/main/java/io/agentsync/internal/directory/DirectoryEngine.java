package io.agentsync.internal.directory;

import io.agentsync.internal.machine.Machine;
import io.agentsync.journal.JournalEngine;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import java.nio.file.Path;

/** Opens directories as stores. */
public final class DirectoryEngine implements JournalEngine {

  /** For {@link java.util.ServiceLoader}. */
  public DirectoryEngine() {}

  @Override
  public String scheme() {
    return "file";
  }

  @Override
  public JournalStore open(String location, Durability durability) {
    Path root = Path.of(location);
    FileSystems.refuseUnsuitable(root);
    return new DirectoryStore(new DirectoryLayout(root), durability, Machine.bootId());
  }
}
