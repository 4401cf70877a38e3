package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.origin.Sha256;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Tells the user's own scripts and functions from installed programs, whose updates do not outdate
 * a result. This class is thread-safe.
 */
final class OwnCode {

  private static final List<String> OF_SYSTEM = List.of("/usr", "/bin", "/opt");

  /** A binary has a NUL among its first bytes. */
  private static final int HEADER = 256;

  private final Invocation call;

  /** The directories of the PATH, in its order. */
  private final List<File> searched = new ArrayList<>();

  /** Without the working directory, which gets there through a stray colon. */
  private final List<Path> named = new ArrayList<>();

  private final List<File> own;
  private final Map<Path, Boolean> onPath = new ConcurrentHashMap<>();

  OwnCode(Invocation call) {
    this.call = call;
    for (String entry : call.variable("PATH").map(it -> it.split(":", -1)).orElse(new String[0])) {
      Mentions.resolve(call, entry)
          .ifPresent(it -> {
            searched.add(it.toFile());
            if (!entry.isEmpty() && !entry.equals(".")) {
              named.add(it);
            }
          });
    }
    this.own = searched.stream().filter(it -> !isOfSystem(it.toPath())).toList();
  }

  /** Returns the user's own script that a shell would run for a name. */
  Optional<Path> script(String name) {
    return find(own, name).isEmpty()
        ? Optional.empty()
        : find(searched, name).filter(this::isOwnScript);
  }

  private static Optional<Path> find(List<File> directories, String name) {
    for (File directory : directories) {
      File file = new File(directory, name);
      if (file.isFile() && file.canExecute()) {
        return Optional.of(file.toPath());
      }
    }
    return Optional.empty();
  }

  /** The Python of a virtual environment is a link to an installed program. */
  boolean isInstalled(Path file) {
    try {
      return file.toFile().canExecute()
          && file.toFile().isFile()
          && Stream.of(file, file.toRealPath()).anyMatch(it -> isOnPath(it) && !isOwnScript(it));
    } catch (IOException gone) {
      return false;
    }
  }

  private boolean isOwnScript(Path file) {
    // An upgrade of this tool must not stop the stages whose commands call it.
    if (Files.isSymbolicLink(file) || isOfSystem(file) || file.endsWith("sync-diag")) {
      return false;
    }
    try (InputStream in = new FileInputStream(file.toFile())) {
      for (byte each : in.readNBytes(HEADER)) {
        if (each == 0) {
          return false;
        }
      }
      return true;
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** A stage inside another one's command finds the tool's wrapper for Node in its cache. */
  private boolean isOfSystem(Path path) {
    return OF_SYSTEM.stream().anyMatch(path.normalize()::startsWith)
        || call.cacheDirectory().filter(path::startsWith).isPresent();
  }

  private boolean isOnPath(Path file) {
    Path parent = file.getParent();
    return parent != null
        && onPath.computeIfAbsent(
            parent, any -> named.stream().anyMatch(it -> Mentions.isSame(it, parent)));
  }

  /** Returns a digest of an exported function, and of those that it mentions in turn. */
  Optional<String> function(String name) {
    SortedMap<String, String> bodies = new TreeMap<>();
    collect(name, bodies);
    return bodies.isEmpty() ? Optional.empty() : Optional.of(Sha256.inBrief(bodies.toString()));
  }

  private void collect(String name, Map<String, String> bodies) {
    String body = call.variable("BASH_FUNC_" + name + "%%").orElse(null);
    if (body != null && bodies.put(name, body) == null) {
      WordPieces.ofAnyLength(body).forEach(it -> collect(it.text(), bodies));
    }
  }
}
