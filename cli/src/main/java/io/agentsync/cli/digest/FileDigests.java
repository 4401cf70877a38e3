package io.agentsync.cli.digest;

import io.agentsync.internal.origin.FileStamp;
import io.agentsync.internal.origin.Sha256;
import io.agentsync.model.text.Phrases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Finds the digests of some files, once. A file whose {@link FileStamp} is in the {@link
 * DigestCache} is not read. If the others are large, a {@link HashingProcess} reads them.
 */
public final class FileDigests {

  /** Hashing fewer bytes in this JVM takes less CPU time than starting another. */
  private static final long WORTH_A_PROCESS = 24 << 20;

  private static final Duration UNTIL_PROGRESS = Duration.ofSeconds(1);

  /** A file that cannot be read. */
  public static final class Unreadable extends IOException {
    private static final long serialVersionUID = 1L;

    /** The position of the file in the list. */
    public final int position;

    public final IOException reason;

    Unreadable(int position, IOException reason) {
      super(reason);
      this.position = position;
      this.reason = reason;
    }
  }

  private static final class Entry {
    final int position;
    final Path file;
    Optional<FileStamp> stamp;
    @Nullable String digest;

    Entry(int position, Path file) {
      this.position = position;
      this.file = file;
      this.stamp = FileStamp.of(file);
    }
  }

  private final List<Path> files;
  private final Optional<Path> cacheDirectory;
  private final long began = System.nanoTime();
  private final AtomicLong read = new AtomicLong();
  private volatile long toRead;

  public FileDigests(List<Path> files, Optional<Path> cacheDirectory) {
    this.files = files;
    this.cacheDirectory = cacheDirectory;
  }

  /** Returns the files with their digests, in the same order. */
  public List<DigestedFile> read() throws Unreadable {
    List<Entry> entries = new ArrayList<>();
    files.forEach(it -> entries.add(new Entry(entries.size(), it)));
    boolean anyStamp = entries.stream().anyMatch(it -> it.stamp.isPresent());
    try (DigestCache cache = DigestCache.in(anyStamp ? cacheDirectory : Optional.empty())) {
      entries.forEach(it -> it.digest = it.stamp.flatMap(cache::find).orElse(null));
      hash(entries.stream().filter(it -> it.digest == null).toList(), cache);
    } finally {
      toRead = 0;
    }
    return entries.stream()
        .map(it -> new DigestedFile(it.file, Objects.requireNonNull(it.digest), it.stamp))
        .toList();
  }

  private void hash(List<Entry> unknown, DigestCache cache) throws Unreadable {
    toRead = unknown.stream().mapToLong(it -> it.file.toFile().length()).sum();
    if (toRead >= WORTH_A_PROCESS) {
      HashingProcess.hash(
          unknown.stream().map(it -> it.file).toList(),
          read,
          (at, digest) -> accept(unknown.get(at), digest, cache));
    }
    for (Entry each : unknown) {
      try {
        if (each.digest == null) {
          accept(each, Sha256.of(each.file, read), cache);
        }
      } catch (IOException e) {
        throw new Unreadable(each.position, e);
      }
    }
  }

  private static void accept(Entry entry, String digest, DigestCache cache) {
    entry.digest = digest;
    // The digest of a file that was written meanwhile belongs to neither of its stamps.
    entry.stamp = entry.stamp.filter(it -> it.stillDescribes(entry.file));
    entry.stamp.ifPresent(it -> cache.remember(it, digest));
  }

  /**
   * Describes the reading once it has taken a while, and is otherwise empty. Any thread may ask.
   */
  public String progress() {
    long total = toRead;
    if (total == 0 || System.nanoTime() - began < UNTIL_PROGRESS.toNanos()) {
      return "";
    }
    return "Reading the files: %s of %s"
        .formatted(Phrases.traffic(Math.min(read.get(), total)), Phrases.traffic(total));
  }
}
