package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.internal.machine.PathSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the file that a word of a command line may name. It parses no shell syntax, and looks into
 * no directory. This class is thread-safe.
 */
final class NamedPaths {

  private final Path directory;
  private final List<Path> searchPath = new ArrayList<>();
  private final Map<String, Optional<Path>> byWord = new ConcurrentHashMap<>();
  private final Map<Path, Boolean> searched = new ConcurrentHashMap<>();

  NamedPaths(Invocation call) {
    this.directory = call.directory().toAbsolutePath();
    for (String entry : call.variable("PATH").orElse("").split(":", -1)) {
      // The working directory gets there through a stray colon, and holds the user's own scripts.
      if (!entry.isEmpty() && !entry.equals(".")) {
        resolve(entry).ifPresent(searchPath::add);
      }
    }
  }

  /** Returns the path for a word, which need not exist, unless a change there does not count. */
  Optional<Path> of(List<String> words, int at) {
    String word = words.get(at);
    if (!word.contains("/") && at == TypedArguments.positionOfProgram(words)) {
      return Optional.empty();
    }
    return byWord.computeIfAbsent(word, this::find);
  }

  private Optional<Path> find(String word) {
    return resolve(nameIn(word)).filter(it -> !PathSyntax.isOfKernel(it) && !isInstalled(it));
  }

  /** Returns the value in {@code --option=VALUE}, or else the whole word. */
  static String nameIn(String word) {
    return word.startsWith("-") ? word.substring(word.indexOf('=') + 1) : word;
  }

  private Optional<Path> resolve(String name) {
    try {
      return Optional.of(directory.resolve(name));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  /** The Python of a virtual environment is a link to an installed program. */
  private boolean isInstalled(Path file) {
    try {
      return file.toFile().canExecute()
          && file.toFile().isFile()
          && (isOnSearchPath(file) || isOnSearchPath(file.toRealPath()));
    } catch (IOException gone) {
      return false;
    }
  }

  private boolean isOnSearchPath(Path file) {
    Path parent = file.getParent();
    return parent != null
        && searched.computeIfAbsent(
            parent, any -> searchPath.stream().anyMatch(it -> isSame(it, parent)));
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException missing) {
      return false;
    }
  }
}
