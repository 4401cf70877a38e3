package io.agentsync.cli.origin;

import io.agentsync.cli.digest.DigestedFile;
import io.agentsync.cli.digest.FileDigests;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.origin.Mention.AtPath;
import io.agentsync.internal.origin.Sha256;
import io.agentsync.internal.origin.WatchedFiles;
import io.agentsync.model.report.Origin.Effect;
import io.agentsync.model.report.Origin.NamedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives a version to whatever a command mentions: a file, a directory of results, a function or a
 * pipe. This class is thread-safe.
 */
final class Versions {

  /** The version of a pipe, which equals nothing. */
  static final String PIPE = "|";

  /** Begins the version of a directory, and is the whole version if that has no results. */
  static final String DIRECTORY = "/";

  /** Reading a file after its command has ended counts toward that command's timeout. */
  private static final long QUICK_TO_READ = 64 << 20;

  private static final int TYPE_BITS = 0170000;
  private static final int FIFO = 0010000;

  final WatchedFiles files;

  private final Invocation call;
  private final Function<Path, List<Path>> resultsIn;
  private final Map<Path, String> directories = new ConcurrentHashMap<>();

  Versions(Invocation call, Function<Path, List<Path>> resultsIn) {
    this.call = call;
    this.resultsIn = resultsIn;
    this.files = new WatchedFiles(this::digests);
  }

  private Map<Path, String> digests(List<Path> wanted, boolean awaited) {
    List<Path> readable = new ArrayList<>(wanted);
    Map<Path, String> found = new HashMap<>();
    while (!readable.isEmpty()) {
      FileDigests reading = new FileDigests(readable, call.cacheDirectory());
      if (awaited) {
        showProgress(reading);
      }
      try {
        reading.read().forEach(it -> found.put(it.path(), it.digest()));
        break;
      } catch (FileDigests.Unreadable e) {
        // The command reports that, if it needs the file.
        readable.remove(e.position);
      }
    }
    return found;
  }

  private void showProgress(FileDigests reading) {
    if (call.messages().showsProgress()) {
      call.console().progress().keepShowing(columns -> reading.progress(), call.charset());
    }
  }

  /**
   * Notes the version before a command, and returns what is to be called after it.
   *
   * @param alone whether it is the only command of its stage, for which more is read again
   */
  Supplier<Optional<NamedFile>> watch(Mention mention, boolean alone) {
    if (!(mention instanceof AtPath at) || isSpecial(at.path())) {
      Optional<String> found = of(mention);
      return alone
              && mention instanceof AtPath at
              && found.filter(Versions::isOfDirectory).isPresent()
          ? () -> Optional.of(ofDirectory(found.orElseThrow(), readDirectory(at.path())))
          : () -> found.map(NamedFile::read);
    }
    WatchedFiles.Before before = files.before(at.path());
    return () -> files.after(before).map(it -> alone ? withDigest(at.path(), it) : it);
  }

  /** Any later change of such a file stops the stage, so a mere {@code touch} must not count. */
  private NamedFile withDigest(Path file, NamedFile seen) {
    if (seen.effect() != Effect.REWRITTEN
        || file.toFile().length() > QUICK_TO_READ
        || FileReview.isSqlite(file)) {
      return seen;
    }
    files.readAll(List.of(file));
    return new NamedFile(seen.found(), files.digestOf(file).orElse(seen.left()), seen.effect());
  }

  private static NamedFile ofDirectory(String found, String left) {
    return new NamedFile(found, left, found.equals(left) ? Effect.READ : Effect.REWRITTEN);
  }

  static boolean isOfDirectory(String version) {
    return version.startsWith(DIRECTORY);
  }

  /** Returns the present version. For a file, that is what has last been read. */
  Optional<String> of(Mention mention) {
    return switch (mention) {
      case Mention.Function it -> Optional.of(it.digest());
      case Mention.Descriptor it -> Optional.of(PIPE).filter(any -> it.isReadablePipe());
      case AtPath it when it.path().toFile().isDirectory() ->
          Optional.of(directories.computeIfAbsent(it.path(), this::readDirectory));
      case AtPath it when isSpecial(it.path()) ->
          Optional.of(PIPE).filter(any -> isReadablePipe(it.path()));
      case AtPath it -> files.digestOf(it.path());
    };
  }

  private static boolean isSpecial(Path path) {
    return path.toFile().exists() && !path.toFile().isFile();
  }

  private static boolean isReadablePipe(Path path) {
    try {
      return ((Integer) Files.getAttribute(path, "unix:mode") & TYPE_BITS) == FIFO
          && Files.isReadable(path);
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /** Only the files that a batch has written count, as they are now. */
  private String readDirectory(Path directory) {
    List<Path> results =
        resultsIn.apply(directory).stream()
            .filter(it -> it.toFile().isFile() && it.toFile().canRead())
            .sorted()
            .toList();
    if (results.isEmpty()) {
      return DIRECTORY;
    }
    StringBuilder all = new StringBuilder();
    try {
      for (DigestedFile each : new FileDigests(results, call.cacheDirectory()).read()) {
        all.append(directory.relativize(each.path())).append('\0').append(each.digest());
      }
    } catch (FileDigests.Unreadable justRemoved) {
      return DIRECTORY + NamedFile.UNKNOWN;
    }
    return DIRECTORY + Sha256.inBrief(all.toString());
  }

  /** Forgets the directories, which another process may have changed. */
  void refresh() {
    directories.clear();
  }
}
