package io.agentsync.cli.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Prepares directory stores in less time than the tool would need. */
public final class QuickStore {

  private QuickStore() {}

  /** Creates an empty store that needs no fsync. The tool has no option for the durability. */
  public static void create(Path store) throws IOException {
    Path settings = Files.createDirectories(store.resolve("settings"));
    Files.writeString(settings.resolve("store.properties"), "format=1\ndurability=process\n");
  }

  /** Copies a store that is not in use, so that several tests can change the same fixture. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(from.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else {
          Files.write(copy, Files.readAllBytes(file));
        }
      }
    }
  }
}
