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
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The attributes of a file at one moment. Two of them show whether a command has written the file
 * in between, without comparing anything with a clock. Unlike a {@link FileStamp}, they do not
 * stand in for the contents beyond this process.
 */
public record FileTimes(Map<String, Object> attributes) {

  /** Stands for a file that does not exist. */
  public static final FileTimes NONE = new FileTimes(Map.of());

  /** Longer than a tick of the kernel's clock, with which it stamps files. */
  private static final Duration FINE_TICK = Duration.ofMillis(25);

  /** File systems that store no fractions of a second count in steps of up to two seconds. */
  private static final Duration COARSE_TICK = Duration.ofMillis(2_100);

  public static FileTimes of(Path file) throws IOException {
    boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    return new FileTimes(
        Files.readAttributes(
            file,
            unix
                ? "unix:fileKey,size,lastModifiedTime,isRegularFile,ctime,mode,uid,gid,nlink"
                : "fileKey,size,lastModifiedTime,isRegularFile"));
  }

  /** Like {@link #of}, but returns {@link #NONE} unless there is a regular file. */
  public static FileTimes ofRegular(Path file) {
    try {
      // Most words are not files, and an exception for each would be slow.
      return Files.isRegularFile(file) ? of(file) : NONE;
    } catch (IOException | RuntimeException gone) {
      // Another file system may have been closed, or have no such attributes.
      return NONE;
    }
  }

  public boolean isRegularFile() {
    return Objects.equals(attributes.get("isRegularFile"), true);
  }

  public long size() {
    return attributes.get("size") instanceof Long size ? size : 0;
  }

  public Instant modified() {
    return attributes.get("lastModifiedTime") instanceof FileTime time
        ? time.toInstant()
        : Instant.EPOCH;
  }

  /** Only ctime reveals a copy that preserves times, but chmod, chown and ln change it too. */
  public boolean wasWrittenSince(FileTimes before) {
    return !same(before, "fileKey", "size", "lastModifiedTime")
        || (!same(before, "ctime") && same(before, "mode", "uid", "gid", "nlink"));
  }

  private boolean same(FileTimes other, String... names) {
    return Stream.of(names)
        .allMatch(it -> Objects.equals(attributes.get(it), other.attributes.get(it)));
  }

  /** Returns for how long further writes may get the same times as the last one. */
  public Duration tick() {
    return changed().equals(changed().truncatedTo(ChronoUnit.SECONDS)) ? COARSE_TICK : FINE_TICK;
  }

  /**
   * Returns whether a file was written after a moment on this machine's clock. A copy that
   * preserves times shows only in ctime, but for a script, so does the usual {@code chmod +x}.
   */
  public boolean wasWrittenAfter(Path file, Instant moment) {
    return mayHaveChangedAfter(moment)
        && (!Files.isExecutable(file) || modified().plus(tick()).isAfter(moment));
  }

  /** Returns whether the file was last modified between two moments on that clock. */
  public boolean wasModifiedBetween(Instant from, Instant to) {
    return modified().plus(tick()).isAfter(from) && !modified().isAfter(to);
  }

  /** Returns whether the last change may have come after such a moment. */
  public boolean mayHaveChangedAfter(Instant moment) {
    return changed().plus(tick()).isAfter(moment);
  }

  /** Waits until any write would give a file a later time than a moment on this machine's clock. */
  public static void awaitTimesAfter(Instant moment) {
    awaitTick(moment, FINE_TICK);
  }

  /** Waits until any write would give the file other times. */
  void settle() {
    awaitTick(changed(), tick());
  }

  private static void awaitTick(Instant after, Duration tick) {
    Duration left = Duration.between(Instant.now(), after.plus(tick));
    // A file server's clock may be ahead by any amount.
    if (!left.isNegative() && left.compareTo(tick) <= 0) {
      LockSupport.parkNanos(left.toNanos());
    }
  }

  private Instant changed() {
    return attributes.getOrDefault("ctime", attributes.get("lastModifiedTime"))
            instanceof FileTime time
        ? time.toInstant()
        : Instant.EPOCH;
  }
}
