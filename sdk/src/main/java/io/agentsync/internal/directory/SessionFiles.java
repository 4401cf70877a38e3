package io.agentsync.internal.directory;

import io.agentsync.internal.engine.SessionDescription;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.StoreException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Names, lists and deletes the files of the sessions of all processes. They are all in one
 * directory and named by the session's ID.
 *
 * @param directory where they are
 * @param boot the boot ID of the machine, if it is known
 */
record SessionFiles(Path directory, Optional<String> boot) {

  /** The property with the boot ID at the beginning of a session. */
  static final String KERNEL = "kernel";

  /** The property with the {@link ProcessTable#identity} of a session's process. */
  static final String PROCESS = "process";

  static final int MAX_DESCRIPTION_BYTES = 64 * 1024;

  static final String LOCK = ".lock";
  static final String PROPERTIES = ".properties";
  static final String NOTES = ".notes";

  /** Returns whether a session can have that ID. IDs come from records, which may be forged. */
  static boolean isId(String id) {
    return !id.isEmpty()
        && id.length() <= 128
        && id.chars().allMatch(c -> c == '-' || (c <= 'z' && Character.isLetterOrDigit(c)));
  }

  /**
   * Returns whether {@link DirectorySession#open} may have chosen an ID: 64 bits, the highest set.
   */
  static boolean isGeneratedId(String id) {
    try {
      long number = Long.parseUnsignedLong(id, Character.MAX_RADIX);
      return number < 0 && Long.toUnsignedString(number, Character.MAX_RADIX).equals(id);
    } catch (NumberFormatException e) {
      return false;
    }
  }

  /** Returns whether a file is a lock file, under any of its names. */
  static boolean isLock(Path file) {
    return String.valueOf(file.getFileName()).contains(LOCK);
  }

  /** Locked while the session is alive. */
  Path lock(String id) {
    return checked().resolve(id + LOCK);
  }

  /** The first name of the lock file, until the session has written its properties. */
  Path unpublishedLock(String id) {
    return checked().resolve(id + LOCK + StateFiles.TEMPORARY);
  }

  /** The first name of a lock file that replaces a deleted one. */
  Path replacementLock(String id) {
    return checked().resolve(id + LOCK + "." + UUID.randomUUID() + StateFiles.TEMPORARY);
  }

  /** Holds {@link SessionDescription}. */
  Path properties(String id) {
    return checked().resolve(id + PROPERTIES);
  }

  /** The {@link HeartbeatFile}. */
  Path notes(String id) {
    return checked().resolve(id + NOTES);
  }

  /** Returns the IDs of the sessions that have a lock file or properties, sorted. */
  private Set<String> ids() {
    Set<String> ids = new TreeSet<>();
    for (Path file : StateFiles.list(checked())) {
      String name = String.valueOf(file.getFileName());
      for (String suffix : Set.of(LOCK, PROPERTIES)) {
        String id = name.substring(0, Math.max(0, name.length() - suffix.length()));
        // A session whose files are damaged may still be running, so its name is enough.
        if (name.endsWith(suffix) && (isGeneratedId(id) || OwnFiles.isOfSession(file))) {
          ids.add(id);
        }
      }
    }
    ids.removeIf(id -> !isId(id));
    return ids;
  }

  /** Returns whether a session has neither a lock file nor properties. */
  private boolean areDeleted(String id) {
    return !StateFiles.isThere(lock(id)) && !StateFiles.isThere(properties(id));
  }

  private boolean hasOwnFile(String id) {
    return OwnFiles.isOfSession(lock(id)) || OwnFiles.isOfSession(properties(id));
  }

  /** Returns the directory, and refuses a link that has replaced it meanwhile. */
  private Path checked() {
    return StateFiles.requireDirectory(directory);
  }

  List<SessionInfo> list(Predicate<String> wanted) {
    long asked = System.currentTimeMillis();
    return ids().stream().filter(wanted).flatMap(id -> info(id, asked).stream()).toList();
  }

  List<byte[]> readNotes(String id) {
    return isId(id) ? HeartbeatFile.read(notes(id)) : List.of();
  }

  List<byte[]> readNotes(String id, Set<Integer> slots) {
    return isId(id) ? HeartbeatFile.read(notes(id), slots) : List.of();
  }

  Life probe(String id) {
    return LivenessProbe.probe(this, id, System.currentTimeMillis());
  }

  /** Deletes the files of a session if it is dead. */
  void delete(String id, Path socket) {
    if (probe(id) != Life.DEAD) {
      return;
    }
    if (OwnFiles.isSocket(socket, directory)) {
      StateFiles.delete(socket);
    }
    // The lock last, since it proves that the session is dead when the others are gone.
    Stream.of(notes(id), properties(id), unpublishedLock(id), lock(id))
        .filter(OwnFiles::isOfSession)
        .toList()
        .forEach(StateFiles::delete);
  }

  private Optional<SessionInfo> info(String id, long asked) {
    Life life = readOr(Life.UNKNOWN, id, () -> LivenessProbe.probe(this, id, asked));
    SessionDescription properties = description(id);
    if (life == Life.UNKNOWN ? areDeleted(id) : life == Life.DEAD && !hasOwnFile(id)) {
      return Optional.empty();
    }
    return Optional.of(properties.info(id, life));
  }

  /** Returns the description of a session; one that cannot be read says nothing. */
  SessionDescription description(String id) {
    return readOr(SessionDescription.NONE, id, () -> read(properties(id)));
  }

  private static <T> T readOr(T unreadable, String id, Supplier<T> read) {
    try {
      return read.get();
    } catch (StoreException e) {
      LoggerFactory.getLogger(SessionFiles.class)
          .debug("The files of session {} cannot be read.", id, e);
      return unreadable;
    }
  }

  /** Reads a description; one that is missing or damaged says nothing. */
  static SessionDescription read(Path file) {
    return StateFiles.read(file, MAX_DESCRIPTION_BYTES)
        .map(SessionDescription::read)
        .orElse(SessionDescription.NONE);
  }

  void write(String id, SessionDescription description) {
    StateFiles.replace(properties(id), description.bytes(), false);
  }
}
