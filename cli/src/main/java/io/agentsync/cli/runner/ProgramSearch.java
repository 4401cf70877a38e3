package io.agentsync.cli.runner;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a program as a shell does. */
final class ProgramSearch {

  private ProgramSearch() {}

  /** Returns the executable file that a command's first word means in this process. */
  static Optional<Path> find(String program) {
    Stream<File> candidates =
        program.contains("/")
            ? Stream.of(new File(program))
            : directories().map(directory -> new File(directory, program));
    return candidates
        .filter(it -> it.isFile() && it.canExecute())
        .findFirst()
        .map(it -> it.toPath().toAbsolutePath());
  }

  /** Returns the names of all files in the directories of the PATH. */
  static Set<String> names() {
    return directories()
        .flatMap(directory -> Stream.ofNullable(directory.list()).flatMap(Stream::of))
        .collect(Collectors.toSet());
  }

  private static Stream<File> directories() {
    return Stream.of(System.getenv().getOrDefault("PATH", "/bin:/usr/bin").split(":", -1))
        .map(directory -> new File(directory.isEmpty() ? "." : directory));
  }
}
