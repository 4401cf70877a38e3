package io.agentsync.cli.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory store for tests that do not depend on fsync. */
public final class QuickStore {

  private QuickStore() {}

  /** Creates an empty store that needs no fsync. The tool has no option for the durability. */
  public static void create(Path store) throws IOException {
    Path settings = Files.createDirectories(store.resolve("settings"));
    Files.writeString(settings.resolve("store.properties"), "format=1\ndurability=process\n");
  }
}
