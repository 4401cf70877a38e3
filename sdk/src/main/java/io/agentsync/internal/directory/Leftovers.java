package io.agentsync.internal.directory;

import io.agentsync.internal.machine.FileSemantics;
import io.agentsync.journal.Space;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Files that processes left when they were killed, and directories of runs that are empty. */
final class Leftovers {

  /** A younger file may still be in use. */
  private static final Duration MIN_AGE = Duration.ofHours(1);

  /** The age at which a cleanup deletes them. */
  private static final Duration CLEANUP_AGE = Duration.ofDays(30);

  private final DirectoryLayout layout;

  Leftovers(DirectoryLayout layout) {
    this.layout = layout;
  }

  /** Deletes files older than {@code age}, and returns their paths within the store. */
  List<String> delete(Duration age) {
    List<String> deleted = new ArrayList<>();
    for (Path file : olderThan(age.compareTo(MIN_AGE) < 0 ? MIN_AGE : age)) {
      StateFiles.delete(file);
      deleted.add(layout.root().relativize(file).toString());
    }
    deleteEmptyRuns();
    return deleted;
  }

  /** Returns the files that the next cleanup deletes. */
  List<Path> old() {
    return olderThan(CLEANUP_AGE);
  }

  private List<Path> olderThan(Duration age) {
    Instant limit = Instant.now().minus(age);
    return all().stream().filter(file -> isOlder(file, limit)).toList();
  }

  /** Returns the files of every age. */
  List<Path> all() {
    List<Path> found = new ArrayList<>();
    found.addAll(temporary(Objects.requireNonNull(layout.settings().getParent())));
    found.addAll(temporary(layout.sessions()));
    found.addAll(temporary(layout.locks()));
    for (Path space : layout.tombstonesOfAll()) {
      found.addAll(temporary(space));
    }
    if (FileSemantics.ofPlatform().openFilesAreBusy()) {
      // An archived journal gets a temporary name before it is deleted.
      for (Space space : layout.spacesWithHistory()) {
        for (Path history : StateFiles.directories(layout.histories(space))) {
          found.addAll(temporary(history));
        }
      }
    }
    found.addAll(withoutSession(layout.sessions(), SessionFiles.PROPERTIES));
    found.addAll(withoutSession(layout.sessions(), SessionFiles.NOTES));
    found.addAll(withoutSession(layout.sockets(), SocketNotifier.SOCKET));
    return found;
  }

  private static List<Path> temporary(Path directory) {
    return StateFiles.list(directory).stream()
        .filter(file -> file.toString().endsWith(StateFiles.TEMPORARY))
        .toList();
  }

  /** Returns files of sessions that have no lock file and did not record their end. */
  private List<Path> withoutSession(Path directory, String suffix) {
    List<Path> found = new ArrayList<>();
    for (Path file : StateFiles.list(directory)) {
      String name = String.valueOf(file.getFileName());
      if (name.endsWith(suffix)) {
        String id = name.substring(0, name.length() - suffix.length());
        Path lock = layout.sessions().resolve(id + SessionFiles.LOCK);
        Path properties = layout.sessions().resolve(id + SessionFiles.PROPERTIES);
        // A session that recorded its end is deleted by name, when no record refers to it anymore.
        if (!LivenessLock.isOwn(id) && !StateFiles.isThere(lock) && !hasEnded(properties)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  private static boolean hasEnded(Path properties) {
    return Files.isRegularFile(properties, LinkOption.NOFOLLOW_LINKS)
        && SessionFiles.read(properties).ended().isPresent();
  }

  private static boolean isOlder(Path file, Instant limit) {
    return StateFiles.lastChange(file).filter(limit::isAfter).isPresent();
  }

  private void deleteEmptyRuns() {
    for (Path run : StateFiles.directories(layout.runs())) {
      if (DirectoryLayout.runIn(run).isPresent() && isEmpty(run)) {
        deleteDirectories(run);
      }
    }
  }

  /** Returns whether a directory holds nothing but empty directories. */
  private static boolean isEmpty(Path directory) {
    return StateFiles.list(directory).stream()
        .allMatch(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && isEmpty(path));
  }

  /** Leaves a directory that another process has begun to use meanwhile. */
  private static void deleteDirectories(Path directory) {
    StateFiles.directories(directory).forEach(Leftovers::deleteDirectories);
    StateFiles.deleteIfEmpty(directory);
  }
}
