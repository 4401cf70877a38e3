package io.agentsync.internal.origin;

import io.agentsync.model.report.CommandWork.Write;
import io.agentsync.model.report.Origin.Effect;
import java.io.IOException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Makes the digests by which the store knows the paths of a stage. This class is thread-safe. */
public final class PathIds {

  /** Either digest is enough to recognize a path. */
  record PathId(String absolute, String relative) {}

  private static final int DIGITS = 10;

  private final Path directory;
  private final Map<Path, PathId> ids = new ConcurrentHashMap<>();

  /** Takes the directory in which the stage runs. */
  public PathIds(Path directory) {
    this.directory = real(directory);
  }

  PathId idOf(Path path) {
    return ids.computeIfAbsent(path, any -> identify(real(path)));
  }

  private PathId identify(Path real) {
    if (!Objects.equals(real.getRoot(), directory.getRoot())) {
      // No relative path leads to another drive or file system.
      String id = digest(real.toUri().toString());
      return new PathId(id, id);
    }
    return new PathId(digest(real.toString()), digest(directory.relativize(real).toString()));
  }

  private static String digest(String path) {
    return Sha256.inBrief(path).substring(0, DIGITS);
  }

  /** Returns an absolute path, without links if the file exists. */
  public static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException | ClosedFileSystemException gone) {
      return path.toAbsolutePath().normalize();
    }
  }

  /** Returns the record of a change that has left a file in some version. */
  public Write write(Path path, Effect effect, String left) {
    PathId id = idOf(path);
    return new Write(id.absolute(), id.relative(), effect, left);
  }
}
