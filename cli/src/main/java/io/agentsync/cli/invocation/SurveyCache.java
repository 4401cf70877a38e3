package io.agentsync.cli.invocation;

import io.agentsync.internal.machine.PathSyntax;
import io.agentsync.journal.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;

/** Caches survey results in files. The cache only saves time, so its failures are ignored. */
record SurveyCache(Path directory) {

  /** The size of a file with 100,000 sync points of 100 agents. */
  private static final long MOST_BYTES = 100_000_000;

  /** Returns nothing if this process has a locale in which it cannot name the directory. */
  static Optional<SurveyCache> of(Map<String, String> environment) {
    try {
      return PathSyntax.ofPlatform()
          .cacheDirectory(name -> Optional.ofNullable(environment.get(name)))
          .map(Path::of)
          .or(() -> Location.home(environment).map(home -> Path.of(home, ".cache")))
          .map(cache -> new SurveyCache(cache.resolve("agent-sync")));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  byte[] read(String name) {
    Path file = directory.resolve(name);
    try {
      boolean ours = Files.isRegularFile(file) && Files.size(file) <= MOST_BYTES;
      return ours ? Files.readAllBytes(file) : new byte[0];
    } catch (IOException e) {
      return new byte[0];
    }
  }

  void replace(String name, byte[] content) {
    if (content.length > MOST_BYTES) {
      return;
    }
    try {
      // Only their owner can read temporary files.
      Path next = Files.createTempFile(Files.createDirectories(directory), name, ".new");
      try {
        Files.write(next, content);
        Files.move(next, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(next);
      }
    } catch (IOException e) {
      // The next call reads the journals again.
    }
  }
}
