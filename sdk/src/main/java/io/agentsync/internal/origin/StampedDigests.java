package io.agentsync.internal.origin;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Computes digests without a cache on disk. For a file that has a {@link FileStamp}, it makes a
 * <em>memo</em> of the stamp and the digest. That is stored with a result, and spares the next run
 * the reading. This class is thread-safe.
 */
public final class StampedDigests implements WatchedFiles.Digests {

  private final Map<String, String> byStamp = new ConcurrentHashMap<>();
  private final Map<Path, String> memos = new ConcurrentHashMap<>();

  /** Takes a memo from an earlier run. */
  public void remember(String memo) {
    if (memo.length() == 2 * Sha256.BRIEF) {
      byStamp.put(memo.substring(0, Sha256.BRIEF), memo.substring(Sha256.BRIEF));
    }
  }

  /** Returns the memo from the last time that a file's digest was needed. */
  public Optional<String> memoOf(Path file) {
    return Optional.ofNullable(memos.get(file));
  }

  @Override
  public Map<Path, String> of(List<Path> files, boolean awaited) {
    Map<Path, String> digests = new HashMap<>();
    for (Path file : files) {
      try {
        digests.put(file, digestOf(file));
      } catch (IOException | RuntimeException e) {
        // The worker reports that, if it needs the file.
      }
    }
    return digests;
  }

  private String digestOf(Path file) throws IOException {
    long size = Files.size(file);
    if (size == 0) {
      // The kernel's virtual files have no size either, and reading one may block.
      return Sha256.inBrief("");
    }
    boolean local = file.getFileSystem().equals(FileSystems.getDefault());
    FileStamp stamp = local && size >= FileStamp.SMALLEST ? FileStamp.of(file).orElse(null) : null;
    if (stamp == null) {
      return read(file);
    }
    String id =
        Sha256.inBrief(
            "%s %s %s %s %s"
                .formatted(
                    stamp.device(),
                    stamp.inode(),
                    stamp.size(),
                    stamp.modified(),
                    stamp.changed()));
    String known = byStamp.get(id);
    String digest = known == null ? read(file) : known;
    if (stamp.stillDescribes(file)) {
      memos.put(file, id + digest);
    }
    return digest;
  }

  private static String read(Path file) throws IOException {
    return Sha256.shortened(Sha256.of(file, new AtomicLong()));
  }
}
