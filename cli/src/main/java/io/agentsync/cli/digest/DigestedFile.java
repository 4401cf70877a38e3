package io.agentsync.cli.digest;

import io.agentsync.internal.origin.FileStamp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A file, and the digest that it had when its batch began. This class is thread-safe. */
public final class DigestedFile {

  private final Path path;
  private final String digest;

  /** The last stamp with which the file is known to have had that digest. */
  private volatile Optional<FileStamp> stamp;

  DigestedFile(Path path, String digest, Optional<FileStamp> stamp) {
    this.path = path;
    this.digest = digest;
    this.stamp = stamp;
  }

  public Path path() {
    return path;
  }

  /** Returns the SHA-256 in hexadecimal. */
  public String digest() {
    return digest;
  }

  /**
   * Returns whether the file has the same contents now. It is read unless its stamp proves that.
   */
  public boolean isUnchanged() throws IOException {
    if (stamp.filter(it -> it.stillDescribes(path)).isPresent()) {
      return true;
    }
    DigestedFile now = new FileDigests(List.of(path), Optional.empty()).read().get(0);
    boolean same = now.digest.equals(digest);
    stamp = same ? now.stamp : Optional.empty();
    return same;
  }
}
