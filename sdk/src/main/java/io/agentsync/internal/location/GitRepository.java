package io.agentsync.internal.location;

import io.agentsync.internal.machine.PathSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the Git repository that contains a directory, without running {@code git}. */
public final class GitRepository {

  private static final String POINTER = "gitdir: ";
  private static final String STORE = "agent-sync";

  private GitRepository() {}

  /**
   * Returns the path of a repository's store, which all of its worktrees share. That store becomes
   * the default once its directory exists.
   *
   * @param directory any directory in the repository
   * @return the path, or empty if the directory is not in a repository
   */
  public static Optional<Path> store(Path directory) {
    return gitDirectory(directory).flatMap(GitRepository::common).map(it -> it.resolve(STORE));
  }

  /**
   * Returns Git's name for the worktree that contains a directory, which stays the same if either
   * is moved. The name of the main worktree is empty.
   */
  public static Optional<String> worktree(Path directory) {
    return gitDirectory(directory)
        .map(git -> common(git).equals(Optional.of(git)) ? "" : String.valueOf(git.getFileName()));
  }

  /** Returns the Git directory of the worktree, or empty outside a repository. */
  private static Optional<Path> gitDirectory(Path directory) {
    for (Path at = absolute(directory); at != null; at = at.getParent()) {
      Path git = at.resolve(".git");
      if (read(git.resolve("HEAD")).isPresent()) {
        return realPath(git);
      }
      // In a worktree or submodule, .git is a file that points to the Git directory.
      String pointer = read(git).orElse("");
      if (pointer.startsWith(POINTER)) {
        return resolve(at, pointer.substring(POINTER.length()));
      }
    }
    return Optional.empty();
  }

  /** Follows a link if Java could not decode the name of the working directory. */
  private static Path absolute(Path directory) {
    boolean named = directory.isAbsolute() || System.getProperty("user.dir").indexOf('\uFFFD') < 0;
    return named
        ? directory.toAbsolutePath()
        : PathSyntax.linkToWorkingDirectory()
            .flatMap(link -> resolve(link, directory.toString()))
            .orElse(directory.toAbsolutePath());
  }

  private static Optional<Path> common(Path git) {
    return resolve(git, read(git.resolve("commondir")).orElse(""));
  }

  /** Returns the real path, or empty if it does not exist, as when a repository has been moved. */
  public static Optional<Path> realPath(Path directory) {
    return resolve(directory, "");
  }

  private static Optional<Path> resolve(Path directory, String path) {
    try {
      return Optional.of(directory.resolve(path).toRealPath());
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> read(Path file) {
    try {
      return Optional.of(Files.readString(file).stripTrailing());
    } catch (IOException e) {
      // The file is missing, unreadable or a directory, so Git would not use it either.
      return Optional.empty();
    }
  }
}
