package io.agentsync.internal.origin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * The facts about a file that every later write will change, as in Git's index. A program can set
 * the modification time, but not the change time. Only a write through {@code mmap} may leave both
 * as they are.
 */
public record FileStamp(long device, long inode, long size, Instant modified, Instant changed) {

  /** Reading a smaller file costs about as much as remembering it. */
  public static final int SMALLEST = 64 * 1024;

  /**
   * The kernel's clock for files advances in ticks of up to 10 milliseconds, so a second write may
   * get the time of the first. Git calls such an entry racy.
   */
  public static final Duration RACY = Duration.ofMillis(100);

  /** The local file systems that keep a real change time. */
  private static final Set<String> TRUSTED =
      Set.of(
          "apfs",
          "bcachefs",
          "btrfs",
          "ext2",
          "ext3",
          "ext4",
          "f2fs",
          "overlay",
          "tmpfs",
          "xfs",
          "zfs");

  private static final Map<Long, Boolean> TRUSTED_DEVICES = new ConcurrentHashMap<>();

  /**
   * Returns a file's stamp, unless it has none to rely on. For a file that has just been written,
   * this waits until its stamp is no longer racy, which takes less time than reading it again.
   */
  public static Optional<FileStamp> of(Path file) {
    Instant now = Instant.now();
    FileStamp stamp = read(file).orElse(null);
    if (stamp != null && stamp.isRacyAt(now) && stamp.changed.isBefore(now.plus(RACY))) {
      LockSupport.parkNanos(Duration.between(now, stamp.changed.plus(RACY)).toNanos() + 1_000_000);
      now = Instant.now();
      stamp = read(file).orElse(null);
    }
    return stamp == null || stamp.isRacyAt(now) ? Optional.empty() : Optional.of(stamp);
  }

  /** Returns whether the file has not been written since this stamp was taken. */
  public boolean stillDescribes(Path file) {
    return read(file).equals(Optional.of(this));
  }

  public boolean isRacyAt(Instant now) {
    return !changed.plus(RACY).isBefore(now);
  }

  private static Optional<FileStamp> read(Path file) {
    Map<String, Object> facts;
    try {
      facts = Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime,ctime");
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
    FileStamp stamp =
        new FileStamp(
            (long) Objects.requireNonNull(facts.get("dev")),
            (long) Objects.requireNonNull(facts.get("ino")),
            (long) Objects.requireNonNull(facts.get("size")),
            ((FileTime) Objects.requireNonNull(facts.get("lastModifiedTime"))).toInstant(),
            ((FileTime) Objects.requireNonNull(facts.get("ctime"))).toInstant());
    // Whole seconds come from an old format, or from an image whose times are made up.
    return stamp.size >= SMALLEST
            && !stamp.changed.equals(stamp.changed.truncatedTo(ChronoUnit.SECONDS))
            && TRUSTED_DEVICES.computeIfAbsent(stamp.device, any -> isOnTrustedFileSystem(file))
        ? Optional.of(stamp)
        : Optional.empty();
  }

  private static boolean isOnTrustedFileSystem(Path file) {
    try {
      return TRUSTED.contains(Files.getFileStore(file).type());
    } catch (IOException e) {
      return false;
    }
  }
}
