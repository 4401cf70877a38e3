package io.agentsync.internal.directory;

import io.agentsync.journal.JournalStore.Holder;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names, lists and deletes the files of the sessions of all processes. They are all in one
 * directory and named by the session's id.
 *
 * @param directory where they are
 * @param boot the boot id of the machine, if it is known
 */
record SessionFiles(Path directory, Optional<String> boot) {

  private static final Logger LOG = LoggerFactory.getLogger(SessionFiles.class);

  static final String LOCK = ".lock";
  static final String PROPERTIES = ".properties";
  static final String NOTES = ".notes";

  /** Returns whether a session can have that id. Ids come from records, which may be forged. */
  static boolean isId(String id) {
    return !id.isEmpty()
        && id.length() <= 128
        && id.chars().allMatch(c -> c == '-' || (c <= 'z' && Character.isLetterOrDigit(c)));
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

  /** Holds {@link SessionProperties}. */
  Path properties(String id) {
    return checked().resolve(id + PROPERTIES);
  }

  /** The {@link HeartbeatFile}. */
  Path notes(String id) {
    return checked().resolve(id + NOTES);
  }

  /** Returns the ids of the sessions that have a lock file or properties, sorted. */
  private Set<String> ids() {
    Set<String> ids = new TreeSet<>();
    for (Path file : StateFiles.list(checked())) {
      String name = String.valueOf(file.getFileName());
      for (String suffix : Set.of(LOCK, PROPERTIES)) {
        if (name.endsWith(suffix)) {
          ids.add(name.substring(0, name.length() - suffix.length()));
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

  /** Returns the directory, and refuses a link that has replaced it meanwhile. */
  private Path checked() {
    return StateFiles.requireDirectory(directory);
  }

  List<SessionInfo> list() {
    return ids().stream().flatMap(id -> info(id).stream()).toList();
  }

  List<byte[]> readNotes(String id) {
    return isId(id) ? HeartbeatFile.read(notes(id)) : List.of();
  }

  /** Deletes the files of a dead session; returns whether it was dead. */
  boolean delete(String id) {
    if (LivenessLock.probe(this, id) != Life.DEAD) {
      return false;
    }
    StateFiles.delete(notes(id));
    StateFiles.delete(properties(id));
    StateFiles.delete(unpublishedLock(id));
    // The last one, since it proves that the session is dead when the others are gone.
    StateFiles.delete(lock(id));
    return true;
  }

  private Optional<SessionInfo> info(String id) {
    Life life = readOr(Life.UNKNOWN, id, () -> LivenessLock.probe(this, id));
    SessionProperties properties =
        readOr(SessionProperties.NONE, id, () -> SessionProperties.read(properties(id)));
    if (life == Life.UNKNOWN && areDeleted(id)) {
      return Optional.empty();
    }
    Optional<Moment> ended = life == Life.DEAD ? properties.ended() : Optional.empty();
    return Optional.of(new SessionInfo(id, properties.began(), ended, properties.holder(), life));
  }

  private static <T> T readOr(T unreadable, String id, Supplier<T> read) {
    try {
      return read.get();
    } catch (StoreException e) {
      LOG.debug("session {} cannot be read", id, e);
      return unreadable;
    }
  }

  /**
   * The description of a session, in a file beside its lock. A value that is missing or cannot be
   * read is empty.
   *
   * @param began when the session began
   * @param ended when the session ended, if its process was not killed
   * @param holder the process of the session
   * @param boot the boot id of the machine at the beginning, by {@link Machine#bootId}
   */
  record SessionProperties(
      Optional<Moment> began,
      Optional<Moment> ended,
      Optional<Holder> holder,
      Optional<String> boot) {

    static final SessionProperties NONE =
        new SessionProperties(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final int MAX_BYTES = 64 * 1024;

    /** Describes a session that this process begins. */
    static SessionProperties ofThisProcess(Moment began, Optional<String> boot) {
      Holder self = new Holder(Machine.pid(), Machine.hostName());
      return new SessionProperties(Optional.of(began), Optional.empty(), Optional.of(self), boot);
    }

    SessionProperties endedAt(Moment ended) {
      return new SessionProperties(began, Optional.of(ended), holder, boot);
    }

    void write(Path file) {
      StringBuilder text = new StringBuilder();
      append(text, "began", "", began);
      append(text, "ended", "ended.", ended);
      if (holder.isPresent()) {
        append(text, "pid", Long.toString(holder.get().pid()));
        append(text, "host", holder.get().host());
      }
      append(text, "kernel", boot.orElse(null));
      StateFiles.replace(file, text.toString().getBytes(StandardCharsets.UTF_8), false);
    }

    /** Reads a file; one that is missing or damaged gives {@link #NONE}. */
    static SessionProperties read(Path file) {
      return StateFiles.read(file, MAX_BYTES).map(SessionProperties::parse).orElse(NONE);
    }

    private static SessionProperties parse(byte[] bytes) {
      Properties properties = new Properties();
      try {
        properties.load(new StringReader(new String(bytes, StandardCharsets.UTF_8)));
        return new SessionProperties(
            moment(properties, "began", ""),
            moment(properties, "ended", "ended."),
            holder(properties),
            Optional.ofNullable(properties.getProperty("kernel")));
      } catch (IOException | DateTimeException | IllegalArgumentException e) {
        return NONE;
      }
    }

    private static void append(
        StringBuilder text, String name, String prefix, Optional<Moment> at) {
      if (at.isPresent()) {
        append(text, name, text(at.get().wall()));
        Domain domain = at.get().domain().orElse(null);
        if (domain != null) {
          append(text, prefix + "boot", domain.boot());
          append(text, prefix + "timens", domain.timeNamespace().orElse(null));
          append(text, prefix + "mono", Long.toString(at.get().nanos()));
        }
      }
    }

    /** Returns the same as {@link Instant#toString}, the first call of which takes 10 ms. */
    private static String text(Instant time) {
      String text = LocalDateTime.ofInstant(time, ZoneOffset.UTC).toString();
      boolean withoutSeconds = text.length() == "2026-01-01T00:00".length();
      return withoutSeconds ? text + ":00Z" : text + "Z";
    }

    private static void append(StringBuilder text, String name, @Nullable String value) {
      if (value != null) {
        text.append(name).append('=').append(value).append('\n');
      }
    }

    private static Optional<Moment> moment(Properties properties, String name, String prefix) {
      String wall = properties.getProperty(name);
      if (wall == null) {
        return Optional.empty();
      }
      Optional<Domain> domain =
          Optional.ofNullable(properties.getProperty(prefix + "boot"))
              .map(
                  boot ->
                      new Domain(
                          boot, Optional.ofNullable(properties.getProperty(prefix + "timens"))));
      long nanos = Long.parseLong(properties.getProperty(prefix + "mono", "0"));
      return Optional.of(new Moment(Instant.parse(wall), domain, nanos));
    }

    private static Optional<Holder> holder(Properties properties) {
      return Optional.ofNullable(properties.getProperty("pid"))
          .map(pid -> new Holder(Long.parseLong(pid), properties.getProperty("host", "unknown")));
    }
  }
}
