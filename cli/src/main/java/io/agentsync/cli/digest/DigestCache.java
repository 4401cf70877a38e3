package io.agentsync.cli.digest;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.agentsync.cli.invocation.ToolDirectory;
import io.agentsync.internal.origin.FileStamp;
import io.agentsync.internal.origin.Sha256;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the digests of files by their stamps, in a hash table of a fixed size. A slot has the
 * file's identity, its digest, and a checksum of the stamp and the digest. So a slot that is
 * outdated, damaged or half written matches nothing, and processes need no lock. The cache only
 * saves time, so its failures are ignored. This class is not thread-safe.
 */
final class DigestCache implements AutoCloseable {

  static final String FILE = "digests";

  private static final int DIGEST = 32;
  private static final int SLOT = 64;
  private static final int SLOTS_IN_BUCKET = 8;
  private static final int BUCKET = SLOT * SLOTS_IN_BUCKET;
  private static final int BUCKETS = 8192;
  private static final Set<PosixFilePermission> PRIVATE =
      PosixFilePermissions.fromString("rw-------");

  private final @Nullable RandomAccessFile table;

  private DigestCache(@Nullable RandomAccessFile table) {
    this.table = table;
  }

  /** Opens the cache in a directory, or one that remembers nothing. */
  static DigestCache in(Optional<Path> directory) {
    try {
      return new DigestCache(
          directory.isEmpty()
              ? null
              : open(ToolDirectory.CACHE.prepare(directory.get()).resolve(FILE)));
    } catch (IOException | UnsupportedOperationException e) {
      return new DigestCache(null);
    }
  }

  private static @Nullable RandomAccessFile open(Path file) throws IOException {
    try {
      Files.createFile(file, PosixFilePermissions.asFileAttribute(PRIVATE));
    } catch (FileAlreadyExistsException e) {
      // An earlier batch has created it.
    }
    PosixFileAttributes found =
        Files.readAttributes(file, PosixFileAttributes.class, NOFOLLOW_LINKS);
    // Whoever can write to the file could pass a changed input off as an old one.
    return found.isRegularFile() && PRIVATE.containsAll(found.permissions())
        ? new RandomAccessFile(file.toFile(), Files.isWritable(file) ? "rw" : "r")
        : null;
  }

  Optional<String> find(FileStamp stamp) {
    ByteBuffer bucket = bucketOf(stamp);
    for (int at = 0; at < BUCKET; at += SLOT) {
      if (bucket.getLong(at) == identity(stamp)) {
        byte[] slot = new byte[SLOT];
        bucket.get(at, slot);
        byte[] digest = Arrays.copyOfRange(slot, Long.BYTES, Long.BYTES + DIGEST);
        if (Arrays.equals(slot, slot(stamp, digest))) {
          return Optional.of(HexFormat.of().formatHex(digest));
        }
      }
    }
    return Optional.empty();
  }

  /** Takes the file's own slot, or else an empty one, or else any. */
  void remember(FileStamp stamp, String digest) {
    if (table == null) {
      return;
    }
    ByteBuffer bucket = bucketOf(stamp);
    int chosen = ThreadLocalRandom.current().nextInt(SLOTS_IN_BUCKET) * SLOT;
    for (long wanted : new long[] {0, identity(stamp)}) {
      for (int at = 0; at < BUCKET; at += SLOT) {
        chosen = bucket.getLong(at) == wanted ? at : chosen;
      }
    }
    try {
      table.seek(offsetOf(stamp) + chosen);
      table.write(slot(stamp, HexFormat.of().parseHex(digest)));
    } catch (IOException e) {
      // The next batch reads the file again.
    }
  }

  /** What lies beyond the end of the table, or cannot be read, is empty. */
  private ByteBuffer bucketOf(FileStamp stamp) {
    byte[] bucket = new byte[BUCKET];
    try {
      if (table != null) {
        table.seek(offsetOf(stamp));
        table.read(bucket);
      }
    } catch (IOException e) {
      // No checksum will match.
    }
    return ByteBuffer.wrap(bucket);
  }

  private static long identity(FileStamp stamp) {
    return (stamp.inode() + Long.reverse(stamp.device())) * 0x9E3779B97F4A7C15L;
  }

  private static long offsetOf(FileStamp stamp) {
    return (identity(stamp) >>> Integer.SIZE) % BUCKETS * BUCKET;
  }

  private static byte[] slot(FileStamp stamp, byte[] digest) {
    ByteBuffer facts = ByteBuffer.allocate(7 * Long.BYTES + DIGEST);
    facts.putLong(stamp.device()).putLong(stamp.inode()).putLong(stamp.size()).put(digest);
    for (Instant time : List.of(stamp.modified(), stamp.changed())) {
      facts.putLong(time.getEpochSecond()).putLong(time.getNano());
    }
    ByteBuffer slot = ByteBuffer.allocate(SLOT).putLong(identity(stamp)).put(digest);
    return slot.put(Sha256.create().digest(facts.array()), 0, slot.remaining()).array();
  }

  @Override
  public void close() {
    try {
      if (table != null) {
        table.close();
      }
    } catch (IOException e) {
      // Nothing was buffered.
    }
  }
}
